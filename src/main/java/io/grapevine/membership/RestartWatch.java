package io.grapevine.membership;

import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage.Ping;
import java.util.List;
import java.util.function.Supplier;

/**
 * Pings members that may restart without knowing their cluster, as the only seed does if it has no disk. The new
 * process answers as a {@linkplain Introductions stranger}, and is then contacted if its address is a seed. One that
 * has kept its disk recognizes the ping. {@link RememberedSeats} has the members that this run has not met.
 */
final class RestartWatch {

    /** Both intervals leave room for the node's ticks, so that pings go out five times and once a second. */
    private static final long FAST_INTERVAL_NANOS = 150_000_000L;

    private static final long SLOW_INTERVAL_NANOS = 900_000_000L;

    /** More than the default probe interval, so that a pair of nodes needs no further pings. */
    private static final long SILENCE_NANOS = 1_100_000_000L;

    /** For so long after its end, a member is pinged at the fast rate. */
    private static final long FAST_PHASE_NANOS = 5_000_000_000L;

    private final MemberTable table;
    private final MembershipOutput outbox;
    private final Seeds seeds;
    private final RememberedSeats remembered;
    private long fastNanos;
    private long slowNanos;

    RestartWatch(long nowNanos, MembershipContext common, Seeds seeds, RememberedSeats remembered) {
        this.table = common.table();
        this.outbox = common.outbox();
        this.seeds = seeds;
        this.remembered = remembered;
        fastNanos = nowNanos;
        slowNanos = nowNanos;
    }

    void advance(long nowNanos, Supplier<List<String>> names) {
        if (nowNanos - fastNanos < FAST_INTERVAL_NANOS) {
            return;
        }
        fastNanos = nowNanos;
        boolean isSlowPingDue = nowNanos - slowNanos >= SLOW_INTERVAL_NANOS;
        slowNanos = isSlowPingDue ? nowNanos : slowNanos;
        for (String name : names.get()) {
            MemberRow live = table.liveByName(name);
            MemberRow member = live != null ? live : table.lastGone(name);
            if (member != null && isDue(nowNanos, member, isSlowPingDue)) {
                outbox.ping(member, outbox.nextSequence());
            } else if (member == null && isSlowPingDue) {
                pingRemembered(name);
            }
        }
    }

    private void pingRemembered(String name) {
        AddressBook.Seat seat = remembered.named(name);
        if (seat != null && table.liveByAddress(seat.address()) == null) {
            outbox.send(seat.address(), new Ping(outbox.nextSequence(), seat.origin()));
        }
    }

    private boolean isDue(long nowNanos, MemberRow member, boolean isSlowPingDue) {
        if (member.isLive()) {
            // A crashed process can be back before the failure detector has probed it.
            return nowNanos - member.heardNanos() >= SILENCE_NANOS && seeds.isOnlyOther(member);
        }
        return (isSlowPingDue || nowNanos - member.sinceNanos() < FAST_PHASE_NANOS)
                && !member.record().can(MemberTraits.DISCONNECTED)
                && table.liveByAddress(member.address()) == null;
    }
}
