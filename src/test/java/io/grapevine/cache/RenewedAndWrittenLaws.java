package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.base.CacheFullException;
import io.grapevine.crdt.Entry;
import io.grapevine.replication.common.EvictionMode;
import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.testkit.Slow;
import io.grapevine.types.CounterValue;
import io.grapevine.types.TypedValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One node renews a key while another, which is cut off, changes it and keeps the old TTL. When they meet, the key has the change and
 * the new TTL, whichever came first and however long the partition lasted.
 */
@Slow
final class RenewedAndWrittenLaws {

    private static final Duration TTL = Duration.ofSeconds(20);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration LONG_ABSENCE = Duration.ofSeconds(90);
    private static final int MAX_BYTES = 4 << 20;
    private static final TypedValue.Type HASH = TypedValue.Type.HASH;

    private final InMemoryCluster cluster = new InMemoryCluster(1, 3, MAX_BYTES, new CacheSettings(1 << 20, WriteOptions.FOREVER));
    private final ByteKeyCache renewer = cluster.cache(0);
    private final ByteKeyCache away = cluster.cache(2);

    /** What the absent node does to a key of three or 130 elements, and which elements are left. */
    private record Change(String key, Runnable write, BitSet expected) {}

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private void create(byte[] key, TypedValue.Type type, int size, int elementBytes, boolean isTouched) {
        renewer.values().change(key, Elements.empty(type), TTL.toNanos(), (value, write) -> Elements.with(value, write, 0, elementBytes));
        Elements.add(renewer, key, type, 1, size, elementBytes);
        if (isTouched) {
            renewer.touch(key, TTL.toNanos(), Precondition.NONE);
        }
    }

    private void renew(byte[] key) {
        renewer.touch(key, DAY.toNanos(), Precondition.NONE);
    }

    private void inOrder(boolean renewsFirst, Runnable renewal, Runnable write) {
        (renewsFirst ? renewal : write).run();
        cluster.run(Duration.ofMillis(100));
        (renewsFirst ? write : renewal).run();
    }

    private void runUntilExpiryOnAbsentNode(byte[] key) {
        cluster.run(Duration.ofNanos(requireNonNull(away.peek(key, away.readNanos())).ttlNanos()));
    }

    private void heal() {
        cluster.heal();
        cluster.awaitEqual();
        cluster.run(LONG_ABSENCE);
    }

    private void onAllNodes(Consumer<ByteKeyCache> check) {
        IntStream.range(0, cluster.size()).mapToObj(cluster::cache).forEach(check);
    }

    private long retainedBytes(ByteKeyCache cache) {
        return cache.driver().map().expiry().retained().bytes();
    }

    private List<Change> createAllTypes(boolean isTouched) {
        List<Change> changes = new ArrayList<>();
        Elements.allTypes().forEach(type -> {
            for (int size : Elements.isCollection(type) ? new int[] {3, 130} : new int[] {3}) {
                byte[] added = bytes(type + " added " + size);
                create(added, type, size, 0, isTouched);
                changes.add(new Change(new String(added, UTF_8), () -> Elements.add(away, added, type, size, size + 1, 0), Elements.range(0, size + 1)));
                if (Elements.isCollection(type)) {
                    byte[] shrunk = bytes(type + " shrunk " + size);
                    create(shrunk, type, size, 0, isTouched);
                    changes.add(new Change(new String(shrunk, UTF_8), () -> Elements.removeFirst(away, shrunk, type), Elements.range(1, size)));
                }
            }
        });
        cluster.awaitEqual();
        return changes;
    }

    /** The absences end before the member is declared dead, before the deadline, while the value is hidden, and long after. */
    @ParameterizedTest
    @CsvSource({"true, true, 90", "false, true, 90", "true, false, 90", "false, false, 90", "true, false, 1", "false, false, 1", "true, false, 15", "true, true, 25"})
    void theValueHasBothChanges(boolean renewsFirst, boolean isTouched, int absentSeconds) {
        List<Change> changes = createAllTypes(isTouched);
        cluster.isolate(2);
        inOrder(renewsFirst, () -> changes.forEach(change -> renew(bytes(change.key))), () -> changes.forEach(change -> change.write.run()));
        cluster.run(Duration.ofSeconds(absentSeconds));
        heal();

        onAllNodes(cache -> {
            changes.forEach(change -> assertThat(Elements.shown(cache, bytes(change.key))).as(change.key).isEqualTo(change.expected));
            assertThat(retainedBytes(cache)).isZero();
        });
    }

