package io.grapevine.cache;

/**
 * Receives an event when an entry is created, replaced, removed, expired or evicted on one node.
 *
 * <p>Each listener has its own thread and queue, so a slow one delays neither writes nor other listeners. The events of one key
 * come in the order in which they happened. If the queue is full, events are dropped, and {@link #onLost} reports their number.
 */
@FunctionalInterface
public interface EntryListener {

    void onEvent(EntryEvent event);

    /**
     * Calls {@link #onEvent(EntryEvent)} by default. Override it to see which events belong together.
     *
     * @param step the same number for the changes of one write, or of one transaction, or of what another node has sent together
     */
    default void onEvent(EntryEvent event, long step) {
        onEvent(event);
    }

    /**
     * Events were dropped before the next one, because this listener was too slow. What it has derived from earlier events may be
     * wrong.
     *
     * @param count the number of dropped events
     */
    default void onLost(long count) {}
}
