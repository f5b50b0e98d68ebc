package io.grapevine.tools.sim;

import io.grapevine.replication.common.ReplicationSettings;

/**
 * The theoretical number of rounds until the last of n members has a write, to be compared with the hops that were counted.
 *
 * <p>Up to 16 members, a write is sent to every member directly, in one round. If a share p of the datagrams is lost, the
 * rounds in which the last of n - 1 members is told again are added: {@code log(n-1) / log(1/p)}. Above that, writes are
 * gossiped with fan-out f and take {@code log(n) / log(f+1) + ln(n) / f} rounds, for the growth and the last gaps of push
 * gossip (Pittel, "On Spreading a Rumor", 1987, for f = 1; Karp et al., "Randomized Rumor Spreading", 2000). With loss, f(1
 * - p) takes the place of f.
 */
public final class RoundsBound {

    private RoundsBound() {}

    /** The bound, rounded up to whole rounds. */
    public static long of(int members, int fanout, double loss) {
        if (members <= ReplicationSettings.MAX_DIRECT_MEMBERS) {
            double again = loss == 0 || members <= 2 ? 0 : StrictMath.log(members - 1.0) / -StrictMath.log(loss);
            return (long) Math.ceil(1 + again);
        }
        double reached = fanout * (1 - loss);
        double lnMembers = StrictMath.log(members);
        return (long) Math.ceil(lnMembers / StrictMath.log(reached + 1) + lnMembers / reached);
    }
}
