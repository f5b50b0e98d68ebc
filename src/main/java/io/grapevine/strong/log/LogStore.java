package io.grapevine.strong.log;

import io.grapevine.strong.raft.RaftStorage;
import io.grapevine.strong.state.RecordRange;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Position;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Where a {@code Replica} keeps what has to survive a restart: a {@link DurableLog}, or {@link #NONE}. Used under the node's lock. */
public interface LogStore {

    /** For a node without a disk. It keeps nothing, so nothing has to wait for it. */
    LogStore NONE = new NoLogStore();

    /** Creates the store that MicroRaft writes to while this node is a member of a group. Null on a node without a disk. */
    @Nullable RaftStorage newRaftStorage();

    /** Whether further records can be stored, so that the node may acknowledge them. */
    boolean isInUse();

    /** Whether so much waits for a working disk that the node should fetch no further records for now. */
    boolean isBacklogged();

    /** Whether the leader should run no requests now, because the log must not outgrow a checkpoint that is short of room. */
    boolean holdsWriters();

    /** How much the strong entries may weigh, so that the log fits on the disk. */
    long maxEntryBytes();

    /** Null if the log takes no room. */
    @Nullable DiskBudget budget();

    /** Why nothing becomes durable; empty if the disk works. */
    String problem();

    /** Whether the node has found damaged files, and has not replaced them yet. */
    boolean isDamaged();

    /** Whether the node acknowledges records before they are synced. */
    boolean isRelaxed();

    /** The end of the log that would survive a power cut now. */
    Position durablePosition();

    /** Whether a restart could bring back an identity that this node has given up. */
    boolean holdsFormerIdentity();

    /** The node has left its Raft group, and given up its identity. */
    void onLeft();

    /** The node is about to apply this entry of its Raft log. */
    void onCommitted(long index);

    /** The node is about to apply this record from the feed, or to skip to this index. */
    void onFed(long index, @Nullable LogRecord record);

    void onVoters(List<Voter> known);

    /**
     * Begins to read some of the committed records after an index.
     *
     * @param onRead called later, under the node's lock. The range is empty if the files lack the next record
     * @return false if the log does not reach back so far
     */
    boolean read(long afterIndex, Consumer<RecordRange> onRead);

    /** To be called at the end of each turn. */
    void run();

    /** Writes what is left. The node must not send anything any more. The result completes under the node's lock, also if the disk fails. */
    CompletionStage<Void> close();

    /** See {@link #NONE}. */
    final class NoLogStore implements LogStore {

        private NoLogStore() {}

        @Override
        public @Nullable RaftStorage newRaftStorage() {
            return null;
        }

        @Override
        public boolean isInUse() {
            return true;
        }

        @Override
        public boolean isBacklogged() {
            return false;
        }

        @Override
        public boolean holdsWriters() {
            return false;
        }

        @Override
        public long maxEntryBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public @Nullable DiskBudget budget() {
            return null;
        }

        @Override
        public String problem() {
            return "";
        }

        @Override
        public boolean isDamaged() {
            return false;
        }

        @Override
        public boolean isRelaxed() {
            return false;
        }

        @Override
        public Position durablePosition() {
            return Position.NONE;
        }

        @Override
        public boolean holdsFormerIdentity() {
            return false;
        }

        @Override
        public void onLeft() {}

        @Override
        public void onCommitted(long index) {}

        @Override
        public void onFed(long index, @Nullable LogRecord record) {}

        @Override
        public void onVoters(List<Voter> known) {}

        @Override
        public boolean read(long afterIndex, Consumer<RecordRange> onRead) {
            return false;
        }

        @Override
        public void run() {}

        @Override
        public CompletionStage<Void> close() {
            return CompletableFuture.completedFuture(null);
        }
    }
}
