package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * What happens to hosts and to the network between them. Rates are per simulated minute, for the whole cluster.
 *
 * @param partitions the network splits into two halves that cannot reach each other
 * @param oneWayPartitions the same, but only in one direction
 * @param flappingPartitions the connection between two halves fails and returns several times a second
 * @param crashes a process ends without notice, and is started again later
 * @param diskShare share of the restarts that find a snapshot of the last run, 0 to 1
 * @param newAddressShare share of the restarts with a new address, 0 to 1
 * @param pauses a process does not run for a while
 * @param maxPauseNanos the longest pause; healing does not end a pause, so {@link Scenario#checked} limits it
 * @param disconnections an operator disconnects a node, and connects it again later
 * @param leaves a node leaves the cluster, and is started again
 * @param maxLengthNanos the longest partition, disconnection or time without a process; all of them end when clients stop
 * @param lostForGood share of the crashed hosts that are never started again, 0 to 1
 */
public record Faults(
        double partitions,
        double oneWayPartitions,
        double flappingPartitions,
        double crashes,
        double diskShare,
        double newAddressShare,
        double pauses,
        long maxPauseNanos,
        double disconnections,
        double leaves,
        long maxLengthNanos,
        double lostForGood) {

    public static final Faults NONE = new Faults(0, 0, 0, 0, 0, 0, 0, 500_000_000L, 0, 0, 5_000_000_000L, 0);

    public Faults {
        Check.rate("partitions", partitions);
        Check.rate("oneWayPartitions", oneWayPartitions);
        Check.rate("flappingPartitions", flappingPartitions);
        Check.rate("crashes", crashes);
        Check.share("diskShare", diskShare);
        Check.share("newAddressShare", newAddressShare);
        Check.rate("pauses", pauses);
        ScenarioDurations.check("maxPauseNanos", maxPauseNanos, 1, ScenarioDurations.YEAR_NANOS);
        Check.rate("disconnections", disconnections);
        Check.rate("leaves", leaves);
        ScenarioDurations.check("maxLengthNanos", maxLengthNanos, 1, ScenarioDurations.YEAR_NANOS);
        Check.share("lostForGood", lostForGood);
    }

    /** All fault rates added up, per simulated minute. */
    double perMinute() {
        return partitions + oneWayPartitions + flappingPartitions + crashes + pauses + disconnections + leaves;
    }
}
