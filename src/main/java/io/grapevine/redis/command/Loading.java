package io.grapevine.redis.command;

import io.grapevine.cache.admin.Cluster;

/**
 * Whether the node has just started and lacks entries that its cluster holds. Clients then have to ask again later,
 * instead of taking a key for missing. For what the {@link CommandAdmission} does not see: strong keys, queued commands
 * and libraries. Thread-safe.
 */
public final class Loading {
    public static final String ERROR = "LOADING the node is fetching the entries of its cluster; retry soon";

    private final Cluster cluster;

    public Loading(Cluster cluster) {
        this.cluster = cluster;
    }

    public boolean isOn() {
        return cluster.status().isLoading();
    }
}
