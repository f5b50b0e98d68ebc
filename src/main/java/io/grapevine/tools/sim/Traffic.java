package io.grapevine.tools.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the traffic while clients write, and while the cluster is idle.
 *
 * <p>The number of copies is what all nodes sent from the first write until all were equal, by datagram and by stream,
 * divided by the bytes of keys and values put and by the nodes that lacked them. Probes, leases, acknowledgements and
 * headers are included.
 */
final class Traffic {

    private static final double NANOS_PER_SECOND = 1e9;

    private final SimulatedHosts cluster;
    private final Limits limits;
    private long wroteFromBytes;
    private long farFromBytes;
    private long farFromDatagrams;
    private double copies;
    private double farBytesPerWrite;
    private double farDatagramsPerWrite;
    private final Map<ProcessRun, Long> idleFromBytes = new LinkedHashMap<>();
    private long idleFromNanos;
    private Quantiles idle = Quantiles.of(List.of());

    Traffic(SimulatedHosts cluster, Limits limits) {
        this.cluster = cluster;
        this.limits = limits;
    }

    /** Called before the first write. */
    void beginWrites() {
        wroteFromBytes = cluster.sentBytes();
        farFromBytes = cluster.network.farBytes;
        farFromDatagrams = cluster.network.farDatagrams;
    }

    /** Called when all replicas are equal again. */
    void endWrites(long payloadBytes, long writes) {
        if (writes > 0) {
            farBytesPerWrite = (cluster.network.farBytes - farFromBytes) / (double) writes;
            farDatagramsPerWrite = (cluster.network.farDatagrams - farFromDatagrams) / (double) writes;
        }
        if (payloadBytes == 0) {
            return;
        }
        copies = (cluster.sentBytes() - wroteFromBytes) / (double) payloadBytes / (cluster.scenario.nodes() - 1);
        if (copies > limits.maxCopies()) {
            throw cluster.violated("a payload crosses the wire about once", String.format(Locale.ROOT,
                    "%.2f copies of every payload were sent; %.2f are allowed", copies, limits.maxCopies()));
        }
    }

    /** Called when the cluster has become idle. */
    void beginIdle() {
        idleFromNanos = cluster.nanos();
        idleFromBytes.clear();
        cluster.running().forEach(run -> idleFromBytes.put(run, run.sentBytes));
    }

    void endIdle() {
        double seconds = (cluster.nanos() - idleFromNanos) / NANOS_PER_SECOND;
        List<Long> rates = new ArrayList<>();
        for (ProcessRun run : cluster.running()) {
            Long before = idleFromBytes.get(run);
            if (before != null) {
                double rate = (run.sentBytes - before) / seconds;
                rates.add(Math.round(rate));
                if (rate > limits.maxIdleBytesPerSecond()) {
                    throw cluster.violated("an idle node is quiet", String.format(Locale.ROOT,
                            "%s sent %.0f bytes per second; %.0f are allowed", run, rate, limits.maxIdleBytesPerSecond()));
                }
            }
        }
        idle = Quantiles.of(rates);
    }

    /** How often each key and value was sent for each node that lacked it; 0 if nothing was put. */
    double copies() {
        return copies;
    }

    /** How many bytes went from one region to another for each write. */
    double farBytesPerWrite() {
        return farBytesPerWrite;
    }

    double farDatagramsPerWrite() {
        return farDatagramsPerWrite;
    }

    /** Bytes of UDP payload that each node sent per second. */
    Quantiles idle() {
        return idle;
    }
}
