package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SiblingsTest {

    private static final KeyedHash HASH = KeyedHash.derive(new ClusterKey("test"), "map");
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long FOREVER = VersionedEntry.FOREVER;

    private final SplittableRandom random = new SplittableRandom(1);
    private final OrMap one = map();
    private final OrMap other = map();
    private final Key key = key("k");
    private long seconds = 1;

    private OrMap map() {
        OrMap map = new OrMap(Origin.random(random), HASH, new SplittableRandom(2));
        map.typed().setReader(new OneValueReader());
        return map;
    }

    private static Key key(String text) {
        return Key.of(HASH, text.getBytes(StandardCharsets.UTF_8));
    }

    private Now now() {
        return new Now(seconds * SECOND, 1_800_000_000_000L + seconds * 1_000);
    }

    private MapChange typed(OrMap map, String value, long leftNanos) {
        return map.typed().put(now(), key, 'h', value.getBytes(StandardCharsets.UTF_8), leftNanos, true);
    }

    private MapChange plain(OrMap map, String value) {
        return map.put(now(), key, "text/plain", value.getBytes(StandardCharsets.UTF_8), FOREVER);
    }

    private void send(MapChange change, OrMap to) {
        Entry entry = change.entry();
        if (entry == null) {
            to.mergeDead(now(), change.kills(), change.cause());
        } else {
            to.hlc().observe(entry.timestamp());
            to.merge(now(), entry.version(now()), change.kills());
        }
    }

    private List<String> values(OrMap map) {
        return map.siblings(key, now().nanos()).stream().map(entry -> new String(entry.value(), StandardCharsets.UTF_8)).sorted().toList();
    }

    @Test
    void aRepairSurvivesAtAPeerThatStillHasAReplacedVersionOfItsNode() {
        send(typed(map(), "old", FOREVER), one);
        VersionedEntry old = one.siblings(key, now().nanos()).get(0).version(now());
        OrMap repairer = map();
        seconds++;
        MapChange own = typed(repairer, "own", FOREVER);
        send(own, other);
        repairer.remove(now(), key);
        repairer.merge(now(), old, List.of());

        MapChange repair = repairer.typed().repair(now(), key, 'h', new byte[1], null, FOREVER, true, 0, List.of());
        send(repair, other);

        assertThat(other.dots().state(Objects.requireNonNull(repair.entry()).dot())).isEqualTo(OrMap.State.LIVE);
    }

    @Test
    void copiesWrittenAtTheSameTimeStayUntilTheNextWrite() {
        MapChange first = typed(one, "a", FOREVER);
        MapChange second = typed(other, "b", FOREVER);
        send(first, other);
        send(second, one);
        assertThat(values(one)).containsExactly("a", "b");
        assertThat(values(other)).containsExactly("a", "b");
        assertThat(one.digest()).isEqualTo(other.digest());
        assertThat(one.counts().visible()).as("clients see one entry").isEqualTo(1);
        MapChange both = typed(one, "ab", FOREVER);
        assertThat(values(one)).containsExactly("ab");
        send(both, other);
        assertThat(values(other)).containsExactly("ab");
        assertThat(one.digest()).isEqualTo(other.digest());
        assertThat(other.counts().entries()).isEqualTo(1);
    }

    @Test
    void ofAPlainValueAndACopyTheHigherRankWins() {
        MapChange copy = typed(one, "a", FOREVER);
        seconds++;
        MapChange plain = plain(other, "later");
        send(copy, other);
        send(plain, one);
        assertThat(values(one)).containsExactly("later");
        assertThat(values(other)).containsExactly("later");
        assertThat(one.digest()).isEqualTo(other.digest());
        seconds++;
        send(typed(one, "b", FOREVER), other);
        assertThat(values(other)).containsExactly("b");
        send(plain(other, "c"), one);
        assertThat(values(one)).containsExactly("c");
        assertThat(one.counts().entries()).isEqualTo(1);
    }

    /** Otherwise a part of the value would be missing after the first deadline. */
    @Test
    void aTouchOutranksTheExtensionToTheTtlThatItHasReplaced() {
        MapChange longer = typed(one, "a", 70 * SECOND);
        typed(other, "b", 2 * SECOND);
        List<Entry> touched = one.touch(now(), one.siblings(key, now().nanos()).get(0), 5 * SECOND);
        send(longer, other);
        other.merge(now(), touched.get(0).version(now()), List.of());
        assertThat(other.siblings(key, now().nanos()))
                .extracting(entry -> entry.leftNanos(now().nanos()))
                .containsExactly(5 * SECOND, 5 * SECOND);
    }

    @Test
    void copiesExpireTogether() {
        MapChange shorter = typed(one, "a", 10 * SECOND);
        MapChange longer = typed(other, "b", 100 * SECOND);
        send(longer, one);
        send(shorter, other);
        seconds += 50;
        one.expiry().advance(now(), 100);
        other.expiry().advance(now(), 100);
        assertThat(values(one)).containsExactly("a", "b");
        assertThat(values(other)).containsExactly("a", "b");
        seconds += 60;
        one.expiry().advance(now(), 100);
        assertThat(one.counts().entries()).isZero();
        assertThat(one.counts().visible()).isZero();
        assertThat(one.counts().liveBytes()).isZero();
    }

    @Test
    void aRemoveAndAnEvictionEndAllCopies() {
        send(typed(other, "b", FOREVER), one);
        send(typed(map(), "a", FOREVER), one);
        assertThat(values(one)).hasSize(2);
        assertThat(one.remove(now(), key)).isNotNull();
        assertThat(one.counts().entries()).isZero();
        send(typed(map(), "a", FOREVER), one);
        send(typed(map(), "b", FOREVER), one);
        Entry shown = one.peek(key, now().nanos());
        assertThat(shown).isNotNull();
        if (shown != null) {
            assertThat(one.eviction().evict(now(), shown)).isNotNull();
        }
        assertThat(one.counts().entries()).isZero();
    }

    @Test
    void aCopyThatCameBackIsNotComplete() {
        MapChange first = typed(one, "a", FOREVER);
        send(first, other);
        MapChange second = typed(other, "ab", FOREVER);
        send(second, one);
        assertThat(one.siblings(key, now().nanos())).singleElement().matches(Entry::isComplete, "replaced a complete one");
        one.siblings(key, now().nanos()).forEach(one.eviction()::shed);
        assertThat(values(one)).isEmpty();
        send(second, one);
        assertThat(one.siblings(key, now().nanos())).singleElement().matches(entry -> !entry.isComplete(), "not complete");
    }

    @Test
    void anEmptiedValueIsNotShown() {
        typed(one, "a", FOREVER);
        one.typed().put(now(), key, 'H', new byte[0], 60 * SECOND, true);
        assertThat(one.peek(key, now().nanos())).isNull();
        assertThat(one.counts().visible()).isZero();
        assertThat(one.counts().entries()).isEqualTo(1);
        List<Entry> listed = new ArrayList<>();
        one.scans().byHash(0, new byte[0], 0).next(100, listed::add);
        assertThat(listed).isEmpty();
    }

    @Test
    void aListHasEachValueOnceUnderItsOwnKey() {
        send(typed(other, "b", FOREVER), one);
        send(typed(map(), "a", FOREVER), one);
        one.put(now(), key("plain"), "", new byte[0], FOREVER);
        List<String> listed = new ArrayList<>();
        one.scans().byHash(0, new byte[0], 0).next(100, entry -> listed.add(new String(entry.shownKeyBytes(), StandardCharsets.UTF_8)));
        assertThat(listed).containsExactlyInAnyOrder("k", "plain");
        assertThat(one.counts().visible()).isEqualTo(2);
    }

    /** Listeners hear of one value, however many copies it has. */
    @Test
    void observersSeeOneEntry() {
        List<String> events = new ArrayList<>();
        one.observers().set(EntryKind.PLAIN, new EntryObserver() {
            @Override
            public void onLive(Entry entry, @Nullable Entry old) {
                events.add(old == null ? "created" : "replaced");
            }

            @Override
            public void onGone(Entry entry, @Nullable RemovalCause cause) {
                events.add("gone");
            }
        });
        send(typed(other, "b", FOREVER), one);
        typed(one, "a", FOREVER);
        plain(one, "p");
        typed(one, "c", FOREVER);
        one.typed().put(now(), key, 'H', new byte[0], 60 * SECOND, true);
        typed(one, "d", FOREVER);
        one.remove(now(), key);
        assertThat(events).containsExactly("created", "replaced", "replaced", "replaced", "gone", "created", "gone");
    }

    @Test
    void readersFindAValueWhileItsKindChanges() throws InterruptedException {
        typed(one, "a", FOREVER);
        boolean[] missing = new boolean[1];
        Thread reader = new Thread(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                missing[0] |= one.peek(key, SECOND) == null;
            }
        });
        reader.start();
        for (int i = 0; i < 100_000; i++) {
            if (i % 2 == 0) {
                plain(one, "p");
            } else {
                typed(one, "a", FOREVER);
            }
        }
        reader.interrupt();
        reader.join();
        assertThat(missing[0]).isFalse();
    }
}
