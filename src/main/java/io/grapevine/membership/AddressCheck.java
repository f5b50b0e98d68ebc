package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.protocol.MembershipMessage.PingReq;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that other nodes reach this one at its advertised address.
 *
 * <p>Answers go to the source address of a datagram, so a node with a wrong advertised address can still talk to its
 * seeds. Probes go to the advertised address. This node therefore asks a few of the nodes that answer it to probe it
 * ({@link PingReq}). A probe that arrives proves the address until this node is suspected again. A nack shows that the
 * other node can send to this one, but not to its advertised address. Silence shows nothing, so a partition never makes
 * the address count as unreachable.
 *
 * <p>The check runs from the start if it was {@linkplain #require required}, and whenever other members suspect this
 * node: its address may have changed.
 */
final class AddressCheck {

    /** The most nodes that are asked at a time. Others are ignored until one of these stops answering. */
    static final int MAX_PROBERS = 3;
    /** After this many requests in a row without an answer, a node is not asked any more. */
    static final int MAX_UNANSWERED = 3;
    /** After this many nacks from one node, the address counts as unreachable. A single nack may be due to a lost datagram. */
    static final int NACKS_UNTIL_UNREACHABLE = 3;

    private enum State {
        IDLE,
        CHECKING,
        UNREACHABLE,
        REACHED
    }

    /** A node that is asked to probe this one. */
    private static final class Prober {
        /** The same in all requests, so that a late nack still counts. */
        private final int sequence;
        private int unansweredCount;
        private int nackCount;

        Prober(int sequence) {
            this.sequence = sequence;
        }
    }

    private final MembershipSettings settings;
    private final LocalMember self;
    private final MembershipOutput outbox;
    private final Map<Address, Prober> probers = new LinkedHashMap<>();
    private State state = State.IDLE;
    private boolean delaysReadiness;
    private boolean isConfirmed;
    private long nextNanos = Deadlines.NEVER;

    AddressCheck(MembershipContext common) {
        this.settings = common.settings();
        this.self = common.self();
        this.outbox = common.outbox();
    }

    /** Starts the check with the first node that answers. A starting node is not ready while it waits for the result. */
    void require() {
        if (state == State.IDLE) {
            state = State.CHECKING;
            delaysReadiness = true;
        }
    }

    /** Other members have marked this node suspect or dead. */
    void onSuspected() {
        isConfirmed = false;
        if (state != State.UNREACHABLE) {
            state = State.CHECKING;
        }
    }

    /** The node at an address has answered a ping of this node. */
    void onAck(long nowNanos, Address from) {
        if (state == State.IDLE || state == State.REACHED || probers.size() == MAX_PROBERS || probers.containsKey(from)) {
            return;
        }
        if (probers.isEmpty()) {
            // A node that is ready already stays so until the result is known.
            delaysReadiness &= !self.record().ready();
            nextNanos = Deadlines.after(nowNanos, settings.probeIntervalNanos());
        }
        Prober prober = new Prober(outbox.nextSequence());
        probers.put(from, prober);
        ask(from, prober);
    }

    void onNack(int sequence) {
        for (Prober prober : probers.values()) {
            if (prober.sequence == sequence) {
                prober.unansweredCount = 0;
                prober.nackCount++;
                if (state == State.CHECKING && prober.nackCount >= NACKS_UNTIL_UNREACHABLE) {
                    state = State.UNREACHABLE;
                    outbox.report(new MembershipEvent.AddressUnreachable(self.record().gossip(), new ArrayList<>(probers.keySet())));
                }
            }
        }
    }

    /** Another node's probe for this node has arrived. Probes are only sent to the advertised address. */
    void onProbed() {
        if (state == State.UNREACHABLE) {
            outbox.report(new MembershipEvent.AddressReached(self.record().gossip()));
        }
        state = State.REACHED;
        delaysReadiness = false;
        isConfirmed = true;
        probers.clear();
    }

    long nextNanos() {
        return probers.isEmpty() ? Deadlines.NEVER : nextNanos;
    }

    void onWakeup(long nowNanos) {
        if (Deadlines.isDue(nowNanos, nextNanos())) {
            probers.values().removeIf(prober -> prober.unansweredCount >= MAX_UNANSWERED);
            probers.forEach(this::ask);
            nextNanos = Deadlines.after(nowNanos, settings.probeIntervalNanos());
        }
    }

    /** Whether a probe has arrived since the start, and since this node was last suspected. */
    boolean isConfirmed() {
        return isConfirmed;
    }

    /** This node advertises another address now, about which earlier nacks say nothing. */
    void onMoved() {
        probers.replaceAll((address, prober) -> new Prober(outbox.nextSequence()));
    }

    boolean isUnreachable() {
        return state == State.UNREACHABLE;
    }

    /** Whether a starting node waits for the result. */
    boolean isPending() {
        return state == State.CHECKING && delaysReadiness && !probers.isEmpty();
    }

    private void ask(Address address, Prober prober) {
        prober.unansweredCount++;
        outbox.send(address, new PingReq(prober.sequence, self.origin(), self.record().gossip()));
    }
}