    @Test
    void withoutARenewalTheValueStaysExpired() {
        List<Change> changes = createAllTypes(true);
        cluster.isolate(2);
        changes.forEach(change -> change.write.run());
        cluster.run(LONG_ABSENCE);
        byte[] reused = bytes("HASH added 3");
        Elements.add(renewer, reused, HASH, 7, 8, 0);
        renew(reused);
        heal();

        onAllNodes(cache -> {
            assertThat(cache.size()).isOne();
            assertThat(Elements.shown(cache, reused)).isEqualTo(Elements.range(7, 8));
            assertThat(retainedBytes(cache)).isZero();
        });
    }

    /** @param absentSeconds with one, the first write is still queued for the other nodes when the second is made */
    @ParameterizedTest
    @ValueSource(ints = {1, 90})
    void aNewValueAfterTheExpiryMergesWithTheRenewedOne(int absentSeconds) {
        byte[] key = bytes("key");
        create(key, HASH, 3, 0, true);
        cluster.run(TTL.minusMillis(500));
        cluster.isolate(2);
        renew(key);
        Elements.removeFirst(away, key, HASH);
        cluster.run(Duration.ofSeconds(absentSeconds));
        Elements.add(away, key, HASH, 3, 4, 0);
        heal();
        onAllNodes(cache -> assertThat(Elements.shown(cache, key)).isEqualTo(Elements.range(1, 4)));
    }

    /** The absent node has written the renewed version itself, and begins a new value when it has expired there: at the deadline, or a second later. */
    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#allTypes")
    void aNewValueDoesNotReplaceTheRenewedOneOfTheSameWriter(TypedValue.Type type) {
        List<byte[]> keys = List.of(bytes("at once"), bytes("later"));
        for (byte[] key : keys) {
            Elements.add(away, key, type, 0, 3, 0);
            away.touch(key, TTL.toNanos(), Precondition.NONE);
        }
        cluster.awaitEqual();
        cluster.isolate(2);
        keys.forEach(this::renew);
        runUntilExpiryOnAbsentNode(keys.get(0));
        for (byte[] key : keys) {
            Elements.add(away, key, type, 3, 5, 0);
            cluster.run(Duration.ofSeconds(1));
        }
        heal();
        onAllNodes(cache -> assertThat(keys.stream().map(key -> Elements.shown(cache, key))).containsOnly(Elements.range(0, 5)));
    }

    /** The peer gets the counter of the next window while the last one is still live there, because that one had taken longer to arrive. */
    @Test
    void aRateLimitBeginsEachWindowAtZero() {
        byte[] key = bytes("key");
        Elements.add(away, key, TypedValue.Type.COUNTER, 0, 1, 0);
        away.touch(key, TTL.toNanos(), Precondition.NONE);
        cluster.awaitEqual();
        runUntilExpiryOnAbsentNode(key);
        Elements.add(away, key, TypedValue.Type.COUNTER, 1, 2, 0);
        away.touch(key, TTL.toNanos(), Precondition.NONE);
        away.driver().run((node, now) -> {
            Entry next = requireNonNull(node.map().peek(node.map().key(key), now.nanos()));
            renewer.driver().run((peer, then) -> peer.map().merge(then, next.version(now), List.of()));
        });
        cluster.run(Duration.ofSeconds(5));
        onAllNodes(cache -> assertThat(Elements.shown(cache, key)).isEqualTo(Elements.range(1, 2)));
    }

