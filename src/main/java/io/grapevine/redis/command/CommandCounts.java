package io.grapevine.redis.command;

import io.grapevine.cache.traffic.CommandTotals;
import io.grapevine.cache.traffic.LatencyHistogram;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How often a command ran on one event loop, and how long it took. Only that event loop changes this. Other threads read it, and may see older numbers. */
public final class CommandCounts {

    /** The frequent commands whose time does not grow with the number of keys or elements in the node, or only with its logarithm. */
    private static final Set<String> CONSTANT_TIME = Set.of("get", "set", "setex", "psetex", "setnx", "getex", "mget", "mset", "strlen", "incr", "incrby", "decr",
            "decrby", "exists", "type", "ttl", "pttl", "expire", "pexpire", "hget", "hmget", "hset", "hmset", "hsetnx", "hincrby", "hexists", "hdel", "hlen", "lpush",
            "rpush", "llen", "sadd", "srem", "sismember", "scard", "zadd", "zincrby", "zscore", "zrem", "zcard", "getbit", "xlen", "ping", "echo");

    private final boolean isConstantTime;
    private long calls;
    private long rejected;
    private long failed;
    /** Null until the command was timed. Most commands are never used. */
    private volatile @Nullable LatencyHistogram latency;

    CommandCounts(String name) {
        this.isConstantTime = CONSTANT_TIME.contains(name);
    }

    /** Whether the command cannot be slow by itself, as long as it has few arguments. */
    boolean isConstantTime() {
        return isConstantTime;
    }

    /** The command begins. */
    void onCall() {
        calls++;
    }

    /** @param weight for how many calls this duration stands */
    public void onTimed(long nanos, int weight) {
        LatencyHistogram histogram = latency;
        if (histogram == null) {
            histogram = new LatencyHistogram();
            latency = histogram;
        }
        histogram.record(nanos, weight);
    }

    /** The command was answered with an error before it began. */
    void onRejected() {
        rejected++;
    }

    /** The command was answered with an error of its own. */
    void onFailed() {
        failed++;
    }

    public long calls() {
        return calls;
    }

    /** The histogram is not a copy. */
    CommandTotals totals() {
        LatencyHistogram histogram = latency;
        return new CommandTotals(calls, rejected, failed, histogram == null ? CommandTotals.NONE.latency() : histogram);
    }
}
