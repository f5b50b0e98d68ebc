package io.grapevine.app.meters;

import io.grapevine.cache.admin.Contention;
import io.grapevine.net.tls.BufferBudget;
import io.grapevine.ops.metrics.NodeMetrics;
import io.grapevine.redis.command.RedisCounters;
import io.grapevine.redis.contention.ContentionLog;

/** Registers the metrics of the Redis port, which are 0 if the config has none, and of the buffers that it shares with HTTP. */
public final class RedisMetrics {

    private RedisMetrics() {}

    public static void bind(NodeMetrics metrics, RedisCounters redis, ContentionLog contention) {
        metrics.gauge("grapevine.redis.connections", "Clients connected to the Redis port.", redis, RedisCounters::connections);
        metrics.counter("grapevine.redis.accepted",
                "Connections accepted on the Redis port. If this keeps growing, a program connects for each command, and needs a pool.",
                redis, RedisCounters::accepted);
        metrics.counter("grapevine.redis.refused", "Connections refused because the Redis port had reached maxclients.", redis, RedisCounters::refused);
        metrics.counter("grapevine.redis.slow.subscribers",
                "Clients disconnected because they could not keep up with messages, keyspace events or invalidations. The log event slow-subscriber names them.",
                redis, RedisCounters::slowSubscribers);
        metrics.counter("grapevine.redis.commands", "Redis commands received on the Redis port and over HTTP.", redis, RedisCounters::commands);
        metrics.counter("grapevine.redis.errors",
                "Redis commands that returned an error, except for NOSCRIPT and feature probes. The log event command-refused names unsupported commands.",
                redis, RedisCounters::errors);
        for (Contention.Kind kind : Contention.Kind.values()) {
            metrics.counter("grapevine.redis.contention",
                    "How often two nodes ran order-dependent commands on the same merged key, by kind."
                    + " If this grows, the log names the prefix that should be strong.", "kind", kind.word(), contention, log -> log.count(kind));
        }
        metrics.gauge("grapevine.client.buffers.bytes", "Memory for half-read requests and unsent replies, on all ports of this process.",
                BufferBudget.ofProcess(), BufferBudget::usedBytes);
        metrics.gauge("grapevine.client.buffers.waiting",
                "Requests that are waiting for client buffer memory. If this stays above 0, clients are stalling, or the node needs more memory.",
                BufferBudget.ofProcess(), BufferBudget::waitingCount);
    }
}
