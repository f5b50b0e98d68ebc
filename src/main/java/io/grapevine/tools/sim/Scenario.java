package io.grapevine.tools.sim;

import io.grapevine.base.Check;
import io.grapevine.base.InvalidArgumentException;

/**
 * One experiment: how many nodes, for how long, on what network, with what faults, clocks and clients.
 *
 * <p>A run has four parts. The cluster forms. Clients write and faults happen for {@code durationNanos}. Everything heals,
 * the clients stop, and the replicas become equal within {@code settleNanos}. Then the cluster is watched for a while
 * longer.
 *
 * @param nodes 2 to 10,000
 * @param durationNanos how long clients write and faults happen
 * @param settleNanos how long the cluster may take to form, and later to become equal and ready again
 */
public record Scenario(
        int nodes,
        long durationNanos,
        long settleNanos,
        LinkConditions links,
        Faults faults,
        Clocks clocks,
        WriteLoad load,
        Tuning tuning,
        Limits limits,
        RareFaults mishaps,
        RegionLinks regions) {

    public static final int MAX_NODES = 10_000;

    public Scenario {
        Check.between("nodes", nodes, 2, MAX_NODES);
        ScenarioDurations.check("durationNanos", durationNanos, 0, ScenarioDurations.YEAR_NANOS);
        ScenarioDurations.check("settleNanos", settleNanos, 1, ScenarioDurations.YEAR_NANOS);
    }

    /** A scenario without rare faults, in one region. */
    public Scenario(int nodes, long durationNanos, long settleNanos, LinkConditions links, Faults faults, Clocks clocks, WriteLoad load,
            Tuning tuning, Limits limits) {
        this(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, RareFaults.NONE, RegionLinks.NONE);
    }

    /** A cluster without writes and faults, on a fast network. */
    public static Scenario calm(int nodes, long durationNanos) {
        return new Scenario(nodes, durationNanos, 120_000_000_000L, LinkConditions.LAN, Faults.NONE, Clocks.RIGHT, WriteLoad.NONE,
                Tuning.DEFAULT, Limits.NONE);
    }

    /**
     * Checks that the parts fit together, and returns this scenario. Each part has checked its own values already.
     *
     * @throws InvalidArgumentException for a limit on writes if nothing is written, or for pauses that may take longer than
     *         half of the time to settle
     */
    public Scenario checked() {
        if (load.writesPerSecond() == 0) {
            wantsWrites("maxSpreadNanos", limits.maxSpreadNanos() < Long.MAX_VALUE);
            wantsWrites("maxCopies", limits.maxCopies() < Double.POSITIVE_INFINITY);
        }
        if (faults.pauses() > 0) {
            ScenarioDurations.check("maxPauseNanos", faults.maxPauseNanos(), 0, settleNanos / 2);
        }
        return this;
    }

    private static void wantsWrites(String limit, boolean isSet) {
        if (isSet) {
            throw new InvalidArgumentException(limit, " limits writes, but clients write nothing");
        }
    }

    /** The same scenario with another number of nodes and another duration. */
    public Scenario sized(int nodes, long durationNanos) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(LinkConditions links) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(Faults faults) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(Clocks clocks) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(WriteLoad load) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(Tuning tuning) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(Limits limits) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(RareFaults mishaps) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }

    public Scenario with(RegionLinks regions) {
        return new Scenario(nodes, durationNanos, settleNanos, links, faults, clocks, load, tuning, limits, mishaps, regions);
    }
}
