package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import java.util.List;

/**
 * A member joined the cluster, has changed, or is gone.
 *
 * @param member for one that is gone, what was last known of it
 * @param members the members that live after this event, in no particular order
 */
public record MemberEvent(Kind kind, Member member, List<Member> members) {

    /** What happened. */
    public enum Kind {
        /** A node has started, or is back after it was marked dead. */
        JOINED,
        /** The member's readiness or another property has changed. Its id is the same. */
        CHANGED,
        /** The member said that it leaves, or this node was disconnected from the cluster. */
        LEFT,
        /** Nobody has heard from the member for some seconds: it has crashed, or is partitioned. */
        DIED
    }

    public MemberEvent {
        notNull("kind", kind);
        notNull("member", member);
        members = List.copyOf(notNull("members", members));
    }
}
