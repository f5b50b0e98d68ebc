package io.grapevine.membership;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MembershipMessage.PingReq;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Probes the other members and reports those that do not answer (SWIM §3.1, §4.3). Each interval it pings one member,
 * in a random order that covers all before any comes again. After the timeout it asks three others to ping the member
 * too. Without an answer at the end of the interval, the probe has failed.
 *
 * <p>Differences to the paper, all to find crashes sooner. An unanswered ping is repeated each quarter of the timeout.
 * Among the next few members in the order, the one that was silent longest comes first. Each interval the successor in
 * the ring of origins is probed as well, so that every member is probed by at least one other. And a member that others
 * suspect is probed at once, so that this node soon confirms or refutes the suspicion.
 *
 * <p>A member in another region gets as many pings, but as much more time as its answers take.
 */
final class FailureDetector {

    /** How many members are asked to ping the target too (the paper's k). */
    static final int HELPERS = 3;
    /** How many pings fit into the timeout. They go on at that pace until an answer comes or the probe ends. */
    static final int PINGS_BEFORE_HELP = 4;
    /** The most pings of one probe, however short the timeout is. */
    static final int MAX_PINGS = 8;
    /** Among how many of the next members the one that was silent longest is chosen. */
    static final int LOOKED_AHEAD = 8;
    /** The most extra probes, besides the one of the interval, that run at a time. */
    static final int MAX_CHECKS = 16;

    /** What an ack means for the probes. */
    enum Answer {
        /** It belongs to no probe. */
        NOT_OURS,
        /** The member is alive. */
        ALIVE,
        /** Another origin answered at the member's address. */
        REPLACED
    }

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final LocalMember self;
    private final MemberTable table;
    private final LocalHealth health;
    private final MembershipOutput outbox;

    /** The members still to be probed in this pass, the last one first. New members are inserted at random places. */
    private final List<Origin> order = new ArrayList<>();
    private @Nullable Probe currentProbe;
    private final List<Probe> extraProbes = new ArrayList<>();
    private final Queue<Origin> failed = new ArrayDeque<>();
    private @Nullable MemberRow successor;
    private int neighbourHash;
    /** When the next probe starts, if none runs; {@code NEVER} while there are no other members. */
    private long nextProbeNanos = Deadlines.NEVER;

    FailureDetector(MembershipContext common, LocalHealth health) {
        this.settings = common.settings();
        this.random = common.random();
        this.self = common.self();
        this.table = common.table();
        this.outbox = common.outbox();
        this.health = health;
    }

    void onJoined(long nowNanos, MemberRow member) {
        if (order.size() < 2 * MemberTable.MAX_LIVE) {
            order.add(random.nextInt(order.size() + 1), member.origin());
        }
        if (currentProbe == null && nextProbeNanos == Deadlines.NEVER) {
            nextProbeNanos = Deadlines.after(nowNanos, random.nextLong(settings.probeIntervalNanos()));
        }
    }

    /** Probes a member now, in addition to the interval's probe, unless one is running already. */
    void probeNow(long nowNanos, MemberRow member) {
        if (extraProbes.size() >= MAX_CHECKS || (currentProbe != null && currentProbe.target.equals(member.origin()) && !currentProbe.answered)) {
            return;
        }
        for (Probe probe : extraProbes) {
            if (probe.target.equals(member.origin())) {
                return;
            }
        }
        extraProbes.add(start(nowNanos, member));
    }

    /** Drops all running probes, as their answers may have been lost in a pause, and starts the next one at once. */
    void restart(long nowNanos) {
        currentProbe = null;
        extraProbes.clear();
        failed.clear();
        nextProbeNanos = table.live().isEmpty() ? Deadlines.NEVER : nowNanos;
    }

    /** Gives the running probes more time, because this node's own event loop was late. */
    void extend(long nanos) {
        if (currentProbe != null) {
            currentProbe.extend(nanos);
        }
        for (Probe probe : extraProbes) {
            probe.extend(nanos);
        }
    }

    Answer onAck(long nowNanos, int sequence, Origin sender) {
        Probe probe = find(sequence);
        if (probe == null) {
            return Answer.NOT_OURS;
        }
        if (!probe.target.equals(sender) && !probe.helpers.contains(sender)) {
            return Answer.REPLACED;
        }
        if (!probe.answered) {
            probe.onAnswered(nowNanos);
            health.onProbeAnswered();
            extraProbes.remove(probe);
            MemberRow member = table.get(probe.target);
            if (member != null) {
                member.onProbeAnswered();
                if (probe.target.equals(sender)) {
                    member.onRoundTrip(nowNanos - probe.startNanos);
                }
            }
        }
        return Answer.ALIVE;
    }

    /** The member that the probe with this sequence number was for, or null. */
    @Nullable Origin target(int sequence) {
        Probe probe = find(sequence);
        return probe == null ? null : probe.target;
    }

    void onNack(int sequence, Origin sender) {
        Probe probe = find(sequence);
        if (probe != null) {
            probe.onNack(sender);
        }
    }

    long nextNanos() {
        long next = currentProbe != null ? currentProbe.nextNanos() : nextProbeNanos;
        for (Probe probe : extraProbes) {
            next = Deadlines.earlier(next, probe.nextNanos());
        }
        return next;
    }

