package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.protocol.ReplicationMessage.Write;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Entries of which some {@link Part}s have arrived. */
final class PartialEntries {

    /** The most memory for them. Past it, the oldest one is fetched whole. */
    static final int MAX_BYTES = 8 << 20;
    /** If parts are missing after this time, the peer has announced the entry instead, or an exchange brings it. */
    private static final long MAX_NANOS = 5_000_000_000L;

    private final Map<Dot, Partial> partial = new LinkedHashMap<>();
    private int heldBytes;
    private long maxBytes = MAX_BYTES;

    private static final class Partial {
        final Address from;
        final byte[] block;
        final long sinceNanos;
        /** The bytes that have arrived, counted from 1. */
        final LongRangeSet arrived = new LongRangeSet();
        /** What all first parts have named. An entry may be cut twice, each time with other dots that it replaces. */
        List<Dot> kills = List.of();
        /** The latest touch that a part has had. The sender may touch the entry before it repeats a part. */
        long touch;
        /** The earliest deadline of the parts with that touch: the others were on their way for longer. */
        long deadlineNanos = VersionedEntry.FOREVER;

        Partial(Now now, Address from, int bytes) {
            this.from = from;
            block = new byte[bytes];
            sinceNanos = now.nanos();
        }

        void mergeTtl(Now now, Part part) {
            if (part.touch() > touch) {
                touch = part.touch();
                deadlineNanos = VersionedEntry.FOREVER;
            }
            if (part.touch() == touch) {
                deadlineNanos = Deadlines.earlier(deadlineNanos, VersionedEntry.deadlineNanos(now, part.leftNanos()));
            }
        }

        boolean isWhole() {
            return arrived.size() == block.length;
        }
    }

    /** An entry that has to be fetched from this address. */
    record Missing(Address from, Announcement announcement) {}

    /** Takes a part. Returns the entry if it is complete. */
    @Nullable Write add(Now now, Address from, Part part) {
        Partial entry = partial.get(part.dot());
        if (entry == null || entry.block.length != part.blockBytes()) {
            forget(part.dot());
            entry = new Partial(now, from, part.blockBytes());
            partial.put(part.dot(), entry);
            heldBytes += part.blockBytes();
        }
        System.arraycopy(part.bytes().array(), part.bytes().from(), entry.block, part.offset(), part.bytes().length());
        entry.arrived.add(part.offset() + 1L, part.offset() + part.bytes().length());
        entry.mergeTtl(now, part);
        entry.kills = union(entry.kills, part.kills());
        if (!entry.isWhole()) {
            return null;
        }
        forget(part.dot());
        long leftNanos = VersionedEntry.nanosUntil(entry.deadlineNanos, now.nanos());
        return new Write(VersionedEntry.of(part.dot(), part.timestamp(), entry.touch, leftNanos, entry.block),
                entry.kills, part.hops());
    }

    /** Forgets an entry that has come in another way. Returns these dots and those that its parts have named. */
    List<Dot> onArrived(Dot dot, List<Dot> kills) {
        return union(takeKills(dot), kills);
    }

    private static List<Dot> union(List<Dot> first, List<Dot> second) {
        if (first.isEmpty() || second.isEmpty()) {
            return first.isEmpty() ? second : first;
        }
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    private void forget(Dot dot) {
        Partial known = partial.isEmpty() ? null : partial.remove(dot);
        heldBytes -= known == null ? 0 : known.block.length;
    }

    /** Forgets an entry that has ended before it was complete. Returns the dots that it had replaced: they are dead all the same. */
    List<Dot> takeKills(Dot ended) {
        Partial known = partial.isEmpty() ? null : partial.get(ended);
        forget(ended);
        return known == null ? List.of() : known.kills;
    }

    /** Takes out those for which there is no room. */
    List<Missing> takeOldest() {
        if (heldBytes <= maxBytes) {
            return List.of();
        }
        List<Missing> missing = new ArrayList<>();
        Iterator<Map.Entry<Dot, Partial>> all = partial.entrySet().iterator();
        while (heldBytes > maxBytes && all.hasNext()) {
            Map.Entry<Dot, Partial> oldest = all.next();
            Partial entry = oldest.getValue();
            missing.add(new Missing(entry.from, new Announcement(oldest.getKey(), entry.block.length, entry.kills, 0)));
            heldBytes -= entry.block.length;
            all.remove();
        }
        return missing;
    }

    /** Forgets what has waited for long. */
    void forget(Now now) {
        partial.values().removeIf(entry -> {
            boolean isOld = now.nanos() - entry.sinceNanos > MAX_NANOS;
            heldBytes -= isOld ? entry.block.length : 0;
            return isOld;
        });
    }

    void clear() {
        partial.clear();
        heldBytes = 0;
    }

    /** As {@code Replication.shrinkBuffers}. */
    void shrink(double share) {
        maxBytes = (long) (MAX_BYTES * share);
    }
}
