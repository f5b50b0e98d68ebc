package io.grapevine.node;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Whether a node may lack writes that other nodes have acknowledged, and why ("Stale nodes" in docs/CONCEPTS.md). */
public enum Staleness {
    FRESH("this node is in contact with a majority of the members, and has caught up"),
    /** Fresh for reads, but other nodes may be fresh without the writes of this one. */
    UNREPLICATED(FRESH.reason),
    /** It has not been ready yet, and is fetching entries, so a key that it lacks may exist. */
    LOADING("this node is still loading the data of its cluster"),
    ISOLATED("this node reaches no majority of the members: either they are down, or it is the isolated one"),
    CATCHING_UP("this node has not caught up with the other members since its start, a pause or a partition");

    private final String reason;

    Staleness(String reason) {
        this.reason = reason;
    }

    public boolean isStale() {
        return this != FRESH && this != UNREPLICATED;
    }

    /** Whether the reply to a write is marked as stale. */
    public boolean marksWrites() {
        return this != FRESH;
    }

    /** Its stable name for programs, such as {@code catching-up}; null if the node is not stale. */
    public @Nullable String code() {
        return isStale() ? name().toLowerCase(Locale.ROOT).replace('_', '-') : null;
    }

    /** A sentence for clients and operators. */
    public String reason() {
        return reason;
    }
}
