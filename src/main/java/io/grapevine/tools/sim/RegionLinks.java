package io.grapevine.tools.sim;

import io.grapevine.base.Check;
import java.util.List;

/**
 * The regions in which the hosts are, and the long links between them. The hosts are dealt out in turn, so the seeds are in different regions.
 *
 * @param regions how many there are; 1 if all hosts are near each other
 * @param regionDelayNanos how much longer datagrams and stream frames take from one region to another
 * @param regionLoss share of the datagrams between regions that are lost besides those that are lost everywhere, 0 to 1; stream frames are delayed instead
 * @param regionCuts times per simulated minute that one region is cut off from all others
 * @param regionLabels whether the nodes know their regions, as with {@code gossip.region}
 */
public record RegionLinks(int regions, long regionDelayNanos, double regionLoss, double regionCuts, boolean regionLabels) {

    /** All hosts are near each other. */
    public static final RegionLinks NONE = new RegionLinks(1, 80_000_000L, 0, 0, true);

    private static final int MAX_REGIONS = 100;
    private static final long MAX_DELAY_NANOS = 60_000_000_000L;

    public RegionLinks {
        Check.between("regions", regions, 1, MAX_REGIONS);
        ScenarioDurations.check("regionDelayNanos", regionDelayNanos, 0, MAX_DELAY_NANOS);
        Check.share("regionLoss", regionLoss);
        Check.rate("regionCuts", regionCuts);
    }

    /** The same regions, with links that lose nothing. */
    RegionLinks healed() {
        return new RegionLinks(regions, regionDelayNanos, 0, 0, regionLabels);
    }

    int regionOf(Host host) {
        return host.index % regions;
    }

    boolean areApart(Host one, Host other) {
        return regions > 1 && regionOf(one) != regionOf(other);
    }

    /** What the config of a host has as {@code gossip.labels}. */
    List<String> labelsOf(Host host) {
        return regions > 1 && regionLabels ? List.of("region=r" + regionOf(host)) : List.of();
    }
}
