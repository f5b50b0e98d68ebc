package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MembershipMessage;
import io.grapevine.protocol.MembershipMessage.Ack;
import io.grapevine.protocol.MembershipMessage.FullState;
import io.grapevine.protocol.MembershipMessage.Nack;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.PingReq;
import io.grapevine.protocol.MembershipMessage.Refusal;
import io.grapevine.protocol.MembershipMessage.Updates;
import io.grapevine.protocol.NodeMessage;
import org.jspecify.annotations.Nullable;

/** Handles the messages of other members while this node is connected. */
final class MessageHandler {

    /** How often an unknown sender is asked for its record, at most. */
    static final long WHO_GAP_NANOS = 1_000_000_000L;
    /** How often a member that is not held for alive gets its record, so that it can refute, at most. */
    static final long TELL_GAP_NANOS = 100_000_000L;
    /** How often one member's clock drift is reported, at most. */
    static final long DRIFT_GAP_NANOS = 600_000_000_000L;

    private final MembershipParts parts;
    private final MembershipSettings settings;
    private final LocalMember self;
    private final MemberTable table;
    private final MembershipOutput outbox;
    private final OriginRateLimiter asked = new OriginRateLimiter(WHO_GAP_NANOS);
    private final OriginRateLimiter told = new OriginRateLimiter(TELL_GAP_NANOS);
    private final OriginRateLimiter drifts = new OriginRateLimiter(DRIFT_GAP_NANOS);

    MessageHandler(MembershipParts parts) {
        this.parts = parts;
        settings = parts.common.settings();
        self = parts.common.self();
        table = parts.common.table();
        outbox = parts.common.outbox();
    }

    /**
     * Handles a message.
     *
     * @return a refusal that this node has to obey, or null
     */
    MembershipEvent.@Nullable Refused onMessage(
            Now now, Address from, Origin sender, long senderWallMillis, MembershipMessage message) {
        if (sender.equals(self.origin())) {
            onOwnMessage(message);
            return null;
        }
        long driftMillis = senderWallMillis <= 0 ? 0 : senderWallMillis - now.wallMillis();
        RecordSource.Clock clock =
                senderWallMillis <= 0 ? RecordSource.Clock.NOT_SHOWN : RecordSource.clock(driftMillis, settings.maxClockDriftMillis());
        RecordSource heard = new RecordSource(from, sender, message instanceof FullState, clock);
        MembershipEvent.Refused refused = null;
        switch (message) {
            case Ping ping -> onPing(now.nanos(), heard, driftMillis, ping);
            case Ack ack -> onAck(now.nanos(), heard, ack.sequence());
            case PingReq request -> parts.indirectProbes.onPingReq(now.nanos(), from, request);
            case Nack nack -> {
                parts.detector.onNack(nack.sequence(), sender);
                parts.addressCheck.onNack(nack.sequence());
            }
            case Updates updates -> parts.merger.onRecords(now.nanos(), updates.records(), heard);
            case FullState state -> {
                parts.merger.onRecords(now.nanos(), state.records(), heard);
                parts.sync.onFullState();
            }
            case Refusal refusal -> refused = onRefusal(now.nanos(), heard, refusal);
        }
        respond(now.nanos(), heard, driftMillis);
        return refused;
    }

    /** Handles a message of a {@linkplain Introductions stranger}. All that the two learn is who has an address. */
    void onStrangerMessage(long nowNanos, Address from, Origin sender, NodeMessage message) {
        if (message instanceof Ping ping && ping.target() != null) {
            outbox.send(from, new Ack(ping.sequence()));
        } else if (message instanceof Ack ack) {
            onProbeAnswer(nowNanos, sender, ack.sequence());
            parts.seeds.onNewcomer(nowNanos, from);
        }
    }

    private void onPing(long nowNanos, RecordSource heard, long driftMillis, Ping ping) {
        if (self.origin().equals(ping.target())) {
            parts.addressCheck.onProbed();
        }
        boolean known = table.get(heard.sender()) != null;
        if (!known && parts.conflicts.isPending(heard.sender())) {
            return;
        }
        if (!known && heard.drifted()) {
            if (!parts.seeds.nameOneOther() || parts.admission.mayRefuse(self.origin(), heard.sender())) {
                String detail = "its clock is off by " + driftMillis + " ms";
                outbox.send(heard.from(), new Refusal(heard.sender(), Refusal.Reason.CLOCK_DRIFT, detail));
            }
            return;
        }
        // The ping was for another origin: tell the sender which node is here.
        if (!self.origin().equals(ping.target())) {
            outbox.sendRecord(heard.from(), self.record());
        }
        outbox.send(heard.from(), new Ack(ping.sequence()));
        if (!known && asked.tryNow(nowNanos, heard.sender())) {
            outbox.sendRecordAndPing(heard.from(), self.record(), outbox.nextSequence());
        }
        // A caller of an earlier run takes this one for a stranger until it names the caller's origin.
        if (!known && parts.remembered.wasSelf(ping.target())) {
            outbox.send(heard.from(), new Ping(outbox.nextSequence(), heard.sender()));
        }
    }