    /** When the next regular probe starts at the latest; {@code NEVER} while there are no other members. */
    long nextProbeNanos() {
        return currentProbe != null ? currentProbe.endNanos() : nextProbeNanos;
    }

    void onWakeup(long nowNanos) {
        for (Iterator<Probe> probes = extraProbes.iterator(); probes.hasNext(); ) {
            if (isOver(nowNanos, probes.next())) {
                probes.remove();
            }
        }
        Probe running = currentProbe;
        if (running != null && isOver(nowNanos, running)) {
            currentProbe = null;
            nextProbeNanos = nowNanos;
        }
        if (currentProbe == null && Deadlines.isDue(nowNanos, nextProbeNanos)) {
            nextProbeNanos = Deadlines.NEVER;
            MemberRow member = next();
            if (member != null) {
                currentProbe = start(nowNanos, member);
                probeNow(nowNanos, successor(member));
            }
        }
    }

    /** The successor of this node in the ring of origins. Cached until the member table changes. */
    private MemberRow successor(MemberRow any) {
        MemberRow nearest = successor;
        if (nearest == null || !nearest.isLive() || table.hash() != neighbourHash) {
            nearest = any;
            Comparator<Origin> ring = self.origin().ring();
            for (MemberRow member : table.live()) {
                if (ring.compare(member.origin(), nearest.origin()) < 0) {
                    nearest = member;
                }
            }
            successor = nearest;
            neighbourHash = table.hash();
        }
        return nearest;
    }

    /** A member whose probe has failed since the last call, or null. */
    @Nullable Origin pollFailed() {
        return failed.poll();
    }

    private Probe start(long nowNanos, MemberRow member) {
        int sequence = outbox.nextSequence();
        outbox.ping(member, sequence);
        long slow = health.multiplier();
        long stepNanos = settings.probeTimeoutNanos() / PINGS_BEFORE_HELP * slow;
        long lastsNanos = settings.probeIntervalNanos() * slow;
        long answerNanos = answerNanos(member) * slow;
        return answerNanos <= stepNanos
                ? new Probe(nowNanos, member.origin(), sequence, stepNanos, lastsNanos, lastsNanos)
                : new Probe(nowNanos, member.origin(), sequence, answerNanos, Math.max(lastsNanos, MAX_PINGS * answerNanos), lastsNanos);
    }

    /**
     * How long to wait for a member in another region before the ping is repeated: a little longer than it took lately, within limits, since a lost ping
     * makes it seem to take longer. 0 for members that are near. A new member may not have told its region yet.
     */
    private long answerNanos(MemberRow member) {
        boolean isUntold = member.record().traits() == null && self.record().region() != null;
        if (!isUntold && !member.record().isFarFrom(self.record())) {
            return 0;
        }
        long roundTripNanos = member.roundTripNanos() == 0 ? settings.probeTimeoutNanos() : member.roundTripNanos();
        return Math.min(settings.probeIntervalNanos(), roundTripNanos) / 4 * 5;
    }

    private boolean isOver(long nowNanos, Probe probe) {
        if (probe.isOver(nowNanos)) {
            if (!probe.answered) {
                health.onProbeFailed(probe.helpers.size(), probe.nackCount());
                failed.add(probe.target);
            }
            return true;
        }
        if (probe.tryPingAgain(nowNanos)) {
            pingAgain(probe);
        }
        return false;
    }

    private void pingAgain(Probe probe) {
        MemberRow target = table.get(probe.target);
        if (target == null || !target.isLive()) {
            return;
        }
        outbox.ping(target, probe.sequence);
        if (!probe.isTimeForHelp()) {
            return;
        }
        for (MemberRow helper : table.chooseLive(random, HELPERS, member -> member != target)) {
            probe.helpers.add(helper.origin());
            outbox.send(helper.address(), new PingReq(probe.sequence, target.origin(), target.address()));
        }
    }

    /** Takes the next member to probe. When all have been probed, begins a new random order. */
    private @Nullable MemberRow next() {
        for (int rounds = 0; rounds < 2; rounds++) {
            MemberRow silent = takeMostSilent();
            if (silent != null) {
                return silent;
            }
            for (MemberRow member : table.live()) {
                order.add(member.origin());
            }
            shuffle();
        }
        return null;
    }

    private @Nullable MemberRow takeMostSilent() {
        MemberRow silent = null;
        int place = 0;
        for (int at = order.size() - 1, seen = 0; at >= 0 && seen < LOOKED_AHEAD; at--) {
            MemberRow member = table.get(order.get(at));
            if (member == null || !member.isLive()) {
                order.remove(at);
                place--;
                continue;
            }
            seen++;
            if (silent == null || member.heardNanos() - silent.heardNanos() < 0) {
                silent = member;
                place = at;
            }
        }
        if (silent != null) {
            order.remove(place);
        }
        return silent;
    }

    /** Shuffles the order (Durstenfeld's algorithm). */
    private void shuffle() {
        for (int left = order.size(); left > 1; left--) {
            Collections.swap(order, random.nextInt(left), left - 1);
        }
    }

    private @Nullable Probe find(int sequence) {
        if (currentProbe != null && currentProbe.sequence == sequence) {
            return currentProbe;
        }
        for (Probe probe : extraProbes) {
            if (probe.sequence == sequence) {
                return probe;
            }
        }
        return null;
    }
}
