package io.grapevine.strong.raft;

import io.grapevine.base.Origin;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Voter;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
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
import io.microraft.transport.Transport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The transport of MicroRaft. It bounds what is sent by bytes, and leaves out messages that would tell the receiver nothing. */
final class RaftSender implements Transport {

    private static final int MAX_APPEND_BYTES = 1 << 20;
    /** MicroRaft repeats unanswered entries after a heartbeat period. Longer ones may simply be in transit, so they are repeated only after a loss. */
    private static final int MAX_REPEATED_BYTES = 32 << 10;
    /** Or this long after they have arrived, because a follower without the state drops them. */
    private static final long REPEAT_NANOS = 2_000_000_000L;
    /** The leader needs some answers to its heartbeats, but none for each notice of a commit. */
    private static final long ANSWER_NANOS = RaftScheduler.SECOND_NANOS / 2;

    /** Older messages are dropped while the disk does not answer. Raft repeats what it needs. */
    private static final int MAX_HELD = 64;

    /** @param seenNanos when it was last known to be in transit */
    private record LongAppend(int term, long previousIndex, long seenNanos) {}

    /** A message that waits until the items up to a mark are durable. */
    private record Held(long mark, Voter to, RaftMessage message) {}

    private final long groupTag;
    private final RaftHost host;
    private final AwakeClock awake;
    private final Predicate<RaftMessage> mayCampaign;
    private final LongSupplier commitIndex;
    private final Map<Origin, LongAppend> inTransit = new HashMap<>();
    /** Null on a node without a disk. */
    private final @Nullable RaftStorage storage;
    private final Deque<Held> held = new ArrayDeque<>();
    private long answeredIndex;
    private long answeredNanos;

    /** @param mayCampaign whether this node may send a request for a vote or a pre-vote */
    RaftSender(long groupTag, RaftHost host, Predicate<RaftMessage> mayCampaign, LongSupplier commitIndex, @Nullable RaftStorage storage) {
        this.storage = storage;
        this.groupTag = groupTag;
        this.host = host;
        this.awake = host.clock();
        this.mayCampaign = mayCampaign;
        this.commitIndex = commitIndex;
    }

    void onLoss(Origin peer) {
        inTransit.remove(peer);
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        Voter to = RaftId.voterOf(target);
        boolean isCandidacy = message instanceof PreVoteRequest || message instanceof VoteRequest;
        if (isCandidacy && !mayCampaign.test(message) || message instanceof AppendEntriesSuccessResponse success && isNeedless(success)) {
            return;
        }
        // A leader sends entries while it syncs them itself. All other messages vouch for what this node has stored.
        boolean isOfLeader = message instanceof AppendEntriesRequest || message instanceof InstallSnapshotRequest || message instanceof TriggerLeaderElectionRequest;
        long mark = storage == null ? 0 : isOfLeader ? storage.termMark() : storage.mark();
        sendDurable();
        if (storage == null || storage.isDurable(mark)) {
            pass(to, message);
        } else {
            hold(new Held(mark, to, message));
        }
    }

    private void hold(Held one) {
        if (held.size() == MAX_HELD) {
            held.remove();
        }
        held.add(one);
    }

    /** Sends the messages whose items have become durable. */
    void sendDurable() {
        while (storage != null && !held.isEmpty() && storage.isDurable(held.element().mark)) {
            Held next = held.remove();
            pass(next.to, next.message);
        }
    }

    private void pass(Voter to, RaftMessage message) {
        Origin run = host.runOf(to);
        RaftMessage sent = message instanceof AppendEntriesRequest append ? bounded(run, append)
                // The leader goes on one entry before this index, so right behind those that are certain to match its own.
                : message instanceof AppendEntriesFailureResponse failure ? RaftCodec.expecting(failure, commitIndex.getAsLong() + 2)
                : message;
        RaftCodec.write(host.beginMessage(run, isOfElection(message)), groupTag, to, sent, host.nanos());
    }

    private static boolean isOfElection(RaftMessage message) {
        return message instanceof PreVoteRequest || message instanceof PreVoteResponse || message instanceof VoteRequest || message instanceof VoteResponse
                || message instanceof TriggerLeaderElectionRequest;
    }

    private boolean isNeedless(AppendEntriesSuccessResponse success) {
        boolean isAwaited = success.getFlowControlSequenceNumber() != 0 || success.getLastLogIndex() != answeredIndex;
        if (!isAwaited && awake.nanos() - answeredNanos < ANSWER_NANOS) {
            return true;
        }
        answeredIndex = success.getLastLogIndex();
        answeredNanos = awake.nanos();
        return false;
    }

    private AppendEntriesRequest bounded(Origin to, AppendEntriesRequest append) {
        List<LogEntry> entries = append.getLogEntries();
        int count = 0;
        long bytes = 0;
        boolean hasReleased = false;
        for (; count < entries.size() && bytes < MAX_APPEND_BYTES; count++) {
            if (entries.get(count).getOperation() instanceof LogRecord record) {
                // A follower that lacks a released record drops all that follows, and fetches the state. If the later
                // records counted as in transit, they would be released too before they are repeated.
                if (hasReleased && record.effects() != null) {
                    break;
                }
                hasReleased |= record.effects() == null;
                bytes += record.size();
            }
        }
        if (bytes > MAX_REPEATED_BYTES) {
            LongAppend last = inTransit.get(to);
            boolean isRepetition = last != null && last.term == append.getTerm() && last.previousIndex == append.getPreviousLogIndex();
            if (isRepetition && host.isLongInTransit(to)) {
                count = 0;
            } else if (last != null && isRepetition && awake.nanos() - last.seenNanos < REPEAT_NANOS) {
                return RaftCodec.shortened(append, 0);
            }
            inTransit.put(to, new LongAppend(append.getTerm(), append.getPreviousLogIndex(), awake.nanos()));
        }
        return RaftCodec.shortened(append, count);
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }
}
