package io.grapevine.strong.state;

import io.grapevine.crdt.Entry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.state.AtomicEffect.Floor;
import io.grapevine.strong.state.AtomicEffect.KeyRow;
import io.grapevine.strong.state.AtomicEffect.Summary;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The strong keys, atomic keys and locks of a file that an operator has put into this node's directory. The node keeps them beside its state, and sends them to the
 * {@code Restore} of the leader until the replicated {@link Ancestry} shows what has become of them. Used under the node's lock.
 */
public final class Backup {

    private static final int PART_BYTES = 512 << 10;
    private static final long REPEAT_NANOS = 2_000_000_000L;

    public enum Verdict {
        /** The group has applied the file, or was founded from it. */
        RESTORED,
        /** The group has applied a later backup of the same history. */
        SUPERSEDED,
        /** The group has another state of the same history. */
        REFUSED,
        /** A new generation has lost parts that this node no longer has in memory. */
        INTERRUPTED
    }

    /**
     * @param keyCount strong and atomic keys
     * @param skippedCount the keys that had another value already, or whose prefix is not strong
     */
    public record Result(Verdict verdict, long keyCount, long skippedCount) {}

    private final StrongState state;
    private final StrongEntries store;
    /** By their numbers. Entries are released once they are committed, so that the node does not hold them twice. */
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    /** The atomic keys and locks, in the order of the file. They follow the entries, and are numbered on from {@link #lastNumber}. */
    private final List<AtomicEffect> atomicRows = new ArrayList<>();
    /** Each part has it, so that tokens rise even if the restore stops half way. */
    private Floor floor = new Floor(0, 0);
    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private Ancestry ancestry = Ancestry.NONE;
    private Position position = Position.NONE;
    private long lastNumber;
    private long keyCount;
    private long releasedUpTo;
    private long sentAfter = -1;
    private long sentNanos;

    public Backup(StrongState state) {
        this.state = state;
        this.store = state.entries();
    }

    /** As {@link StateLoad#decode}. It needs no lock. */
    public StateLoad.Chunk decode(byte[] chunk, long baseNanos) {
        return new StateLoad.Chunk(new Input(chunk), store, baseNanos);
    }

    public void add(StateLoad.Chunk chunk) {
        while (!chunk.gone.isEmpty()) {
            entries.remove(chunk.gone.removeLast());
        }
        for (Entry entry : chunk.entries) {
            Entry loaded = store.get(entry.number());
            boolean isShared = loaded != null && loaded.timestamp() == entry.timestamp() && loaded.hasSameBlock(entry);
            entries.put(entry.number(), loaded != null && isShared ? loaded : entry);
        }
        for (AtomicEffect effect : chunk.atomic) {
            if (effect instanceof Summary summary) {
                floor = new Floor(AtomicTable.skipLostVersions(summary.lastVersion()), summary.longestTtlMillis());
            } else {
                atomicRows.add(effect);
            }
        }
        if (chunk.summary != null) {
            StrongState.Identity identity = StrongState.Identity.ofSummary(new Input(chunk.summary));
            ancestry = identity.ancestry();
            position = identity.position();
            lastNumber = identity.lastNumber();
            keyCount = entries.size() + atomicRows.stream().filter(KeyRow.class::isInstance).count();
        }
    }

    /** Completes under the node's lock. */
    public CompletionStage<Result> result() {
        return result;
    }

    public boolean isSettled() {
        return result.isDone();
    }

    /** Lets the leader hold back its clients while this node is still loading the state. */
    public BackupPart announcement() {
        return new BackupPart(ancestry, position, lastNumber, 0, 0, Payload.EMPTY);
    }

    /**
     * To be called while this node has the state of a group that serves.
     *
     * @return the part to send now; null if there is none
     */
    public @Nullable BackupPart poll(long nowNanos) {
        Ancestry.Source progress = state.ancestry().progressOf(ancestry, position);
        if (progress == null || progress.cursor() < releasedUpTo) {
            entries.clear();
            atomicRows.clear();
            result.complete(progress == null ? judge(state.ancestry().source(ancestry.id())) : new Result(Verdict.INTERRUPTED, keyCount, 0));
            return null;
        }
        if (progress.cursor() == sentAfter && nowNanos - sentNanos < REPEAT_NANOS) {
            return null;
        }
        releasedUpTo = progress.cursor();
        entries.headMap(releasedUpTo, true).clear();
        sentAfter = releasedUpTo;
        sentNanos = nowNanos;
        return nextPart(nowNanos);
    }

    private BackupPart nextPart(long nowNanos) {
        Output out = new Output(PART_BYTES / 8);
        floor.write(out);
        long upTo = releasedUpTo;
        for (Entry entry : entries.values()) {
            if (out.size() >= PART_BYTES) {
                return part(upTo, out);
            }
            Effects.writePut(out, entry, nowNanos);
            upTo = entry.number();
        }
        for (int row = (int) Math.max(0, releasedUpTo - lastNumber); row < atomicRows.size(); row++) {
            if (out.size() >= PART_BYTES) {
                return part(lastNumber + row, out);
            }
            atomicRows.get(row).write(out);
        }
        return part(Ancestry.Source.COMPLETE, out);
    }

    private BackupPart part(long upTo, Output effects) {
        return new BackupPart(ancestry, position, lastNumber, releasedUpTo, upTo, new Payload(effects.toBytes()));
    }

    private Result judge(Ancestry.@Nullable Source applied) {
        if (applied == null || applied.position().compareTo(position) < 0 || !applied.isComplete()) {
            return new Result(Verdict.REFUSED, keyCount, 0);
        }
        return applied.position().equals(position) ? new Result(Verdict.RESTORED, keyCount, applied.skippedCount()) : new Result(Verdict.SUPERSEDED, keyCount, 0);
    }
}
