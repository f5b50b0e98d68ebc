package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Edit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps edits for a moment whose old entry is not here yet. Mostly it is on its way: datagrams overtake each other, and lost ones are sent again. To fetch a
 * large entry instead would take much more.
 */
public final class EarlyEdits {

    /** Past it, the new entry is fetched whole. */
    static final int MAX_EDITS = 256;
    /** The same applies past this many bytes of changes. */
    public static final int MAX_BYTES = 8 << 20;
    /** As long as a lost datagram usually takes. */
    static final long KEPT_NANOS = 500_000_000L;

    record Early(Address from, Edit edit, long dueNanos) {

        /** The edit with the TTL that is left after its wait. */
        Edit at(Now now) {
            long leftNanos = VersionedEntry.leftAfter(edit.leftNanos(), now.nanos() - (dueNanos - KEPT_NANOS));
            return new Edit(edit.dot(), edit.timestamp(), edit.touch(), leftNanos, edit.old(), edit.difference(),
                    edit.wholeBytes(), edit.kills(), edit.hops());
        }
    }

    /** By the dot of the new entry, the oldest first. */
    private final Map<Dot, Early> edits = new LinkedHashMap<>();

    /** Returns false if there are too many. */
    public boolean add(Now now, Address from, Edit edit) {
        if (edits.size() >= MAX_EDITS || heldBytes() >= MAX_BYTES) {
            return false;
        }
        edits.putIfAbsent(edit.dot(), new Early(from, edit, now.nanos() + KEPT_NANOS));
        return true;
    }

    private long heldBytes() {
        return edits.values().stream().mapToLong(early -> early.edit.difference().changes().length).sum();
    }

    /** Removes the edits of an entry that has arrived. */
    List<Early> takeEditsOf(Dot old) {
        return edits.isEmpty() ? List.of() : take(early -> early.edit.old().equals(old));
    }

    /** Removes those that have waited long enough. */
    List<Early> takeDue(Now now) {
        return Deadlines.isDue(now.nanos(), nextWakeupNanos()) ? take(early -> Deadlines.isDue(now.nanos(), early.dueNanos)) : List.of();
    }

    private List<Early> take(Predicate<Early> wanted) {
        List<Early> taken = new ArrayList<>();
        for (Iterator<Early> all = edits.values().iterator(); all.hasNext();) {
            Early early = all.next();
            if (wanted.test(early)) {
                taken.add(early);
                all.remove();
            }
        }
        return taken;
    }

    /** When {@link #takeDue} has one; {@link Deadlines#NEVER} if there are none. */
    long nextWakeupNanos() {
        return edits.isEmpty() ? Deadlines.NEVER : edits.values().iterator().next().dueNanos;
    }

    void clear() {
        edits.clear();
    }
}
