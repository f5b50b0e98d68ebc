package io.grapevine.app.meters;

import io.grapevine.access.ClientCounts;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.PrefixScan;
import io.grapevine.cache.traffic.KeyName;
import io.grapevine.cache.traffic.KeyRate;
import io.grapevine.cache.traffic.PrefixUsage;
import io.grapevine.http.exchange.RequestQuota;
import io.grapevine.net.tls.BufferBudget;
import io.grapevine.ops.metrics.NodeMetrics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Registers the metrics of hot keys, clients, their buffers and prefixes. No label names a key or a client: their number has no bound, and the right to read metrics
 * is not the right to list keys. So these metrics say that something stands out, and the console or the command line says what.
 */
public final class TrafficMetrics {

    /** Enough to tell a share within one or two percent. */
    private static final int SAMPLE_SIZE = 2_048;
    private static final long USAGE_MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ByteKeyCache cache;
    private @Nullable PrefixUsage usage;
    private long usageNanos;

    private TrafficMetrics(ByteKeyCache cache) {
        this.cache = cache;
    }

    public static void bind(NodeMetrics metrics, ClientCounts clients, ByteKeyCache cache) {
        String hottest = "Requests per second to this node's most read or most written key, over the last minute. 'grapevine hotkeys' names the key.";
        metrics.gauge("grapevine.hottest.key.rate", hottest, cache, same -> hottest(same, KeyRate::reads),
                "operation", "read");
        metrics.gauge("grapevine.hottest.key.rate", hottest, cache, same -> hottest(same, KeyRate::writes),
                "operation", "write");
        metrics.gauge("grapevine.busiest.client.rate", "Requests per second of this node's busiest client. 'grapevine clients' names the client.", clients,
                same -> same.fastest(1).stream().mapToDouble(client -> client.rates().total()).sum());
        metrics.gauge("grapevine.client.buffers.bytes",
                "Memory for open requests and unsent replies, on all ports of this process.",
                BufferBudget.ofProcess(), budget -> budget.usedBytes() + RequestQuota.usedBytes());
        metrics.gauge("grapevine.client.buffers.waiting",
                "Requests that are waiting for client buffer memory. If this stays above 0, clients are stalling, or the node needs more memory.",
                BufferBudget.ofProcess(), BufferBudget::waitingCount);
        // A gauge holds its source weakly, and its function strongly.
        TrafficMetrics prefixes = new TrafficMetrics(cache);
        metrics.gauge("grapevine.largest.prefix.bytes", "Estimated size of the entries of the largest key prefix. 'grapevine usage' names the prefix.", cache,
                same -> prefixes.usage().children().stream().mapToLong(PrefixUsage::bytes).max().orElse(0));
        metrics.gauge("grapevine.entries.without.ttl.bytes", "Estimated size of the entries that never expire. If it keeps growing, 'grapevine usage' shows their prefixes.",
                cache, same -> prefixes.usage().bytesWithoutTtl());
    }

    private static double hottest(ByteKeyCache cache, ToDoubleFunction<KeyRate> rate) {
        return cache.sampling().traffic().hotKeys(System.nanoTime(), KeyName.EVERYTHING).stream().mapToDouble(rate).max().orElse(0);
    }

    private synchronized PrefixUsage usage() {
        PrefixUsage known = usage;
        if (known == null || System.nanoTime() - usageNanos > USAGE_MAX_AGE_NANOS) {
            PrefixScan scan = new PrefixScan(cache, KeyName.EVERYTHING, SAMPLE_SIZE);
            while (scan.step()) {
                // Each step releases the node's lock.
            }
            known = scan.usage(List.of(), 1);
            usage = known;
            usageNanos = System.nanoTime();
        }
        return known;
    }
}
