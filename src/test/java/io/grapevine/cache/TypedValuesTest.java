package io.grapevine.cache;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grapevine.cache.WriteResult.Status;
import io.grapevine.testkit.LoneNode;
import io.grapevine.types.CounterValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.TypedValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests one node without peers, with a clock that the tests set. */
final class TypedValuesTest {

    private static final long SECOND = 1_000_000_000L;
    private static final byte[] KEY = bytes("k");

    private final LoneNode node = new LoneNode();
    private final Cache cache = new Cache(node.driver(), new CacheSettings(1_000, 60 * SECOND));
    private final TypedValues values = cache.keys.values();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private @Nullable WriteResult put(String field, String value) {
        return values.change(KEY, HashValue.EMPTY, (hash, write) -> hash.put(write, bytes(field), bytes(value)));
    }

    private @Nullable WriteResult remove(String field) {
        return values.change(KEY, HashValue.EMPTY, (hash, write) -> hash.remove(write, bytes(field)));
    }

    private @Nullable String field(String name) {
        byte[] value = values.get(KEY, HashValue.EMPTY).get(bytes(name));
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    @Test
    void showsWhatWasChangedToAllReaders() {
        assertThat(requireNonNull(put("a", "1")).status()).isEqualTo(Status.CREATED);
        assertThat(requireNonNull(put("b", "2")).status()).isEqualTo(Status.REPLACED);
        assertThat(field("a")).isEqualTo("1");
        CacheEntry entry = requireNonNull(cache.get("k"));
        assertThat(entry.key()).isEqualTo("k");
        assertThat(entry.text()).isEqualTo("{\"a\":\"1\",\"b\":\"2\"}");
        assertThat(entry.valueLength()).isEqualTo(entry.text().length());
        assertThat(entry.contentType()).isEqualTo("application/json");
        assertThat(entry.type()).isEqualTo(TypedValue.Type.HASH);
        assertThat(entry.ttl()).as("the default").isEqualTo(Duration.ofSeconds(60));
        assertThat(cache.list("", null, 10).entries()).singleElement()
                .satisfies(row -> assertThat(row.key()).isEqualTo("k"))
                .satisfies(row -> assertThat(row.version()).isEqualTo(entry.version()));
        assertThat(cache.size()).isEqualTo(1);
    }

    @Test
    void endsWithItsLastElement() {
        put("a", "1");
        assertThat(requireNonNull(remove("a")).status()).isEqualTo(Status.REMOVED);
        assertThat(cache.get("k")).isNull();
        assertThat(cache.size()).isZero();
        assertThat(remove("a")).as("nothing to remove").isNull();
        assertThat(requireNonNull(put("b", "2")).status()).isEqualTo(Status.CREATED);
        assertThat(cache.remove("k").status()).isEqualTo(Status.REMOVED);
        assertThat(cache.remove("k").status()).isEqualTo(Status.NOT_FOUND);
        assertThat(field("b")).isNull();
        values.change(KEY, SetValue.EMPTY, (set, write) -> set.add(write, bytes("e")));
        assertThat(requireNonNull(cache.get("k")).text()).isEqualTo("[\"e\"]");
    }

    @Test
    void keepsItsTtlUntilItIsTouched() {
        put("a", "1");
        node.advance(Duration.ofSeconds(20));
        put("b", "2");
        assertThat(requireNonNull(cache.get("k")).ttl()).isEqualTo(Duration.ofSeconds(40));
        assertThat(cache.touch("k", WriteOptions.DEFAULT.withTtl(Duration.ofSeconds(100))).status()).isEqualTo(Status.REPLACED);
        node.advance(Duration.ofSeconds(99));
        assertThat(field("b")).isEqualTo("2");
        node.advance(Duration.ofSeconds(2));
        assertThat(field("b")).isNull();
        assertThat(cache.get("k")).isNull();
    }

    @Test
    void anotherTypeIsRefused() {
        cache.put("k", bytes("text"));
        assertThatThrownBy(() -> put("a", "1")).isInstanceOf(WrongTypeException.class);
        assertThatThrownBy(() -> values.get(KEY, SetValue.EMPTY)).isInstanceOf(WrongTypeException.class);
        cache.remove("k");
        put("a", "1");
        assertThatThrownBy(() -> values.get(KEY, SetValue.EMPTY)).isInstanceOf(WrongTypeException.class).hasMessageContaining("hash");
        cache.put("k", bytes("text"));
        assertThat(requireNonNull(cache.get("k")).text()).isEqualTo("text");
        assertThat(cache.size()).isEqualTo(1);
    }

    @Test
    void aNumberBecomesACounterAndStaysReadable() {
        cache.put("k", bytes("41"));
        values.change(KEY, CounterValue.ZERO, (counter, write) -> counter.add(write, 1));
        assertThat(requireNonNull(cache.get("k")).text()).isEqualTo("42");
        cache.put("k", bytes("5"));
        values.change(KEY, CounterValue.ZERO, (counter, write) -> counter.add(write, -6));
        assertThat(requireNonNull(cache.get("k")).text()).isEqualTo("-1");
        assertThat(requireNonNull(cache.get("k")).contentType()).isEqualTo("text/plain");
    }

    @Test
    void aCopyLivesOnItsOwn() {
        put("a", "1");
        HashValue hash = values.get(KEY, HashValue.EMPTY);
        assertThat(requireNonNull(values.replace(bytes("copy"), hash, WriteOptions.FOREVER)).status()).isEqualTo(Status.CREATED);
        remove("a");
        assertThat(requireNonNull(cache.get("copy")).text()).isEqualTo("{\"a\":\"1\"}");
        assertThat(requireNonNull(cache.get("copy")).ttl()).isNull();
        cache.put("copy", bytes("plain"));
        assertThat(requireNonNull(values.replace(bytes("copy"), hash, WriteOptions.FOREVER)).status()).isEqualTo(Status.REPLACED);
        assertThat(requireNonNull(cache.get("copy")).text()).isEqualTo("{\"a\":\"1\"}");
        assertThat(requireNonNull(values.replace(bytes("copy"), HashValue.EMPTY, WriteOptions.FOREVER)).status()).isEqualTo(Status.REMOVED);
        assertThat(cache.get("copy")).isNull();
    }

    @Test
    void listenersSeeTheMergedValue() {
        List<String> events = new ArrayList<>();
        Subscription subscription = cache.listen(event -> {
            synchronized (events) {
                events.add(event.kind() + " " + event.entry().text());
            }
        });
        put("a", "1");
        put("b", "2");
        cache.remove("k");
        await().until(() -> {
            synchronized (events) {
                return events.size() >= 3;
            }
        });
        subscription.close();
        assertThat(events).containsExactly("CREATED {\"a\":\"1\"}", "REPLACED {\"a\":\"1\",\"b\":\"2\"}", "REMOVED {\"a\":\"1\",\"b\":\"2\"}");
    }

    @Test
    void limitsHoldAndNameTheField() {
        TypedValues limited = new Cache(node.driver(), new CacheSettings(1_000, 1_500, 60 * SECOND, true)).keys.values();
        assertThatThrownBy(() -> limited.change(KEY, HashValue.EMPTY, (hash, write) -> hash.put(write, bytes("a"), new byte[2_000])))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("cache.maxCollectionBytes");
        assertThat(cache.get("k")).isNull();
        byte[] longKey = bytes("k".repeat(TypedValues.MAX_KEY_BYTES + 1));
        assertThatThrownBy(() -> values.change(longKey, SetValue.EMPTY, (set, write) -> set.add(write, KEY)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("1010");
        byte[] longest = bytes("k".repeat(TypedValues.MAX_KEY_BYTES));
        assertThat(values.change(longest, SetValue.EMPTY, (set, write) -> set.add(write, KEY))).isNotNull();
        assertThatThrownBy(() -> cache.get("\0val:k")).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("percent-encoding");
    }

    /** From 128 fields on, the map holds a hash as it is. */
    @Test
    void fieldsOfALargeHashExpireToo() {
        values.change(KEY, HashValue.EMPTY, (hash, write) -> {
            HashValue large = hash;
            for (int i = 0; i < 200; i++) {
                large = large.put(write, bytes("f" + i), bytes("v"));
            }
            return large.expire(write, bytes("f7"), LoneNode.START_WALL_MILLIS + 1_000);
        });
        assertThat(field("f7")).isEqualTo("v");
        node.advance(Duration.ofSeconds(2));
        assertThat(field("f7")).isNull();
        assertThat(field("f8")).isEqualTo("v");
        assertThat(values.get(KEY, HashValue.EMPTY).size()).isEqualTo(199);
    }

    @Test
    void refusesACollectionAboveItsLimit() {
        Cache small = new Cache(node.driver(), new CacheSettings(1_000, 4_000, 60 * SECOND, true));
        List<byte[]> many = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            many.add(bytes("element-" + i));
        }
        assertThat(requireNonNull(small.keys.values().change(KEY, SetValue.EMPTY, (set, write) -> set.addAll(write, many.subList(0, 130)))).status())
                .isEqualTo(Status.CREATED);
        assertThatThrownBy(() -> small.keys.values().change(KEY, SetValue.EMPTY, (set, write) -> set.addAll(write, many)))
                .hasMessageContaining("the value has 150 elements").hasMessageEndingWith("allowed: at most 4000 (cache.maxCollectionBytes)");
        assertThat(small.keys.values().get(KEY, SetValue.EMPTY).size()).isEqualTo(130);
    }
}