    @Test
    void aRemovalOrAShorterTtlStillWins() {
        List<String> keys = List.of("removed", "removedLate", "prefix", "prefixThenNew", "shortened", "overwritten");
        keys.forEach(key -> create(bytes(key), HASH, 3, 0, true));
        cluster.awaitEqual();
        cluster.isolate(2);
        inOrder(true, () -> keys.forEach(key -> renew(bytes(key))), () -> keys.forEach(key -> Elements.add(away, bytes(key), HASH, 3, 4, 0)));
        away.remove(bytes("removed"), Precondition.NONE);
        away.touch(bytes("shortened"), TTL.toNanos() / 2, Precondition.NONE);
        cluster.run(LONG_ABSENCE);
        away.remove(bytes("removedLate"), Precondition.NONE);
        away.put(bytes("overwritten"), new byte[1], WriteOptions.ttl(Duration.ofSeconds(1)));
        PrefixRemoval removal = away.scans().removeAll(0, bytes("prefix"));
        while (removal.step()) {
            continue;
        }
        Elements.add(away, bytes("prefixThenNew"), HASH, 7, 8, 0);
        cluster.run(LONG_ABSENCE);
        heal();

        onAllNodes(cache -> {
            assertThat(cache.size()).isOne();
            assertThat(Elements.shown(cache, bytes("prefixThenNew"))).isEqualTo(Elements.range(7, 8));
        });
    }