    private void onAck(long nowNanos, RecordSource heard, int sequence) {
        Origin sender = heard.sender();
        parts.seeds.onReadable(heard.from());
        parts.addressCheck.onAck(nowNanos, heard.from());
        // A remembered seat can refuse this node like a seed, so its welcome counts too.
        if (parts.seeds.onAck(sequence, sender)
                || parts.admission.isOpen() && parts.remembered.hasSeatAt(heard.from())) {
            parts.admission.onWelcome(nowNanos, sender);
        }
        onProbeAnswer(nowNanos, sender, sequence);
        MemberRow member = table.get(sender);
        if (member != null && member.isLive()) {
            parts.sync.onAnswer(nowNanos, sender, member.address());
        }
    }

    /** Handles an ack to a ping that was meant for one member. Another sender shows that the member has gone. */
    private void onProbeAnswer(long nowNanos, Origin sender, int sequence) {
        NameConflicts.Verdict verdict = parts.conflicts.onAck(sequence);
        if (verdict != null && sender.equals(verdict.holder())) {
            parts.merger.onHolderLives(nowNanos, verdict);
        } else if (verdict != null) {
            parts.merger.onHolderGone(nowNanos, verdict);
        }
        Origin target = parts.detector.target(sequence);
        if (parts.detector.onAck(nowNanos, sequence, sender) == FailureDetector.Answer.REPLACED && target != null) {
            MemberRow ended = table.get(target);
            if (ended != null) {
                parts.merger.markDead(nowNanos, ended);
            }
        }
        parts.indirectProbes.onAck(sequence, sender);
    }

    private MembershipEvent.@Nullable Refused onRefusal(long nowNanos, RecordSource heard, Refusal refusal) {
        if (!refusal.refused().equals(self.origin())) {
            return null;
        }
        return switch (refusal.reason()) {
            case NAME_TAKEN -> obeysNameRefusalFrom(heard.sender()) ? new MembershipEvent.Refused(refusal.reason(), refusal.detail()) : null;
            case CLOCK_DRIFT -> {
                parts.admission.onDriftRefusal(nowNanos, heard.sender(), refusal.detail());
                yield null;
            }
        };
    }

    /**
     * Whether this node gives up its name on the word of the sender. A node with live members obeys only members, and a node with the same name is never one.
     * That node may have been paused or partitioned, and cannot know that the cluster has given its name away.
     */
    private boolean obeysNameRefusalFrom(Origin sender) {
        MemberRow member = table.get(sender);
        // A refusal can arrive after its sender has given up the name, and has become a member.
        return member == null
                ? table.live().isEmpty()
                : !member.name().equals(NameConflictRule.replacedName(self.record().name(), sender));
    }

    /** Handles a message that this node has sent to itself: one of the seeds is its own address. */
    private void onOwnMessage(MembershipMessage message) {
        if (message instanceof Ping ping) {
            parts.seeds.onAck(ping.sequence(), self.origin());
        }
    }

    /** Asks a member for its record if that came in plain text, which leaves out its traits. */
    void askForTraits(long nowNanos, Origin origin) {
        MemberRow member = table.get(origin);
        if (member != null && member.isLive() && member.isKnown() && member.record().traits() == null
                && asked.tryNow(nowNanos, origin)) {
            outbox.sendRecordAndPing(member.address(), self.record(), outbox.nextSequence());
        }
    }

    /** Sends a member that is not held for alive its record, so that it can refute. Reports a wrong clock. */
    private void respond(long nowNanos, RecordSource heard, long driftMillis) {
        MemberRow member = table.get(heard.sender());
        if (member == null) {
            return;
        }
        member.onHeard(nowNanos);
        if (member.state() != MemberState.ALIVE && told.tryNow(nowNanos, member.origin())) {
            outbox.sendRecord(heard.fromState() ? member.address() : heard.from(), member.record());
        }
        if (heard.drifted() && member.isLive() && drifts.tryNow(nowNanos, heard.sender())) {
            outbox.report(new MembershipEvent.ClockDrift(member.record(), driftMillis));
        }
    }
}
