package io.grapevine.strong.raft;

import io.grapevine.strong.wire.Output;
import io.microraft.RaftEndpoint;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The store of MicroRaft on a node with a disk. MicroRaft expects it to block until its data is durable, which would stall the whole node. So it only adds items
 * to the {@code DurableLog}. What depends on them waits instead: the {@link RaftSender} holds back messages, and a leader counts its own log towards a quorum
 * only up to {@link #durableIndex}.
 */
public final class RaftStorage implements RaftStore {

    private record Appended(long mark, long lastIndex) {}

    private final BiConsumer<LogItem, Consumer<Output>> writer;
    private final LongSupplier lastMark;
    private final LongPredicate durability;
    private final LongSupplier appliedIndex;
    private final long baseNanos;
    private final Deque<Appended> appended = new ArrayDeque<>();
    private long durableIndex;
    private int term;
    private @Nullable RaftEndpoint vote;
    private long termMark;

    /** @param baseNanos the time 0 of the clock of the files */
    public RaftStorage(BiConsumer<LogItem, Consumer<Output>> writer, LongSupplier lastMark, LongPredicate durability, LongSupplier appliedIndex, long baseNanos) {
        this.writer = writer;
        this.lastMark = lastMark;
        this.durability = durability;
        this.appliedIndex = appliedIndex;
        this.baseNanos = baseNanos;
    }

    /** Stands for all that Raft has stored so far. */
    long mark() {
        return lastMark.getAsLong();
    }

    /** Stands for the current term and vote. */
    long termMark() {
        return termMark;
    }

    boolean isDurable(long mark) {
        return durability.test(mark);
    }

    /** The last durable entry of those that were appended in the current term; 0 if there is none. */
    long durableIndex() {
        while (!appended.isEmpty() && isDurable(appended.element().mark)) {
            durableIndex = appended.remove().lastIndex;
        }
        return durableIndex;
    }

    /** Writes the items from which {@link StoredRaft} can restore this Raft node. */
    void writeAll(RaftState raft) {
        writer.accept(LogItem.JOINED, RaftId.voterOf(raft.localEndpoint())::write);
        writeTerm(raft.term(), raft.votedEndpoint());
        RaftLog entries = raft.log();
        if (entries.snapshotIndex() > 0) {
            SnapshotEntry snapshot = entries.snapshotEntry();
            writer.accept(LogItem.COMPACTED, out -> RaftCodec.writeSnapshot(out, snapshot.getGroupMembersView(), snapshot.getTerm(), snapshot.getIndex()));
        }
        for (long index = entries.snapshotIndex() + 1; index <= entries.lastLogOrSnapshotIndex(); index++) {
            writeEntry(entries.getLogEntry(index));
        }
    }

    private void writeTerm(int current, @Nullable RaftEndpoint votedFor) {
        writer.accept(LogItem.TERM, out -> {
            out.i32(current).flag(votedFor != null);
            if (votedFor != null) {
                RaftId.voterOf(votedFor).write(out);
            }
        });
    }

    private void writeEntry(LogEntry entry) {
        writer.accept(LogItem.ENTRY, out -> RaftCodec.writeEntry(out, entry, baseNanos, entry.getIndex() > appliedIndex.getAsLong()));
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState changed) {
        if (changed.getTerm() != term) {
            appended.clear();
            durableIndex = 0;
        } else if (Objects.equals(changed.getVotedFor(), vote)) {
            return;
        }
        term = changed.getTerm();
        vote = changed.getVotedFor();
        writeTerm(term, vote);
        termMark = mark();
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(this::writeEntry);
        durableIndex();
        if (!appended.isEmpty() && appended.getLast().mark == mark()) {
            appended.removeLast();
        }
        appended.add(new Appended(mark(), entries.get(entries.size() - 1).getIndex()));
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        writer.accept(LogItem.TRUNCATED, out -> out.i64(index));
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk snapshot) {
        writer.accept(LogItem.COMPACTED, out -> RaftCodec.writeSnapshot(out, snapshot.getGroupMembersView(), snapshot.getTerm(), snapshot.getIndex()));
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
        // The identity is in the item JOINED, and the role follows from the entries.
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        // That is the founder, who is named in the header of the segment.
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        // Checkpoints make room on the disk.
    }

    @Override
    public void deleteSnapshotChunks(long index, int chunkCount) {
        // A snapshot has a single chunk, so it is never incomplete.
    }

    @Override
    public void flush() {
        // The log is flushed at the end of each turn.
    }
}
