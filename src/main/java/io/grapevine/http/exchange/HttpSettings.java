package io.grapevine.http.exchange;

import io.grapevine.net.tls.ClientDescriptors;
import java.util.List;

/**
 * The settings of the HTTP port.
 *
 * @param host the address to listen on
 * @param port 0 to 65,535; 0 takes any free one, the same for all event loops
 * @param maxAgeNanos how long caches in front of the node may keep an entry without revalidation; at least 0
 * @param idleTimeoutMillis after how long an idle connection is closed; at least 100
 * @param bodyTimeoutMillis how long a request body may stop before it is answered with 408 and its connection closed; at least 100
 * @param drainTimeoutMillis how long requests in flight may take when the port closes; at least 0
 * @param hosts names, besides {@code localhost}, by which browsers may call the node
 * @param origins the origins whose web pages may call the node
 * @param refusesWhenStale whether an error replaces each answer that would be marked as stale
 */
public record HttpSettings(
        String host,
        int port,
        long maxAgeNanos,
        int idleTimeoutMillis,
        int bodyTimeoutMillis,
        int drainTimeoutMillis,
        List<String> hosts,
        List<String> origins,
        boolean refusesWhenStale) {

    /** The longest request line: a key of 1,024 bytes takes 3,072 characters, and a page's query has two of them. */
    public static final int MAX_REQUEST_LINE_BYTES = 8_192;

    public static final int MAX_HEADER_BYTES = 16_384;
    public static final int MAX_HTTP2_STREAMS = 256;

    /** As many as there are file descriptors for, and one for each 16 KiB of the heap. Past it, only health checks and metrics are answered. */
    public static final int MAX_CONNECTIONS = (int) Math.min(ClientDescriptors.ofProcess().maxClientsOfPort(), Runtime.getRuntime().maxMemory() >> 14);

    private static final int IDLE_TIMEOUT_MILLIS = 60_000;
    private static final int BODY_TIMEOUT_MILLIS = 60_000;
    private static final int KEEP_ALIVE_MARGIN_SECONDS = 5;
    private static final int DRAIN_TIMEOUT_MILLIS = 5_000;

    public HttpSettings {
        check(port >= 0 && port <= 65_535, "port", port);
        check(maxAgeNanos >= 0, "maxAgeNanos", maxAgeNanos);
        check(idleTimeoutMillis >= 100, "idleTimeoutMillis", idleTimeoutMillis);
        check(bodyTimeoutMillis >= 100, "bodyTimeoutMillis", bodyTimeoutMillis);
        check(drainTimeoutMillis >= 0, "drainTimeoutMillis", drainTimeoutMillis);
        hosts = List.copyOf(hosts);
        origins = List.copyOf(origins);
    }

    /** Creates settings without host names for browsers. */
    public HttpSettings(
            String host, int port, long maxAgeNanos, int idleTimeoutMillis, int bodyTimeoutMillis, int drainTimeoutMillis) {
        this(host, port, maxAgeNanos, idleTimeoutMillis, bodyTimeoutMillis, drainTimeoutMillis,
                List.of(), List.of(), false);
    }

    /** Creates settings with timeouts of 60 s for idle connections and for bodies, and 5 s to drain. */
    public HttpSettings(String host, int port, long maxAgeNanos) {
        this(host, port, maxAgeNanos, IDLE_TIMEOUT_MILLIS, BODY_TIMEOUT_MILLIS, DRAIN_TIMEOUT_MILLIS);
    }

    public HttpSettings withHosts(List<String> names) {
        return new HttpSettings(host, port, maxAgeNanos, idleTimeoutMillis, bodyTimeoutMillis, drainTimeoutMillis,
                names, origins, refusesWhenStale);
    }

    public HttpSettings withOrigins(List<String> listed) {
        return new HttpSettings(host, port, maxAgeNanos, idleTimeoutMillis, bodyTimeoutMillis, drainTimeoutMillis,
                hosts, listed, refusesWhenStale);
    }

    public HttpSettings withIdleTimeout(int millis) {
        return new HttpSettings(host, port, maxAgeNanos, millis, bodyTimeoutMillis, drainTimeoutMillis,
                hosts, origins, refusesWhenStale);
    }

    public HttpSettings withRefusalWhenStale(boolean refuses) {
        return new HttpSettings(host, port, maxAgeNanos, idleTimeoutMillis, bodyTimeoutMillis, drainTimeoutMillis,
                hosts, origins, refuses);
    }

    /** How long a transfer may stop while other requests lack its memory. They can wait for several such transfers. */
    int stallTimeoutMillis() {
        return bodyTimeoutMillis / 6;
    }

    /** The value of {@code Keep-Alive}. A client that follows it drops an idle connection before the node does. */
    public String keepAliveHint() {
        return "timeout=" + Math.max(1, idleTimeoutMillis / 1_000 - KEEP_ALIVE_MARGIN_SECONDS);
    }

    private static void check(boolean holds, String name, long value) {
        if (!holds) {
            throw new IllegalArgumentException(name + " cannot be " + value);
        }
    }
}
