package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Difference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps patches and edits for a moment whose base version is not here yet. Mostly it is on its way, because datagrams
 * overtake each other, or it is being fetched. Each version of a busy value is the base of the next, so without them a
 * node that has missed one version would have to fetch all later ones.
 */
public final class EarlyDifferences {

    /** Past it, the new entry is fetched whole. */
    static final int MAX_COUNT = 256;
    /** The same applies past this many bytes of changes. */
    public static final int MAX_BYTES = 8 << 20;
    /** As long as a lost datagram usually takes. */
    static final long KEPT_NANOS = 500_000_000L;

    record Early(Address from, Difference difference, long dueNanos) {

        /** The difference with the TTL that is left after its wait. */
        Difference at(Now now) {
            long waitedNanos = now.nanos() - (dueNanos - KEPT_NANOS);
            return difference.withLeftNanos(VersionedEntry.leftAfter(difference.leftNanos(), waitedNanos));
        }
    }

    /** By the dot of the new entry, the oldest first. */
    private final Map<Dot, Early> waiting = new LinkedHashMap<>();

    /** Returns false if there are too many. */
    public boolean add(Now now, Address from, Difference difference) {
        if (waiting.size() >= MAX_COUNT || heldBytes() >= MAX_BYTES) {
            return false;
        }
        waiting.putIfAbsent(difference.dot(), new Early(from, difference, now.nanos() + KEPT_NANOS));
        return true;
    }

    private long heldBytes() {
        return waiting.values().stream()
                .mapToLong(early -> early.difference.changeBytes())
                .sum();
    }

    /** Removes those whose base version has arrived. */
    List<Early> takeBasedOn(Dot base) {
        return waiting.isEmpty()
                ? List.of()
                : take(early -> early.difference.old().equals(base));
    }

    /** Removes those that have waited long enough. */
    List<Early> takeDue(Now now) {
        return Deadlines.isDue(now.nanos(), nextWakeupNanos())
                ? take(early -> Deadlines.isDue(now.nanos(), early.dueNanos))
                : List.of();
    }

    private List<Early> take(Predicate<Early> wanted) {
        List<Early> taken = new ArrayList<>();
        for (Iterator<Early> all = waiting.values().iterator(); all.hasNext(); ) {
            Early early = all.next();
            if (wanted.test(early)) {
                taken.add(early);
                all.remove();
            }
        }
        return taken;
    }

    Set<Dot> dots() {
        return Collections.unmodifiableSet(waiting.keySet());
    }

    /** When {@link #takeDue} has one; {@link Deadlines#NEVER} if there are none. */
    long nextWakeupNanos() {
        return waiting.isEmpty() ? Deadlines.NEVER : waiting.values().iterator().next().dueNanos;
    }

    void clear() {
        waiting.clear();
    }
}
