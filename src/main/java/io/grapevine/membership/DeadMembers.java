package io.grapevine.membership;

import io.grapevine.base.Deadlines;
import io.grapevine.protocol.MemberState;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Pings dead members now and then, so that the two sides of a healed partition find each other, and forgets dead and
 * left members after a day.
 */
final class DeadMembers {

    /** How often one of the dead members is pinged, on average. */
    static final long PING_NANOS = 10_000_000_000L;
    /**
     * For how long after its death a member counts as fresh. While there are fresh ones, one of them is pinged each
     * probe interval.
     */
    static final long FRESH_NANOS = 60_000_000_000L;
    static final long FORGET_NANOS = 24L * 3_600_000_000_000L;
    /** How many members are examined to find one to ping. */
    private static final int LOOKED_AT = 16;

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final MemberTable table;
    private final MembershipOutput outbox;
    private final Seeds seeds;
    private long pingNanos = Deadlines.NEVER;
    private boolean isUrgent;

    DeadMembers(MembershipContext common, Seeds seeds) {
        this.settings = common.settings();
        this.random = common.random();
        this.table = common.table();
        this.outbox = common.outbox();
        this.seeds = seeds;
    }

    /** A member has just been marked dead or left: pings start soon. */
    void onDied(long nowNanos) {
        long soon = Deadlines.after(nowNanos, settings.probeIntervalNanos());
        pingNanos = Deadlines.isDue(nowNanos, pingNanos) ? soon : Deadlines.earlier(pingNanos, soon);
    }

    /** This node is about to stop, and may have writes for them: from here on, all count as fresh. */
    void findSoon(long nowNanos) {
        isUrgent = true;
        onDied(nowNanos);
    }

    long nextNanos() {
        List<MemberRow> gone = table.gone();
        if (gone.isEmpty()) {
            return Deadlines.NEVER;
        }
        return Deadlines.earlier(pingNanos, Deadlines.after(gone.get(0).sinceNanos(), FORGET_NANOS));
    }

    void onWakeup(long nowNanos) {
        List<MemberRow> gone = table.gone();
        while (gone.size() > MemberTable.MAX_GONE
                || !gone.isEmpty()
                        && Deadlines.isDue(nowNanos, Deadlines.after(gone.get(0).sinceNanos(), FORGET_NANOS))) {
            forget(gone.get(0));
        }
        if (gone.isEmpty()) {
            pingNanos = Deadlines.NEVER;
        } else if (Deadlines.isDue(nowNanos, pingNanos)) {
            ping(nowNanos);
        }
    }

    /** Forgets all dead and left runs with this name. */
    void forget(String name) {
        table.gone().stream().filter(member -> member.name().equals(name)).toList().forEach(this::forget);
    }

    private void forget(MemberRow member) {
        table.forget(member);
        seeds.onMemberForgotten(member.address());
        outbox.report(new MembershipEvent.Forgotten(member.record()));
    }

    private void ping(long nowNanos) {
        List<MemberRow> gone = table.gone();
        int fresh = gone.size();
        while (fresh > 0 && (isUrgent || nowNanos - gone.get(fresh - 1).sinceNanos() < FRESH_NANOS)) {
            fresh--;
        }
        boolean pinged = fresh < gone.size() && pingOneOf(gone.subList(fresh, gone.size()));
        if (pinged) {
            pingNanos = Deadlines.after(nowNanos, settings.probeIntervalNanos());
        } else {
            pingOneOf(gone);
            pingNanos = Deadlines.after(nowNanos, random.nextLong(PING_NANOS / 2, PING_NANOS / 2 * 3));
        }
    }

    /** Pings a random member that is dead, and whose address no live member uses. */
    private boolean pingOneOf(List<MemberRow> some) {
        int start = random.nextInt(some.size());
        for (int i = 0; i < Math.min(LOOKED_AT, some.size()); i++) {
            MemberRow member = some.get((start + i) % some.size());
            if (member.state() == MemberState.DEAD && table.liveByAddress(member.address()) == null) {
                outbox.ping(member, outbox.nextSequence());
                return true;
            }
        }
        return false;
    }
}
