package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a process runs at a silent seed on this node's machine.
 *
 * <p>Silence does not tell: a node that is paused or gets no CPU time sends nothing, and may hold all entries. But its operating system still accepts TCP
 * connections for it, and refuses them at once if nothing listens. So a seed is vacant only if the last connection to it was refused.
 */
final class SeedProbes {

    /** The time between two probes of a seed. A connection that takes longer to fail may have timed out, and does not count as refused. */
    private static final long INTERVAL_NANOS = 1_000_000_000L;
    /** Further seeds wait for their turn, because a connection beyond the host's limit would fail as if it were refused. */
    private static final int MAX_OPEN = 8;

    private static final class Probe {
        long startedNanos;
        boolean isOpen;
        boolean wasRefused;

        Probe(long startedNanos) {
            this.startedNanos = startedNanos;
        }
    }

    private final NodeStreams streams;
    private final Map<Address, Probe> bySeed = new LinkedHashMap<>();
    private final Map<Long, Probe> byStream = new LinkedHashMap<>();

    SeedProbes(NodeStreams streams) {
        this.streams = streams;
    }

    /**
     * Starts the probes that are due, and forgets the results of all other seeds.
     *
     * @return those of the given seeds that are not known to be vacant
     */
    List<Address> probe(Now now, List<Address> silentSeeds) {
        bySeed.keySet().retainAll(silentSeeds);
        List<Address> occupied = new ArrayList<>();
        for (Address seed : silentSeeds) {
            Probe probe = bySeed.computeIfAbsent(seed, _ -> new Probe(now.nanos() - INTERVAL_NANOS));
            if (!probe.isOpen && now.nanos() - probe.startedNanos >= INTERVAL_NANOS && byStream.size() < MAX_OPEN) {
                probe.isOpen = true;
                probe.startedNanos = now.nanos();
                byStream.put(streams.open(seed), probe);
            }
            if (!probe.wasRefused) {
                occupied.add(seed);
            }
        }
        return occupied;
    }

    /** Returns false if the stream is no probe. */
    boolean onWritable(long stream) {
        Probe probe = end(stream);
        if (probe != null) {
            probe.wasRefused = false;
            streams.close(stream);
        }
        return probe != null;
    }

    /** Returns false if the stream is no probe. */
    boolean onClosed(Now now, long stream) {
        Probe probe = end(stream);
        if (probe != null && now.nanos() - probe.startedNanos < INTERVAL_NANOS) {
            probe.wasRefused = true;
        }
        return probe != null;
    }

    private @Nullable Probe end(long stream) {
        Probe probe = byStream.remove(stream);
        if (probe != null) {
            probe.isOpen = false;
        }
        return probe;
    }
}
