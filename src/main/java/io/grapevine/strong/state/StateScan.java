package io.grapevine.strong.state;

import io.grapevine.crdt.Entry;
import io.grapevine.strong.wire.Output;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed state in chunks while it changes, for a node that joins or for a snapshot file. {@link StateLoad} gets exactly the state that this node
 * had when the scan read its summary. Used under the node's lock.
 *
 * <p>Each write gives its entry a new, higher number. So the scan goes through the numbers in rising order and meets what was written meanwhile at the end. It only
 * has to remember which of the entries behind it are gone. It keeps no old values, and no step takes longer than a chunk.
 *
 * <p>A chunk has the numbers of entries that are gone, a number up to which it and the chunks before have all entries, the summary if it is the last one, and
 * entries as {@link Effects}. The last chunks also have the {@link AtomicTable}, as it was when the summary was read.
 */
public final class StateScan {

    private static final int CHUNK_BYTES = 512 << 10;
    /** Writers may be faster than the scan. After so many passes, it takes references to all remaining entries in one step. */
    private static final int MAX_PASSES = 4;

    /** The entries of one step. They are immutable, so they can be encoded without the node's lock. */
    public static final class Chunk {

        private final byte[] head;
        private final List<Entry> entries;
        private final List<AtomicEffect> atomic;

        private Chunk(Output head, List<Entry> entries, List<AtomicEffect> atomic) {
            this.head = head.toBytes();
            this.atomic = atomic;
            this.entries = entries;
        }

        /** @param baseNanos the time from which the ttls in the chunk count */
        public byte[] encode(long baseNanos) {
            Output out = new Output(CHUNK_BYTES / 8).raw(head, 0, head.length);
            entries.forEach(entry -> Effects.writePut(out, entry, baseNanos));
            atomic.forEach(effect -> effect.write(out));
            return out.toBytes();
        }
    }

    private final StrongState state;
    private final boolean isBlank;
    private final boolean withReplies;
    private final NumberList gone = new NumberList();
    private long cursor;
    private long passEnd;
    private int passCount;
    private long sentBytes;
    /** The last entries, and the summary that belongs to them; null until the end is near. */
    private final Deque<Entry> tail = new ArrayDeque<>();
    private Deque<AtomicEffect> atomicTail = new ArrayDeque<>();
    private byte @Nullable [] summary;
    private boolean isDone;
    private boolean isAborted;

    public StateScan(StrongState state, boolean withReplies) {
        this.state = state;
        this.isBlank = state.isBlank();
        this.withReplies = withReplies;
        this.passEnd = state.lastNumber();
        state.addScan(this);
    }

    /** Whether the state has neither strong keys nor atomic ones. The scan is aborted when a prefix begins. */
    public boolean isBlank() {
        return isBlank;
    }

    /** Whether the scan has read the summary, and so shows no later change. */
    public boolean hasSummary() {
        return summary != null;
    }

    /** Whether the last chunk was returned. */
    public boolean isDone() {
        return isDone;
    }

    /** Whether the state was rolled back or replaced under the scan, or keys have become merged ones, so that another one has to begin. */
    public boolean isAborted() {
        return isAborted;
    }

    /** Ends the scan early. Does nothing to one that has read its summary. */
    public void abort() {
        isAborted = summary == null;
        state.removeScan(this);
    }

    void onEntryGone(long number) {
        if (number <= cursor) {
            gone.add(number);
        }
    }

    /** @param baseNanos the time from which the ttls in the chunk count */
    public byte[] next(long baseNanos) {
        return nextChunk().encode(baseNanos);
    }

    /** As {@link #next}, for a caller that encodes the chunk later. */
    public Chunk nextChunk() {
        if (summary == null && (cursor >= passEnd || passCount > 0 && isBudgetSpent())) {
            endPass();
        }
        List<Entry> chunk = new ArrayList<>();
        List<AtomicEffect> atomic = new ArrayList<>();
        if (summary == null) {
            cursor = collect(chunk, passEnd, CHUNK_BYTES) ? passEnd : chunk.get(chunk.size() - 1).number();
            sentBytes += chunk.stream().mapToLong(Entry::weightBytes).sum();
        } else {
            for (long bytes = 0; !tail.isEmpty() && bytes < CHUNK_BYTES; bytes += chunk.get(chunk.size() - 1).weightBytes()) {
                chunk.add(tail.remove());
            }
            for (long bytes = 0; tail.isEmpty() && !atomicTail.isEmpty() && bytes < CHUNK_BYTES; bytes += atomic.get(atomic.size() - 1).bytes()) {
                atomic.add(atomicTail.remove());
            }
            isDone = tail.isEmpty() && atomicTail.isEmpty();
        }
        Output out = new Output(64);
        // The rollback of a command brings entries back under their numbers.
        gone.removeIf(number -> state.entries().get(number) != null);
        gone.write(out);
        gone.clear();
        out.i64(isDone ? Long.MAX_VALUE : cursor).flag(isDone);
        if (isDone) {
            out.bytes(Objects.requireNonNull(summary));
        }
        return new Chunk(out, chunk, atomic);
    }

    /** The passes may send as much as the state weighs. So may the last step, which limits a scan to twice the size of the state. */
    private boolean isBudgetSpent() {
        return sentBytes + CHUNK_BYTES > state.entries().bytes();
    }

    private void endPass() {
        passEnd = state.lastNumber();
        List<Entry> rest = new ArrayList<>();
        if (collect(rest, passEnd, ++passCount < MAX_PASSES && !isBudgetSpent() ? CHUNK_BYTES : Long.MAX_VALUE)) {
            rest.addAll(state.replacedEntries());
            rest.sort(Comparator.comparingLong(Entry::number));
            tail.addAll(rest);
            atomicTail = state.atomic().toEffects();
            Output out = new Output(256);
            state.writeSummary(out, withReplies);
            summary = out.toBytes();
            state.removeScan(this);
        }
    }

    /** Adds the entries behind the cursor until they weigh more than a limit. Returns whether it has reached the last number. */
    private boolean collect(List<Entry> into, long last, long maxBytes) {
        long[] bytes = {0};
        return cursor >= last || state.entries().visit(cursor + 1, last, entry -> {
            if (bytes[0] >= maxBytes) {
                return false;
            }
            into.add(entry);
            bytes[0] += entry.weightBytes();
            return true;
        });
    }
}
