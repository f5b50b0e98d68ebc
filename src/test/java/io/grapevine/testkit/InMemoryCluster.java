package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.driver.NodeDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The nodes of an {@link InMemoryNetwork} with their caches, for tests of the code that clients call. */
public final class InMemoryCluster {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final InMemoryNetwork network;
    private final CacheSettings settings;
    private final List<ByteKeyCache> caches = new ArrayList<>();

    /** Starts the nodes, and runs until all are ready. */
    public InMemoryCluster(long seed, int size, long maxBytes, CacheSettings settings) {
        this.network = new InMemoryNetwork(seed, size, maxBytes);
        this.settings = settings;
        for (int i = 0; i < size; i++) {
            caches.add(new ByteKeyCache(driver(i), settings));
        }
        awaitEqual();
    }

    /** Kills a node, and starts an empty one in its place. */
    public void restart(int index) {
        network.restart(index);
        caches.set(index, new ByteKeyCache(driver(index), settings));
    }

    public int size() {
        return caches.size();
    }

    public ByteKeyCache cache(int index) {
        return caches.get(index);
    }

    public NodeDriver driver(int index) {
        return network.driver(index);
    }

    public long wallMillis() {
        return network.wallMillis();
    }

    /** Sets a check that runs after each delivery and each wake-up. */
    public void afterEachEvent(Runnable check) {
        network.afterEachEvent(check);
    }

    /** How many bytes all frames had that have arrived so far. */
    public long streamedBytes() {
        return network.streamedBytes();
    }

    /** As {@link #streamedBytes}, with all datagrams that were sent. */
    public long sentBytes() {
        return network.streamedBytes() + network.datagramBytes();
    }

    /** Sets all wall clocks forward. */
    public void skip(Duration time) {
        network.skip(time.toMillis());
    }

    /** Whether no datagram or frame is on its way. */
    public boolean isQuiet() {
        return network.isQuiet();
    }

    /** Cuts a node off from all others. */
    public void isolate(int index) {
        network.isolate(index);
    }

    public void heal() {
        network.connectOnly(IntStream.range(0, size()).toArray());
    }

    public void run(Duration time) {
        network.runUntil(network.nanos() + time.toNanos(), () -> false);
    }

    /** Runs until all nodes are ready and hold the same entries. Fails if one of them has met an error of its own. */
    public void awaitEqual() {
        long endNanos = network.nanos() + PATIENCE.toNanos();
        assertThat(network.runUntil(endNanos, this::isEqual)).as("the nodes become equal").isTrue();
        network.assertNoFailures();
    }

    private boolean isEqual() {
        long digest = driver(0).map().digest();
        return caches.stream().allMatch(cache -> cache.driver().map().digest() == digest) && network.isReady();
    }
}
