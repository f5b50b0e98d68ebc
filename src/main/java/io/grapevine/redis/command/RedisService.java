package io.grapevine.redis.command;

import io.grapevine.access.AccessControl;
import io.grapevine.access.ClientCounts;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.link.ClientAddresses;
import io.grapevine.source.Sources;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that its Redis port uses, shared by all event loops. Thread-safe.
 *
 * @param version the version of Grapevine
 * @param access who may do what, and how often; null if everybody may do everything
 * @param clients counts what each client does
 * @param addresses where clients find the other nodes; null if clients are never sent to another node
 * @param sources the keys whose values other servers have; null if there are none
 */
public record RedisService(ByteKeyCache cache, Cluster cluster, String version, @Nullable AccessControl access, ClientCounts clients,
        @Nullable ClientAddresses addresses, @Nullable Sources sources) {

    /** Without keys whose values other servers have. */
    public RedisService(ByteKeyCache cache, Cluster cluster, String version, @Nullable AccessControl access, ClientCounts clients, @Nullable ClientAddresses addresses) {
        this(cache, cluster, version, access, clients, addresses, null);
    }

    /** Without the addresses of other nodes. */
    public RedisService(ByteKeyCache cache, Cluster cluster, String version, @Nullable AccessControl access, ClientCounts clients) {
        this(cache, cluster, version, access, clients, null);
    }

    /** With counts of its own. */
    public RedisService(ByteKeyCache cache, Cluster cluster, String version, @Nullable AccessControl access) {
        this(cache, cluster, version, access, new ClientCounts());
    }
}
