package io.grapevine.strong.raft;

import io.grapevine.base.WireCodes;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Voter;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/** Encodes the messages of MicroRaft. Each begins with the tag of its group, the serial of the receiver's identity, the sender, the term and a type. */
public final class RaftCodec {

    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
    private static final WireCodes<Type> TYPES = new WireCodes<>(Type.class).with(0, Type.APPEND).with(1, Type.APPENDED).with(2, Type.NOT_APPENDED)
            .with(3, Type.SNAPSHOT).with(4, Type.PRE_VOTE).with(5, Type.PRE_VOTED).with(6, Type.VOTE).with(7, Type.VOTED).with(8, Type.ELECT);

    private enum Type { APPEND, APPENDED, NOT_APPENDED, SNAPSHOT, PRE_VOTE, PRE_VOTED, VOTE, VOTED, ELECT }

    /** A message, with what tells whether it is for the Raft node that runs here. */
    public record Addressed(long groupTag, int receiverSerial, RaftMessage message) {}

    private RaftCodec() {}

    public static void write(Output out, long groupTag, Voter to, RaftMessage message, long nowNanos) {
        RaftId.voterOf(message.getSender()).write(out.i64(groupTag).i32(to.serial()));
        out.i32(message.getTerm());
        switch (message) {
            case AppendEntriesRequest append ->
                out.u8(TYPES.encode(Type.APPEND)).i32(append.getPreviousLogTerm()).i64(append.getPreviousLogIndex())
                        .i64(append.getCommitIndex())
                        .i64(append.getQuerySequenceNumber()).i64(append.getFlowControlSequenceNumber())
                        .list(append.getLogEntries(),
                                (LogEntry entry, Output into) -> writeEntry(into, entry, nowNanos, true));
            case AppendEntriesSuccessResponse success ->
                out.u8(TYPES.encode(Type.APPENDED)).i64(success.getLastLogIndex())
                        .i64(success.getQuerySequenceNumber()).i64(success.getFlowControlSequenceNumber());
            case AppendEntriesFailureResponse failure ->
                out.u8(TYPES.encode(Type.NOT_APPENDED)).i64(failure.getExpectedNextIndex())
                        .i64(failure.getQuerySequenceNumber())
                        .i64(failure.getFlowControlSequenceNumber());
            case InstallSnapshotRequest snapshot -> {
                writeSnapshot(out.u8(TYPES.encode(Type.SNAPSHOT)), snapshot.getGroupMembersView(),
                        snapshot.getSnapshotTerm(), snapshot.getSnapshotIndex());
                out.i64(snapshot.getQuerySequenceNumber()).i64(snapshot.getFlowControlSequenceNumber());
            }
            case PreVoteRequest request ->
                out.u8(TYPES.encode(Type.PRE_VOTE)).i32(request.getLastLogTerm()).i64(request.getLastLogIndex());
            case PreVoteResponse response -> out.u8(TYPES.encode(Type.PRE_VOTED)).flag(response.isGranted());
            case VoteRequest request ->
                out.u8(TYPES.encode(Type.VOTE)).i32(request.getLastLogTerm()).i64(request.getLastLogIndex())
                        .flag(request.isSticky());
            case VoteResponse response -> out.u8(TYPES.encode(Type.VOTED)).flag(response.isGranted());
            default -> {
                TriggerLeaderElectionRequest request = (TriggerLeaderElectionRequest) message;
                out.u8(TYPES.encode(Type.ELECT)).i32(request.getLastLogTerm()).i64(request.getLastLogIndex());
            }
        }
    }

    public static Addressed read(Input in, long nowNanos) {
        Long tag = in.i64();
        int serial = in.i32();
        RaftId sender = RaftId.read(in);
        int term = in.i32();
        RaftMessage message = switch (TYPES.decode(in.u8())) {
            case APPEND -> MODELS.createAppendEntriesRequestBuilder().setGroupId(tag).setSender(sender).setTerm(term).setPreviousLogTerm(in.i32())
                    .setPreviousLogIndex(in.i64()).setCommitIndex(in.i64()).setQuerySequenceNumber(in.i64()).setFlowControlSequenceNumber(in.i64())
                    .setLogEntries(in.list(from -> readEntry(from, nowNanos))).build();
            case APPENDED -> MODELS.createAppendEntriesSuccessResponseBuilder().setGroupId(tag).setSender(sender).setTerm(term).setLastLogIndex(in.i64())
                    .setQuerySequenceNumber(in.i64()).setFlowControlSequenceNumber(in.i64()).build();
            case NOT_APPENDED -> MODELS.createAppendEntriesFailureResponseBuilder().setGroupId(tag).setSender(sender).setTerm(term)
                    .setExpectedNextIndex(in.i64()).setQuerySequenceNumber(in.i64()).setFlowControlSequenceNumber(in.i64()).build();
            case SNAPSHOT -> readInstallRequest(in, tag, sender, term);
            case PRE_VOTE -> MODELS.createPreVoteRequestBuilder().setGroupId(tag).setSender(sender).setTerm(term).setLastLogTerm(in.i32())
                    .setLastLogIndex(in.i64()).build();
            case PRE_VOTED -> MODELS.createPreVoteResponseBuilder().setGroupId(tag).setSender(sender).setTerm(term).setGranted(in.flag()).build();
            case VOTE -> MODELS.createVoteRequestBuilder().setGroupId(tag).setSender(sender).setTerm(term).setLastLogTerm(in.i32())
                    .setLastLogIndex(in.i64()).setSticky(in.flag()).build();
            case VOTED -> MODELS.createVoteResponseBuilder().setGroupId(tag).setSender(sender).setTerm(term).setGranted(in.flag()).build();
            case ELECT -> MODELS.createTriggerLeaderElectionRequestBuilder().setGroupId(tag).setSender(sender).setTerm(term).setLastLogTerm(in.i32())
                    .setLastLogIndex(in.i64()).build();
        };
        return new Addressed(tag, serial, message);
    }

