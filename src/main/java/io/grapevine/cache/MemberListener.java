package io.grapevine.cache;

/**
 * Receives an event when a member joins, changes, leaves or dies, as one node sees it.
 *
 * <p>Each listener has a thread of its own. For a slow listener, events are coalesced into the difference between the state that it last saw and
 * the current one. If a member joins and dies in between, the listener gets neither event. Nodes may see the same events in another order.
 */
@FunctionalInterface
public interface MemberListener {

    void onEvent(MemberEvent event);
}
