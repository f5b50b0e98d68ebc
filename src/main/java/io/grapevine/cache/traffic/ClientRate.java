package io.grapevine.cache.traffic;

/**
 * What one client sends to one node, over all its connections.
 *
 * @param tokenName empty if it has no token
 * @param clientName what it has set with {@code CLIENT SETNAME}; empty if it has not
 * @param reads since the node has known the client, as {@code writes}
 * @param readsPerSecond in the last seconds, as the other rates
 * @param othersPerSecond Redis commands that neither read nor write a key, such as PING and SCAN
 */
public record ClientRate(String node, String tokenName, String clientName, String address, long reads, long writes, double readsPerSecond, double writesPerSecond,
        double othersPerSecond) {

    public double requestsPerSecond() {
        return readsPerSecond + writesPerSecond + othersPerSecond;
    }
}