    /** The same request with only its first entries, which a leader could have sent as well. */
    static AppendEntriesRequest shortened(AppendEntriesRequest append, int entryCount) {
        if (entryCount == append.getLogEntries().size()) {
            return append;
        }
        return MODELS.createAppendEntriesRequestBuilder().setGroupId(append.getGroupId()).setSender(append.getSender()).setTerm(append.getTerm())
                .setPreviousLogTerm(append.getPreviousLogTerm()).setPreviousLogIndex(append.getPreviousLogIndex()).setCommitIndex(append.getCommitIndex())
                .setQuerySequenceNumber(append.getQuerySequenceNumber()).setFlowControlSequenceNumber(append.getFlowControlSequenceNumber())
                .setLogEntries(append.getLogEntries().subList(0, entryCount)).build();
    }

    /** The same refusal for a request that began at another index. */
    static AppendEntriesFailureResponse expecting(AppendEntriesFailureResponse failure, long nextIndex) {
        return MODELS.createAppendEntriesFailureResponseBuilder().setGroupId(failure.getGroupId()).setSender(failure.getSender()).setTerm(failure.getTerm())
                .setExpectedNextIndex(nextIndex).setQuerySequenceNumber(failure.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(failure.getFlowControlSequenceNumber()).build();
    }

    static void writeSnapshot(Output out, RaftGroupMembersView view, int term, long index) {
        writeVoters(writeVoters(out.i64(view.getLogIndex()), view.getMembers()), view.getVotingMembers()).i32(term).i64(index);
    }

    /** The state travels through the feed, so a snapshot of Raft has a single empty chunk. */
    static SnapshotChunk readSnapshot(Input in) {
        RaftGroupMembersView view = MODELS.createRaftGroupMembersViewBuilder().setLogIndex(in.i64()).setMembers(readVoters(in))
                .setVotingMembers(readVoters(in)).build();
        return MODELS.createSnapshotChunkBuilder().setTerm(in.i32()).setIndex(in.i64()).setOperation(RaftMember.EMPTY_CHUNK)
                .setSnapshotChunkIndex(0).setSnapshotChunkCount(1).setGroupMembersView(view).build();
    }

    private static RaftMessage readInstallRequest(Input in, Long tag, RaftId sender, int term) {
        SnapshotChunk chunk = readSnapshot(in);
        RaftGroupMembersView view = chunk.getGroupMembersView();
        return MODELS.createInstallSnapshotRequestBuilder().setGroupId(tag).setSender(sender).setTerm(term).setSenderLeader(true)
                .setSnapshotTerm(chunk.getTerm()).setSnapshotIndex(chunk.getIndex()).setTotalSnapshotChunkCount(1).setSnapshotChunk(chunk)
                .setSnapshottedMembers(List.of(sender)).setGroupMembersView(view).setQuerySequenceNumber(in.i64()).setFlowControlSequenceNumber(in.i64()).build();
    }

    static void writeEntry(Output out, LogEntry entry, long nowNanos, boolean withEffects) {
        out.i64(entry.getIndex()).i32(entry.getTerm());
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            writeVoters(writeVoters(out.flag(true), change.getMembers()), change.getVotingMembers()).text(change.getMode().name());
            RaftId.voterOf(change.getEndpoint()).write(out);
        } else {
            ((LogRecord) entry.getOperation()).write(out.flag(false), nowNanos, withEffects);
        }
    }

    static LogEntry readEntry(Input in, long nowNanos) {
        return MODELS.createLogEntryBuilder().setIndex(in.i64()).setTerm(in.i32()).setOperation(in.flag()
                ? MODELS.createUpdateRaftGroupMembersOpBuilder().setMembers(readVoters(in)).setVotingMembers(readVoters(in))
                        .setMode(MembershipChangeMode.valueOf(in.text())).setEndpoint(RaftId.read(in)).build()
                : LogRecord.read(in, nowNanos)).build();
    }

    private static Output writeVoters(Output out, Collection<RaftEndpoint> voters) {
        return out.list(voters, (RaftEndpoint voter, Output into) -> RaftId.voterOf(voter).write(into));
    }

    private static Collection<RaftEndpoint> readVoters(Input in) {
        return new LinkedHashSet<>(in.list(RaftId::read));
    }
}
