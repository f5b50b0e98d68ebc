package io.grapevine.strong.state;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Input;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the state of this node by the chunks of a {@link StateScan}, in place and in short steps. Entries that the node has already stay untouched. Those
 * that the new state lacks go only at the end, so a key that was merely rewritten never seems to be removed. Used under the node's lock.
 */
public final class StateLoad {

    /** A deadline that was read from a file is corrected if it is off by more than this. */
    public static final long TTL_TOLERANCE_NANOS = 100_000_000L;

    private static final int REMOVED_PER_SLICE = 4_096;

    /** A decoded chunk. */
    public static final class Chunk {

        final NumberList gone = new NumberList();
        private final long completeUpTo;
        final byte @Nullable [] summary;
        final List<Entry> entries = new ArrayList<>();
        final List<AtomicEffect> atomic = new ArrayList<>();

        public Chunk(Input in, StrongEntries store, long baseNanos) {
            gone.read(in);
            completeUpTo = in.i64();
            summary = in.flag() ? in.bytes() : null;
            while (in.hasMore()) {
                int kind = in.u8();
                if (kind == AtomicEffect.KIND) {
                    atomic.add(AtomicEffect.read(in));
                } else {
                    entries.add(Effects.readPut(kind, in, store, baseNanos));
                }
            }
        }
    }

    private final StrongState state;
    private final StrongEntries entries;
    private final @Nullable Group group;
    /** False if the deadlines of the present entries may rest on a wrong wall clock, as those from a snapshot do. */
    private final boolean trustsDeadlines;
    private final AtomicTable atomic = new AtomicTable();
    private final NumberList obsolete = new NumberList();
    /** Entries that the source had reported as gone, but only an uncommitted write had replaced. */
    private final Set<Long> returned = new HashSet<>();
    /** Up to this number, the local entries were compared with the chunks. */
    private long compared;
    private byte @Nullable [] summary;

    /** @param group whose state it is; null for that of a file */
    public StateLoad(StrongState state, @Nullable Group group) {
        this.state = state;
        this.entries = state.entries();
        this.group = group;
        this.trustsDeadlines = state.isOf(group);
        state.invalidate();
    }

    /** Decodes a chunk for {@link #add}, which takes long for a large collection. It needs no lock. */
    public Chunk decode(byte[] chunk, long baseNanos) {
        return decode(ByteBuffer.wrap(chunk), baseNanos);
    }

    public Chunk decode(ByteBuffer chunk, long baseNanos) {
        return new Chunk(new Input(chunk), entries, baseNanos);
    }

    /** Whether an encoded chunk is the last one of its state. */
    public static boolean isLastChunk(Input in) {
        new NumberList().read(in);
        in.i64();
        return in.flag();
    }

    public void add(Now now, Chunk chunk) {
        while (!chunk.gone.isEmpty()) {
            obsolete.add(chunk.gone.removeLast());
        }
        summary = chunk.summary;
        chunk.entries.forEach(entry -> add(now, entry));
        chunk.atomic.forEach(effect -> atomic.apply(now, effect));
        markObsolete(chunk.completeUpTo);
    }

    private void add(Now now, Entry entry) {
        if (entry.number() <= compared) {
            returned.add(entry.number());
        }
        markObsolete(entry.number() - 1);
        compared = Math.max(compared, entry.number());
        Entry local = entries.get(entry.number());
        if (local == null || local.timestamp() != entry.timestamp() || !local.hasSameBlock(entry)) {
            if (local != null) {
                // Another generation has given the same number to another write.
                entries.remove(now, local, RemovalCause.REMOVED);
            }
            entries.install(now, entry);
        } else if (!trustsDeadlines && Math.abs(entry.deadlineNanos() - local.deadlineNanos()) > TTL_TOLERANCE_NANOS) {
            entries.install(now, entry);
        }
    }

    private void markObsolete(long upTo) {
        if (upTo > compared) {
            entries.visit(compared + 1, upTo, entry -> {
                obsolete.add(entry.number());
                return true;
            });
            compared = upTo;
        }
    }

    /** Whether the chunks have atomic keys or locks, or a token that later ones have to exceed. */
    public boolean hasAtomicState() {
        return !atomic.isUnused();
    }

    /** Whether the last chunk was added. */
    public boolean hasAllChunks() {
        return summary != null;
    }

    /** Removes some obsolete entries, after the last chunk. Returns true when the state is whole. */
    public boolean finish(Now now) {
        for (int i = 0; i < REMOVED_PER_SLICE && !obsolete.isEmpty(); i++) {
            Entry entry = entries.get(obsolete.removeLast());
            if (entry != null && !returned.contains(entry.number())) {
                entries.remove(now, entry, entry.leftNanos(now.nanos()) == 0 ? RemovalCause.EXPIRED : RemovalCause.REMOVED);
            }
        }
        if (obsolete.isEmpty()) {
            state.readSummary(now, new Input(Objects.requireNonNull(summary)), group, atomic);
        }
        return obsolete.isEmpty();
    }
}
