package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MembershipMessage;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.Updates;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The queues of messages and events that wait to be polled. A full queue drops what is added, and counts it. */
final class MembershipOutput {

    /** The most messages that one input may cause; the caller polls after each input. */
    static final int MAX_OUTGOING = 4_096;
    /** As many as one full state can cause. */
    static final int MAX_EVENTS = 4 * MemberTable.MAX_LIVE;

    private final Queue<AddressedMessage<MembershipMessage>> outgoing = new ArrayDeque<>();
    private final Queue<MembershipEvent> events = new ArrayDeque<>();
    private int sequence;
    private long droppedCount;

    MembershipOutput(int firstSequence) {
        sequence = firstSequence;
    }

    int nextSequence() {
        return sequence++;
    }

    void send(Address to, MembershipMessage message) {
        if (outgoing.size() < MAX_OUTGOING) {
            outgoing.add(new AddressedMessage<>(to, message));
        } else {
            droppedCount++;
        }
    }

    void sendRecord(Address to, MemberRecord record) {
        send(to, new Updates(List.of(record)));
    }

    /**
     * Pings a member. A member that this node does not hold for alive is sent its record first, so that it can refute
     * (Lifeguard §IV-C).
     */
    void ping(MemberRow member, int sequence) {
        if (member.state() != MemberState.ALIVE) {
            sendRecord(member.address(), member.record());
        }
        send(member.address(), new Ping(sequence, member.origin()));
    }

    /** Sends this node's record to an address, and invites whichever node is there into the cluster. */
    void sendRecordAndPing(Address to, MemberRecord self, int sequence) {
        sendRecord(to, self);
        send(to, new Ping(sequence, null));
    }

    void report(MembershipEvent event) {
        if (events.size() < MAX_EVENTS) {
            events.add(event);
        } else {
            droppedCount++;
        }
    }

    @Nullable AddressedMessage<MembershipMessage> pollOutgoing() {
        return outgoing.poll();
    }

    @Nullable MembershipEvent pollEvent() {
        return events.poll();
    }

    long droppedCount() {
        return droppedCount;
    }
}
