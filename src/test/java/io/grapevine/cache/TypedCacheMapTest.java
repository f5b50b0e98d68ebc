package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.testkit.Keyspace;
import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the map that {@link TypedCache#asMap} returns. */
@ParameterizedClass(name = "{0}")
@MethodSource(Keyspace.EACH)
final class TypedCacheMapTest {

    private final LoneNode node = new LoneNode();
    private final Keyspace keyspace;
    private final Cache cache;
    private final TypedCache<Long> numbers;
    private final ConcurrentMap<String, Long> map;

    TypedCacheMapTest(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.cache = keyspace.cache(node, new CacheSettings(1_000, WriteOptions.FOREVER));
        this.numbers = cache.typed("n/", Codec.longs());
        this.map = numbers.asMap();
    }

    @Test
    void doesWhatMapsDo() {
        assertThat(map.put("a", 1L)).isNull();
        assertThat(map.put("a", 2L)).isEqualTo(1);
        assertThat(map.replace("a", 3L)).isEqualTo(2);
        assertThat(map.replace("b", 3L)).isNull();
        assertThat(map.replace("a", 2L, 4L)).isFalse();
        assertThat(map.putIfAbsent("a", 5L)).isEqualTo(3);
        assertThat(map.merge("a", 4L, Long::sum)).isEqualTo(7);
        assertThat(map.merge("b", 4L, Long::sum)).isEqualTo(4);
        assertThat(map.computeIfPresent("b", (key, old) -> old + 1)).isEqualTo(5);
        assertThat(map.computeIfPresent("c", (key, old) -> old + 1)).isNull();
        assertThat(map.computeIfAbsent("c", key -> 9L)).isEqualTo(9);
        assertThat(map.getOrDefault("d", 0L)).isZero();
        assertThat(map).isEqualTo(Map.of("a", 7L, "b", 5L, "c", 9L)).hasSize(3).containsKey("a").containsValue(9L);
        map.replaceAll((key, old) -> 2 * old);
        assertThat(map.remove("a", 7L)).isFalse();
        assertThat(map.remove("a", 14L)).isTrue();
        assertThat(map.remove("b")).isEqualTo(10);
        assertThat(map.remove("b")).isNull();
        map.putAll(Map.of("x", 1L));
        assertThat(map).isEqualTo(Map.of("c", 18L, "x", 1L));
        map.clear();
        assertThat(map).isEmpty();
    }

    @Test
    void goesThroughAllPagesInOrderAndCanRemove() {
        Map<String, Long> many = new TreeMap<>();
        for (long i = 0; i < 2 * TypedCacheMap.PAGE + 1; i++) {
            many.put("k" + i, i);
        }
        numbers.putAll(many);
        cache.put("m", new byte[1]);
        cache.put("o", new byte[1]);
        assertThat(map.keySet()).containsExactlyElementsOf(many.keySet());
        assertThat(map.entrySet()).containsExactlyElementsOf(many.entrySet()).contains(Map.entry("k5", 5L)).doesNotContain(Map.entry("k5", 6L));
        assertThat(map.values().removeIf(value -> value > 2)).isTrue();
        assertThat(map.keySet().remove("k0")).isTrue();
        assertThat(map.entrySet().remove(Map.entry("k1", 5L))).isFalse();
        assertThat(map).isEqualTo(Map.of("k1", 1L, "k2", 2L));
        Iterator<String> keys = map.keySet().iterator();
        assertThatThrownBy(keys::remove).isInstanceOf(IllegalStateException.class);
        assertThat(cache.size()).isEqualTo(4);
    }

    /** Two that are read from the same bytes are not equal. */
    private static final class Plain {
        private final String text;

        Plain(String text) {
            this.text = text;
        }
    }

    private static final Codec<Plain> PLAIN = new Codec<>() {
        @Override
        public byte[] encode(Plain value) {
            return value.text.getBytes(UTF_8);
        }

        @Override
        public Plain decode(byte[] bytes) {
            return new Plain(new String(bytes, UTF_8));
        }
    };

    @Test
    void valuesNeedNoEquals() {
        ConcurrentMap<String, Plain> plain = cache.typed("p/", PLAIN).asMap();
        plain.put("a", new Plain("1"));
        assertThat(plain.merge("a", new Plain("2"), (old, added) -> new Plain(old.text + added.text))).extracting(value -> value.text).isEqualTo("12");
        plain.replaceAll((key, old) -> new Plain(old.text + "3"));
        assertThat(plain.remove("a")).extracting(value -> value.text).isEqualTo("123");
    }

    @Test
    void leavesOutWhatIsKeptOnlyForAFailingLoader() {
        keyspace.assumeMerged("it moves the clock");
        TypedCache<Long> loading = numbers.withLoader(key -> 7L, LoadOptions.ttl(Duration.ofMinutes(1)).withOldValues(Duration.ofHours(1)));
        loading.put("a", 1L);
        node.advance(Duration.ofMinutes(2));
        loading.put("b", 2L);
        assertThat(loading.asMap()).isEqualTo(Map.of("b", 2L));
        assertThat(loading.keys()).containsExactly("b");
        assertThat(loading.containsKey("a")).isFalse();
        assertThat(map).as("without the loader, it has not ended").containsKey("a");
    }

    @Test
    void findsKeysThatAreNotText() {
        cache.put("\0val:%FFa", "1".getBytes(UTF_8));
        cache.put("n/a", "2".getBytes(UTF_8));
        ConcurrentMap<String, Long> all = cache.typed(Codec.longs()).asMap();
        assertThat(all).isEqualTo(Map.of("\0val:%FFa", 1L, "n/a", 2L));
        assertThat(cache.typed("\0val:%ff", Codec.longs()).asMap()).isEqualTo(Map.of("a", 1L));
    }
}
