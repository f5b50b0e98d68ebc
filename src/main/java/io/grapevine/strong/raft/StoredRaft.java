package io.grapevine.strong.raft;

import io.grapevine.base.Now;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Voter;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What Raft has stored, as recovery collects it from the items that {@link RaftStorage} has written. */
public final class StoredRaft {

    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final Voter self;
    /** The entries behind the snapshot. */
    private final List<LogEntry> entries = new ArrayList<>();
    private @Nullable SnapshotChunk snapshot;
    private int term;
    private @Nullable RaftId vote;

    public StoredRaft(Voter self) {
        this.self = self;
    }

    public Voter self() {
        return self;
    }

    /** @param appliedIndex up to this index, the state needs no effects */
    public void read(LogItem item, Input in, long baseNanos, long appliedIndex) {
        switch (item) {
            case TERM -> {
                term = in.i32();
                vote = in.flag() ? RaftId.read(in) : null;
            }
            case ENTRY -> add(RaftCodec.readEntry(in, baseNanos), appliedIndex);
            // MicroRaft stores a leader's snapshot first, and then removes the whole log if that conflicts with it.
            case TRUNCATED -> entries.subList(Math.max(0, offset(in.i64())), entries.size()).clear();
            case COMPACTED -> {
                SnapshotChunk later = RaftCodec.readSnapshot(in);
                entries.subList(0, offset(Math.min(lastIndex(), later.getIndex()) + 1)).clear();
                snapshot = later;
            }
            default -> throw new IllegalArgumentException(item + " is no item of Raft");
        }
    }

    private void add(LogEntry entry, long appliedIndex) {
        if (entry.getIndex() != lastIndex() + 1) {
            throw new IllegalArgumentException("entry " + entry.getIndex() + " follows entry " + lastIndex());
        }
        if (entry.getIndex() <= appliedIndex && entry.getOperation() instanceof LogRecord record) {
            record.release();
        }
        entries.add(entry);
    }

    public long lastIndex() {
        return snapshotIndex() + entries.size();
    }

    /** Applies the entries that the state lacks, up to an index. */
    public void applyTo(StrongState state, Now now, long lastIndex) {
        for (long index = state.index() + 1; index <= lastIndex; index++) {
            if (entries.get(offset(index)).getOperation() instanceof LogRecord record) {
                // The state keeps the record for the feed. Raft will deliver it again, which releases the effects of its own one.
                state.apply(now, index, new LogRecord(record.term(), record.bornNanos(), record.effects()));
                record.release();
            } else {
                state.skipTo(index);
            }
        }
    }

    private long snapshotIndex() {
        return snapshot == null ? 0 : snapshot.getIndex();
    }

    private int offset(long index) {
        return Math.toIntExact(index - snapshotIndex() - 1);
    }

    RestoredRaftState toRestored(Group group) {
        List<RaftEndpoint> founder = List.of(new RaftId(group.founder()));
        // The role at the beginning of the log. MicroRaft derives the present one from the entries.
        boolean votes = (snapshot == null ? founder : snapshot.getGroupMembersView().getVotingMembers()).contains(new RaftId(self));
        return new RestoredRaftState(MODELS.createRaftEndpointPersistentStateBuilder().setLocalEndpoint(new RaftId(self)).setVoting(votes).build(),
                MODELS.createRaftGroupMembersViewBuilder().setLogIndex(0).setMembers(founder).setVotingMembers(founder).build(),
                MODELS.createRaftTermPersistentStateBuilder().setTerm(term).setVotedFor(vote).build(),
                snapshot == null ? null : MODELS.createSnapshotEntryBuilder().setTerm(snapshot.getTerm()).setIndex(snapshot.getIndex())
                        .setSnapshotChunks(List.of(snapshot)).setGroupMembersView(snapshot.getGroupMembersView()).build(),
                entries);
    }
}
