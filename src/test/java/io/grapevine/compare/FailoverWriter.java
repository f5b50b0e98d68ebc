package io.grapevine.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/** A Jedis client in Sentinel mode, in one zone. It writes new keys at a steady rate, one at a time, and remembers which were acknowledged. */
final class FailoverWriter {

    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int WAIT_MILLIS = 500;

    /** @param longestGapNanos the longest time without an acknowledgement, up to the end of the run */
    record Result(List<String> acknowledgedKeys, long longestGapNanos) {}

    private final ZonedServers servers;
    private final String prefix;
    private final int replicaCount;
    private final long intervalNanos;
    private final CountDownLatch firstWrite = new CountDownLatch(1);
    private volatile boolean isStopped;

    /** @param replicaCount a write counts only if {@code WAIT} confirms so many replicas; 0 for no {@code WAIT} */
    FailoverWriter(ZonedServers servers, String prefix, int replicaCount, int writesPerSecond) {
        this.servers = servers;
        this.prefix = prefix;
        this.replicaCount = replicaCount;
        this.intervalNanos = 1_000_000_000L / writesPerSecond;
    }

    /** Sends {@code SET} and {@code WAIT} together, and returns whether enough replicas have the write. */
    static boolean setAndWait(AbstractPipeline pipeline, String key, String value, int replicaCount, int timeoutMillis) {
        try (pipeline) {
            Response<String> set = pipeline.set(key, value);
            Response<Long> replicas = pipeline.waitReplicas(key, replicaCount, timeoutMillis);
            pipeline.sync();
            return set.get().equals("OK") && replicas.get() >= replicaCount;
        }
    }

    /** Writes until {@link #stop}. To be called in the zone. */
    Result run() {
        DefaultJedisClientConfig timeouts = DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MILLIS).build();
        Set<HostAndPort> sentinels = servers.zones.stream().map(zone -> new HostAndPort(zone.address(), servers.sentinelPort)).collect(Collectors.toSet());
        List<String> acknowledged = new ArrayList<>();
        long longestGapNanos = 0;
        try (RedisSentinelClient client = RedisSentinelClient.builder().masterName(ZonedServers.MASTER_NAME).sentinels(sentinels)
                .clientConfig(timeouts).sentinelClientConfig(timeouts).build()) {
            long lastNanos = System.nanoTime();
            for (int number = 0; !isStopped; number++) {
                long beganNanos = System.nanoTime();
                boolean isAcknowledged = write(client, prefix + number);
                long nanos = System.nanoTime();
                longestGapNanos = acknowledged.isEmpty() ? 0 : Math.max(longestGapNanos, nanos - lastNanos);
                if (isAcknowledged) {
                    acknowledged.add(prefix + number);
                    lastNanos = nanos;
                    firstWrite.countDown();
                }
                LockSupport.parkNanos(beganNanos + intervalNanos - nanos);
            }
        } finally {
            firstWrite.countDown();
        }
        return new Result(acknowledged, longestGapNanos);
    }

    private boolean write(RedisSentinelClient client, String key) {
        try {
            return replicaCount == 0 ? client.set(key, HttpLoad.VALUE).equals("OK") : setAndWait(client.pipelined(), key, HttpLoad.VALUE, replicaCount, WAIT_MILLIS);
        } catch (JedisException e) {
            return false;
        }
    }

    /** Also returns if the writer has failed. */
    void awaitFirstWrite() throws InterruptedException {
        firstWrite.await();
    }

    void stop() {
        isStopped = true;
    }
}