    /** A value that was created at the same time, and got the default TTL, has not shortened anything. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConcurrentCreationDoesNotShortenTheTtl(boolean isWrittenAfterTheMerge) {
        byte[] key = bytes("key");
        cluster.isolate(2);
        create(key, HASH, 1, 0, false);
        renew(key);
        cluster.run(Duration.ofSeconds(1));
        away.values().change(key, Elements.empty(HASH), TTL.toNanos(), (value, write) -> Elements.with(value, write, 1, 0));
        Elements.add(away, key, HASH, 2, 3, 0);
        cluster.heal();
        cluster.awaitEqual();
        onAllNodes(cache -> assertThat(Elements.shown(cache, key)).isEqualTo(Elements.range(0, 3)));

        Elements.add(away, key, HASH, 3, isWrittenAfterTheMerge ? 4 : 3, 0);
        cluster.run(LONG_ABSENCE);
        // Each value keeps its own TTL, until a write has made one value of both.
        onAllNodes(cache -> assertThat(Elements.shown(cache, key))
                .isEqualTo(Elements.range(0, isWrittenAfterTheMerge ? 4 : 1)));
    }

    // ---- strings

    /** As {@code SET KEEPTTL} and {@code APPEND} write. */
    private void putKeepingTtl(byte[] key, String value) {
        away.put(key, bytes(value), WriteOptions.DEFAULT.keepingTtl());
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 1", "true, 90", "false, 90"})
    void aStringThatKeptItsTtlGetsTheNewOne(boolean renewsFirst, int absentSeconds) {
        List<String> keys = List.of("appended", "counted", "wasCounter");
        keys.forEach(key -> renewer.put(bytes(key), bytes("5"), WriteOptions.ttl(TTL)));
        renewer.values().change(bytes("wasCounter"), CounterValue.ZERO, (counter, write) -> counter.add(write, 1));
        cluster.awaitEqual();
        cluster.isolate(2);
        inOrder(renewsFirst, () -> keys.forEach(key -> renew(bytes(key))), () -> {
            putKeepingTtl(bytes("appended"), "56");
            putKeepingTtl(bytes("appended"), "567");
            away.values().change(bytes("counted"), CounterValue.ZERO, (counter, write) -> counter.add(write, 1));
            putKeepingTtl(bytes("wasCounter"), "6x");
        });
        cluster.run(Duration.ofSeconds(absentSeconds));
        heal();
        onAllNodes(cache -> assertThat(keys.stream().map(key -> cache.peek(bytes(key), cache.readNanos())))
                .doesNotContainNull().extracting(CacheEntry::text).containsExactly("567", "6", "6x"));
    }

    // ---- memory

    /** Renews and changes hashes that fill this percentage of the cache, and lets them expire on the absent node. */
    private List<byte[]> expireHashes(int percent) {
        List<byte[]> keys = IntStream.range(0, percent * 4 / 3).mapToObj(i -> bytes("hash" + i)).toList();
        keys.forEach(key -> create(key, HASH, 3, MAX_BYTES / 400, true));
        cluster.awaitEqual();
        cluster.isolate(2);
        keys.forEach(this::renew);
        keys.forEach(key -> Elements.removeFirst(away, key, HASH));
        keys.forEach(key -> Elements.add(away, key, HASH, 3, 4, MAX_BYTES / 400));
        cluster.run(LONG_ABSENCE);
        return keys;
    }

    private void fillAbsentNode() {
        for (int i = 0; i < 100; i++) {
            away.put(bytes("filler" + i), new byte[MAX_BYTES / 102], WriteOptions.ttl(TTL));
            cluster.run(Duration.ofMillis(1));
        }
    }

    /** The other nodes need room for both versions, until the repair has applied its removals. */
    @Test
    void allValuesAreKeptWhileTheCacheHasRoom() {
        List<byte[]> keys = expireHashes(45);
        heal();
        onAllNodes(cache -> assertThat(keys.stream().map(key -> Elements.shown(cache, key))).containsOnly(Elements.range(1, 4)));
    }

    /** Only the expired value knows which elements were removed, so a node that needs its memory has to evict the key. */
    @Test
    void aFullCacheEvictsThemAndNoRemovedElementReturns() {
        List<byte[]> keys = expireHashes(75);
        fillAbsentNode();
        assertThat(away.bytes() + retainedBytes(away)).isBetween((long) MAX_BYTES, MAX_BYTES * 9L / 8);
        cluster.run(LONG_ABSENCE);
        heal();
        onAllNodes(cache -> assertThat(keys.stream().map(key -> Elements.shown(cache, key))).containsOnly(Elements.range(1, 4), new BitSet()));
    }

    @Test
    void forgettingTheAbsentMembersFreesThem() {
        onAllNodes(cache -> cache.driver().run((node, now) -> node.setMemoryLimit(now, MAX_BYTES, EvictionMode.NONE)));
        expireHashes(75);
        assertThat(retainedBytes(away)).isPositive();
        away.driver().run((node, now) -> List.of("node-0", "node-1").forEach(name -> node.forgetMember(now, name)));
        cluster.run(Duration.ofSeconds(5));
        assertThat(retainedBytes(away)).isZero();
        assertThat(away.driver().map().lapsed().count()).isZero();
        fillAbsentNode();
    }

    @Test
    void aCacheThatEvictsNothingRefusesWritesInstead() {
        onAllNodes(cache -> cache.driver().run((node, now) -> node.setMemoryLimit(now, MAX_BYTES, EvictionMode.NONE)));
        List<byte[]> keys = expireHashes(75);
        assertThatThrownBy(this::fillAbsentNode).isInstanceOf(CacheFullException.class)
                .hasMessageContainingAll("the absent member node-", "grapevine forget");
        cluster.run(LONG_ABSENCE);
        heal();
        onAllNodes(cache -> assertThat(keys.stream().map(key -> Elements.shown(cache, key))).containsOnly(Elements.range(1, 4)));
    }

    @Test
    void valuesThatTheAbsentNodeCannotKnowAreFreed() {
        renewer.put(bytes("expires during the absence"), new byte[1], WriteOptions.ttl(TTL));
        cluster.isolate(2);
        cluster.run(LONG_ABSENCE);
        create(bytes("key"), HASH, 3, 0, true);
        cluster.run(LONG_ABSENCE);
        onAllNodes(cache -> assertThat(retainedBytes(cache)).isZero());
    }

    /** The nodes would otherwise send each other the evicted values for as long as the member is absent. */
    @Test
    void whatOneNodeEvictsTheOthersDropToo() {
        for (int i = 0; i < 100; i++) {
            create(bytes("hash" + i), HASH, 3, MAX_BYTES / 400, true);
        }
        cluster.awaitEqual();
        cluster.isolate(2);
        cluster.run(LONG_ABSENCE);
        renewer.driver().run((node, now) -> node.setMemoryLimit(now, MAX_BYTES / 4, EvictionMode.ALL_KEYS));
        cluster.run(Duration.ofSeconds(30));
        assertThat(cluster.driver(1).map().digest()).isEqualTo(cluster.driver(0).map().digest());
        assertThat(retainedBytes(cluster.cache(1))).isBetween(1L, MAX_BYTES / 3L);
    }
}
