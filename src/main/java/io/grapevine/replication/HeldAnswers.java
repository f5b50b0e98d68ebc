package io.grapevine.replication;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.KeyState;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.RangeState;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.StreamSeen;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes what {@link ReplicationOutput} has, and holds back answers that show entries or removals until a majority has the commands that ran before them ({@link HeldWrites}).
 *
 * <p>A peer that fetches gets a command key by key. If this node crashed before anybody had the {@linkplain BatchQueue batch}, that part would stay, and the rest be lost.
 * Nothing waits on a node that runs no commands on keys with one writer.
 */
final class HeldAnswers {

    /** Answers wait no longer for a write that gets no majority, so that the nodes of a minority can still repair their other keys. */
    static final long MAX_WAIT_NANOS = 3_000_000_000L;
    /** An older datagram is dropped, because the ttls in it are too long by then. */
    private static final long MAX_AGE_NANOS = 1_000_000_000L;
    /** Further datagrams are dropped. The peer asks again. */
    private static final int MAX_MESSAGES = 4_096;

    /** @param write {@link HeldWrites#last} when the answer was made */
    private record Held<T>(T answer, long write, long sinceNanos) {}

    private final ReplicationOutput wire;
    private final ActivePeers peers;
    private final HeldWrites writes;
    private final OrMap map;
    private final ReplicationCounters counters;
    private final ArrayDeque<Held<AddressedMessage<ReplicationMessage>>> messages = new ArrayDeque<>();
    private final ArrayDeque<Held<StreamOutput>> frames = new ArrayDeque<>();
    /** A write that had no majority, since when it is waited for, and the number of this node's last dot then. */
    private long awaitedWrite;
    private long awaitedNanos;
    private long awaitedDot;
    /** A majority has all commands that wrote this node's dots up to this number. */
    private long heldDot;

    HeldAnswers(ReplicationOutput wire, ActivePeers peers, OrMap map, ReplicationCounters counters) {
        this.wire = wire;
        this.peers = peers;
        this.writes = peers.held();
        this.map = map;
        this.counters = counters;
    }

    @Nullable AddressedMessage<ReplicationMessage> pollMessage(Now now) {
        while (mayLeave(now, messages.peek())) {
            Held<AddressedMessage<ReplicationMessage>> first = messages.remove();
            if (now.nanos() - first.sinceNanos < MAX_AGE_NANOS) {
                return first.answer;
            }
        }
        for (AddressedMessage<ReplicationMessage> next = wire.pollMessage(); next != null; next = wire.pollMessage()) {
            if (!showsEntries(next.message()) || !isWaiting(now)) {
                return next;
            }
            if (messages.size() < MAX_MESSAGES) {
                messages.add(new Held<>(next, writes.last(), now.nanos()));
            } else {
                counters.messagesDropped++;
            }
        }
        return null;
    }

    @Nullable StreamOutput pollStream(Now now) {
        if (mayLeave(now, frames.peek())) {
            return frames.remove().answer;
        }
        for (StreamOutput next = wire.pollStream(); next != null; next = wire.pollStream()) {
            if (!isBehindOthers(next) && !(next instanceof StreamOutput.Send send && mustWait(now, send.message()))) {
                return next;
            }
            frames.add(new Held<>(next, writes.last(), now.nanos()));
        }
        return null;
    }

    /** When the waiting times out; {@link Deadlines#NEVER} if nothing waits. */
    long nextWakeupNanos() {
        return messages.isEmpty() && frames.isEmpty() ? Deadlines.NEVER : awaitedNanos + MAX_WAIT_NANOS;
    }

    private boolean mayLeave(Now now, @Nullable Held<?> first) {
        return first != null && (writes.isHeld(first.write) || !isWaiting(now));
    }

    private boolean isWaiting(Now now) {
        if (writes.isHeld(awaitedWrite)) {
            heldDot = awaitedDot;
            awaitedWrite = writes.last();
            awaitedNanos = now.nanos();
            awaitedDot = map.issued();
        }
        return !writes.isHeld(awaitedWrite) && now.nanos() - awaitedNanos < MAX_WAIT_NANOS && peers.batchesReachMajority(now);
    }

    private static boolean showsEntries(ReplicationMessage message) {
        return message instanceof PullAnswer || message instanceof RangeState || message instanceof KeyState state && state.answer();
    }

    private boolean isBehindOthers(StreamOutput output) {
        return !frames.isEmpty() && frames.stream().anyMatch(held -> held.answer.stream() == output.stream());
    }

    /** Frames with older entries do not wait, or a new node would get only one for each round trip to a majority. */
    private boolean mustWait(Now now, ReplicationMessage frame) {
        if (frame instanceof StreamEntries entries) {
            return isWaiting(now) && hasNew(entries.versions());
        }
        if (frame instanceof PullAnswer answer) {
            return isWaiting(now) && (hasNew(answer.live()) || !answer.edits().isEmpty() || !answer.dead().isEmpty());
        }
        return frame instanceof StreamSeen && isWaiting(now);
    }

    private boolean hasNew(List<VersionedEntry> versions) {
        return versions.stream().anyMatch(version -> version.dot().number() > heldDot && version.dot().origin().equals(map.self()));
    }
}
