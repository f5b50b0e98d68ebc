package io.grapevine.cache;

import static io.grapevine.types.TypedValue.Type.HASH;
import static io.grapevine.types.TypedValue.Type.LIST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.base.Origin;
import io.grapevine.crdt.HybridClock;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.replication.common.EvictionMode;
import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.types.HashValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A key has several values, one after the other, while one node is cut off. A TTL belongs to the value that it was set
 * for. {@code MergedOperatorLaws} searches such histories at random.
 */
final class SuccessiveValuesScenario {

    private static final byte[] KEY = "cart".getBytes(UTF_8);
    private static final long HOUR = 3_600;

    private final InMemoryCluster cluster =
            new InMemoryCluster(1, 3, 1 << 20, new CacheSettings(1 << 20, WriteOptions.FOREVER));
    private final ByteKeyCache first = cluster.cache(0);
    private final ByteKeyCache second = cluster.cache(1);
    private final ByteKeyCache away = cluster.cache(2);

    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "HASH", "SET", "LIST"})
    void aValueThatWasRemovedOrHasExpiredDoesNotGetTheTtlOfTheNextOne(TypedValue.Type type) {
        shareAndCut(type, HOUR);
        first.remove(KEY, Precondition.NONE);
        add(first, type, 1, 1);
        run(4);
        add(second, type, 2, HOUR);
        run(20);
        heal();
        assertShown(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "HASH", "SET", "LIST"})
    void aValueWhoseTtlWasShortenedDoesNotGetTheTtlOfTheNextOne(TypedValue.Type type) {
        shareAndCut(type, HOUR);
        touch(first, 1);
        run(4);
        add(second, type, 2, HOUR);
        run(20);
        heal();
        assertShown(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "HASH", "SET", "LIST"})
    void theRenewalOfARemovedValueDoesNotReviveTheNextOne(TypedValue.Type type) {
        shareAndCut(type, HOUR);
        first.remove(KEY, Precondition.NONE);
        add(first, type, 1, 1);
        run(4);
        touch(away, HOUR);
        heal();
        assertShown();
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "HASH", "SET", "LIST"})
    void theRenewalOfARemovedValueDoesNotShortenTheNextOne(TypedValue.Type type) {
        shareAndCut(type, 10);
        first.remove(KEY, Precondition.NONE);
        Elements.add(first, KEY, type, 1, 2, 0);
        run(1);
        touch(away, 15);
        heal();
        run(30);
        assertShown(1);
    }

    @Test
    void aShorterTtlEndsAnEarlierWriteThatArrivesAfterTheExpiry() {
        shareAndCut(HASH, HOUR);
        Elements.add(away, KEY, HASH, 1, 2, 0);
        run(1);
        touch(first, 1);
        run(30);
        heal();
        assertShown();
    }

    @Test
    void aCacheThatIsFullOfExpiredFieldsNamesTheAbsentMember() {
        first.driver().run((node, now) -> node.setMemoryLimit(now, 1 << 20, EvictionMode.NONE));
        Elements.add(first, KEY, HASH, 0, 1, 600_000);
        cluster.awaitEqual();
        cluster.isolate(2);
        first.values().change(KEY, HashValue.EMPTY,
                (hash, write) -> hash.expire(write, Elements.name(0), write.wallMillis() + 1_000));
        run(30);
        first.put(new byte[] {'a'}, new byte[600_000], WriteOptions.DEFAULT);
        assertThatThrownBy(() -> first.put(new byte[] {'b'}, new byte[1], WriteOptions.DEFAULT))
                .hasMessageContainingAll("Expired hash fields", "the absent member node-2", "grapevine forget node-2");
    }

    @Test
    void anAdditionToARemovedValueAndTheNextValueKeepTheirOwnTtls() {
        shareAndCut(HASH, HOUR);
        first.remove(KEY, Precondition.NONE);
        add(first, HASH, 1, 30);
        run(1);
        add(away, HASH, 2, HOUR);
        heal();
        assertShown(1, 2);
        run(200);
        assertShown(2);
    }

    @Test
    void removingTheLastElementOfTheNextValueSparesARenewedOne() {
        shareAndCut(LIST, 5);
        touch(first, HOUR);
        run(10);
        Elements.add(away, KEY, LIST, 1, 2, 0);
        Elements.removeFirst(away, KEY, LIST);
        heal();
        assertShown(0);
    }

    @Test
    void aHashDoesNotGetTheKeyDeadlineOfAnotherOne() {
        cluster.isolate(2);
        add(away, HASH, 0, 40);
        away.values().change(KEY, HashValue.EMPTY,
                (hash, write) -> hash.expire(write, Elements.name(0), write.wallMillis() + 30_000));
        run(1);
        Elements.add(first, KEY, HASH, 1, 2, 0);
        heal();
        Elements.add(first, KEY, HASH, 2, 3, 0);
        run(200);
        assertShown(1, 2);
    }

    @Test
    void writesAtChangingNodesDoNotProlongATtl() {
        add(first, HASH, 0, 60);
        long deadlineNanos = requireNonNull(first.peek(KEY, first.nanos())).expiresAtNanos();
        for (int element = 1; element < 100; element++) {
            cluster.run(Duration.ofMillis(20));
            Elements.add(cluster.cache(element % 3), KEY, HASH, element, element + 1, 0);
        }
        run(1);
        assertThat(requireNonNull(first.peek(KEY, first.nanos())).expiresAtNanos()).isEqualTo(deadlineNanos);
    }

    /** A mirror that listed such a key would keep it, because the feed has reported its removal already. */
    @ParameterizedTest
    @EnumSource(names = {"HASH", "SET", "SORTED_SET", "LIST"})
    void aKeyIsNotListedWhileItsTombstoneStandsBesideTheRemovedVersion(TypedValue.Type type) {
        add(first, type, 0, HOUR);
        cluster.awaitEqual();
        cluster.isolate(2);
        second.remove(KEY, Precondition.NONE);
        VersionedEntry tombstone = second.driver()
                .call((node, now) -> node.staging().siblings(now, second.key(KEY)).get(0).version(now));
        assertThat(listed(away)).hasSize(1);

        // A repair brings live versions before dead dots.
        away.driver().run((node, now) -> node.map().merge(now, tombstone, List.of()));

        assertThat(away.peek(KEY, away.nanos())).isNull();
        assertThat(listed(away)).isEmpty();
    }

    private static List<KeyPage.Row> listed(ByteKeyCache cache) {
        PageScan scan = cache.scans().list(new KeyQuery(KEY, new byte[0], 10));
        while (scan.step()) {
            // Each step reads some keys.
        }
        return scan.page().entries();
    }

    @Test
    void theChangeFeedReportsWhatIsLeftOfAValue() {
        shareAndCut(HASH, HOUR);
        ChangeLog log = away.changes().follow(() -> {});
        first.remove(KEY, Precondition.NONE);
        Elements.add(away, KEY, HASH, 1, 2, 0);
        heal();
        List<Change> changes = new ArrayList<>();
        for (long number = 1; number < log.end(); number++) {
            changes.add(requireNonNull(log.get(number)));
        }
        assertThat(changes).extracting(Change::kind).doesNotContain(Change.Kind.REMOVED);
        assertThat(changes.get(changes.size() - 1).value())
                .isEqualTo(requireNonNull(away.peek(KEY, away.nanos())).value());
        assertShown(1);
    }

    /** A client can send such a value with a restore. */
    @ParameterizedTest
    @EnumSource(names = {"COUNTER", "HASH", "SET", "SORTED_SET", "LIST", "DOCUMENT"})
    void aValueFromFarInTheFutureDoesNotMoveTheClock(TypedValue.Type type) {
        Write future = new Write(new Origin(1, 1), 1L << 61, false);
        first.values().replace(KEY, Elements.with(Elements.empty(type), future, 0, 0), WriteOptions.FOREVER);
        cluster.awaitEqual();
        Elements.add(second, KEY, type, 1, 2, 0);
        cluster.awaitEqual();
        assertShown(0, 1);
        assertThat(HybridClock.millis(first.driver().map().hlc().last())).isLessThan(cluster.wallMillis() + 1_000);
    }

    /** All nodes get a value with the element 0, and then one of them is cut off. */
    private void shareAndCut(TypedValue.Type type, long ttlSeconds) {
        add(first, type, 0, ttlSeconds);
        cluster.awaitEqual();
        cluster.isolate(2);
        run(1);
    }

    private static void add(ByteKeyCache cache, TypedValue.Type type, int element, long ttlSeconds) {
        Elements.add(cache, KEY, type, element, element + 1, 0);
        touch(cache, ttlSeconds);
    }

    private static void touch(ByteKeyCache cache, long ttlSeconds) {
        cache.touch(KEY, Duration.ofSeconds(ttlSeconds).toNanos(), Precondition.NONE);
    }

    private void run(long seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }

    private void heal() {
        cluster.heal();
        cluster.awaitEqual();
        run(3);
    }

    private void assertShown(Integer... elements) {
        for (int node = 0; node < cluster.size(); node++) {
            assertThat(Elements.shown(cluster.cache(node), KEY).stream()).as("node %d", node).containsExactly(elements);
        }
    }
}
