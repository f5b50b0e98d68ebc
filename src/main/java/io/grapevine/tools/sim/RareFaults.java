package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * More faults. Each is rare in a single cluster, so that many seeds together cover them.
 *
 * @param fleetRestarts times per simulated minute that all processes end at once and start again, with or without their
 *         snapshots, at their old addresses or all at new ones
 * @param wrongClocks times per simulated minute that a process starts on a host whose wall clock is off by more than {@code
 *         maxClockDrift}; the clock is corrected when the cluster has refused the process
 * @param streamCrashes share of the arriving stream frames after which one of the two processes crashes, 0 to 1
 * @param corruption share of the datagrams that arrive with flipped bits, 0 to 1
 * @param strangers share of the datagrams that arrive a second time, as sent by another cluster or with another secret, 0 to
 *         1
 * @param lateNames share of the starts at which the names of the seeds cannot be resolved yet, 0 to 1
 * @param localShare share of the writes that are local to one node, 0 to 1
 * @param previousRelease share of the starts of processes that run the previous release, 0 to 1
 * @param increments share of the writes that increment a counter, 0 to 1
 * @param touches share of the writes that only touch an entry, 0 to 1
 */
public record RareFaults(
        double fleetRestarts,
        double wrongClocks,
        double streamCrashes,
        double corruption,
        double strangers,
        double lateNames,
        double localShare,
        double previousRelease,
        double increments,
        double touches) {

    public static final RareFaults NONE = new RareFaults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    public RareFaults {
        Check.rate("fleetRestarts", fleetRestarts);
        Check.rate("wrongClocks", wrongClocks);
        Check.share("streamCrashes", streamCrashes);
        Check.share("corruption", corruption);
        Check.share("strangers", strangers);
        Check.share("lateNames", lateNames);
        Check.share("localShare", localShare);
        Check.share("previousRelease", previousRelease);
        Check.share("increments", increments);
        Check.share("touches", touches);
    }

    double perMinute() {
        return fleetRestarts + wrongClocks;
    }
}
