package io.grapevine.redis.command;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.net.tls.ClientDescriptors;
import io.grapevine.net.tls.Parallelism;
import io.grapevine.redis.lua.ScriptLimits;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the Redis port.
 *
 * @param host the address to listen on
 * @param port 0 to 65,535; 0 takes any free one
 * @param maxConnections how many clients may be connected, at least 1
 * @param timeoutMillis how long a client may send no more of a command that it has begun, or take no more of a reply; at least 100
 * @param drainTimeoutMillis how long clients that go on sending commands are answered when the port closes; at least 0
 * @param keyspaceEvents which changes of keys subscribers hear of until a client changes it, in the letters of {@code notify-keyspace-events}
 * @param eventLoops how many event loops of Vert.x serve the clients, at least 1
 * @param databases how many databases clients can select, 1 to {@link ByteKeyCache#MAX_DATABASES}
 * @param cluster whether clients see a cluster of one shard
 * @param advertisedHost where clients of the cluster reach the node; null for the address by which they have found it
 * @param advertisedPort the port there; 0 for the one by which they have found it
 * @param scriptMillis how long a script may run, at least 1
 * @param refusesWhenStale whether clients of the port get errors instead of answers that may be stale
 */
public record RedisSettings(String host, int port, int maxConnections, int timeoutMillis, int drainTimeoutMillis, String keyspaceEvents,
        int eventLoops, int databases, boolean cluster, @Nullable String advertisedHost, int advertisedPort, int scriptMillis,
        boolean refusesWhenStale) {

    /** As in Redis. */
    public static final int DATABASES = 16;

    public static final int MAX_CONNECTIONS = ClientDescriptors.USUAL_CLIENTS;
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int DRAIN_TIMEOUT_MILLIS = 5_000;

    public RedisSettings {
        check(port >= 0 && port <= 65_535, "port", port);
        check(maxConnections >= 1, "maxConnections", maxConnections);
        check(timeoutMillis >= 100, "timeoutMillis", timeoutMillis);
        check(drainTimeoutMillis >= 0, "drainTimeoutMillis", drainTimeoutMillis);
        check(eventLoops >= 1, "eventLoops", eventLoops);
        check(databases >= 1 && databases <= ByteKeyCache.MAX_DATABASES, "databases", databases);
        check(scriptMillis >= 1, "scriptMillis", scriptMillis);
        String parsed = KeyEventClasses.parse(keyspaceEvents);
        if (parsed == null) {
            throw new IllegalArgumentException("keyspaceEvents cannot be " + keyspaceEvents);
        }
        keyspaceEvents = parsed;
    }

    /** Without events. */
    public RedisSettings(String host, int port, int maxConnections, int timeoutMillis, int drainTimeoutMillis) {
        this(host, port, maxConnections, timeoutMillis, drainTimeoutMillis, "", defaultEventLoops(), DATABASES, false, null, 0,
                ScriptLimits.DEFAULT_MILLIS, false);
    }

    /** The same settings with other events. */
    public RedisSettings withKeyspaceEvents(String letters) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, letters, eventLoops, databases, cluster, advertisedHost, advertisedPort,
                scriptMillis, refusesWhenStale);
    }

    /** The same settings with another number of event loops. */
    public RedisSettings withEventLoops(int loops) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents, loops, databases, cluster, advertisedHost, advertisedPort,
                scriptMillis, refusesWhenStale);
    }

    /** The same settings with another number of databases. */
    public RedisSettings withDatabases(int count) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents, eventLoops, count, cluster, advertisedHost, advertisedPort,
                scriptMillis, refusesWhenStale);
    }

    /** The same settings as a cluster of one shard, or not. */
    public RedisSettings withCluster(boolean is) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents, eventLoops, databases, is, advertisedHost, advertisedPort,
                scriptMillis, refusesWhenStale);
    }

    /** The same settings with another address for clients of the cluster. */
    public RedisSettings withAdvertised(String name, int portOrZero) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents, eventLoops, databases, cluster, name, portOrZero, scriptMillis,
                refusesWhenStale);
    }

    /** The same settings with another time limit for scripts. */
    public RedisSettings withScriptMillis(int millis) {
        return new RedisSettings(
                host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents, eventLoops, databases, cluster, advertisedHost, advertisedPort, millis,
                refusesWhenStale);
    }

    /** The same settings with another value of {@code redis.whenStale}. */
    public RedisSettings withRefusalWhenStale(boolean refuses) {
        return new RedisSettings(host, port, maxConnections, timeoutMillis, drainTimeoutMillis, keyspaceEvents,
                eventLoops, databases, cluster, advertisedHost, advertisedPort, scriptMillis, refuses);
    }

    /**
     * One event loop for every two processors. Event loops that write the same entries wait for each other's memory. On two processors, a single command
     * takes 3 to 12 % more processor time with two loops than with one, and pipelined ones 7 to 17 %. A node mostly runs beside the programs that use
     * it, and they need the other processor. One loop answers as many commands a second as {@code redis-server}. If the clients are on other machines,
     * set {@code redis.eventLoops} to the number of processors.
     */
    private static int defaultEventLoops() {
        return Math.max(1, Parallelism.processors() / 2);
    }

    /** 10,000 connections, as in Redis, or as many as there are file descriptors for, and the timeouts of the HTTP port. */
    public RedisSettings(String host, int port) {
        this(host, port, Math.min(MAX_CONNECTIONS, ClientDescriptors.ofProcess().maxClientsOfPort()), TIMEOUT_MILLIS, DRAIN_TIMEOUT_MILLIS);
    }

    private static void check(boolean holds, String name, long value) {
        if (!holds) {
            throw new IllegalArgumentException(name + " cannot be " + value);
        }
    }
}
