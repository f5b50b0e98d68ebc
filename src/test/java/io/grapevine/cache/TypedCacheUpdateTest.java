package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grapevine.base.Origin;
import io.grapevine.testkit.Keyspace;
import io.grapevine.testkit.LoneNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Updates write only what a program has changed. */
@ParameterizedClass(name = "{0}")
@MethodSource(Keyspace.EACH)
final class TypedCacheUpdateTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Cache cache;
    private final TypedCache<Cart> carts;

    TypedCacheUpdateTest(Keyspace keyspace) {
        this.cache = keyspace.cache(new LoneNode(), new CacheSettings(10_000, WriteOptions.FOREVER));
        this.carts = cache.typed("cart/", Codec.json(Cart.class));
    }

    /** As programs have them. */
    public static final class Cart {
        public Map<String, Integer> items = new TreeMap<>();
        public List<String> notes = new ArrayList<>();
        public @Nullable String coupon;
    }

    private String text(String key) {
        return requireNonNull(cache.get(key)).text();
    }

    private static Cart add(Cart cart, String item) {
        Cart changed = cart == null ? new Cart() : cart;
        changed.items.merge(item, 1, Integer::sum);
        return changed;
    }

    @Test
    void makesAndChangesAValue() {
        assertThat(requireNonNull(carts.update("7", cart -> add(cart, "pen"))).items).containsEntry("pen", 1);
        assertThat(text("cart/7")).isEqualTo("{\"items\":{\"pen\":1},\"notes\":[]}");
        cache.patch("cart/7", DocumentPatch.merge("{\"of a later version\":{\"a\":1.10}}".getBytes(UTF_8)));
        carts.update("7", cart -> {
            Cart changed = add(requireNonNull(cart), "ink");
            changed.notes.add("blue");
            return changed;
        });
        assertThat(text("cart/7")).isEqualTo("{\"items\":{\"pen\":1,\"ink\":1},\"notes\":[\"blue\"],\"of a later version\":{\"a\":1.10}}");
        assertThat(requireNonNull(cache.get("cart/7")).part("/items/ink")).asString().isEqualTo("1");
        String version = requireNonNull(cache.get("cart/7")).version();
        carts.update("7", cart -> cart);
        assertThat(requireNonNull(cache.get("cart/7")).version()).isEqualTo(version);
        assertThat(carts.update("7", cart -> null)).isNull();
        assertThat(cache.get("cart/7")).isNull();
        assertThat(carts.update("7", cart -> null)).isNull();
    }

    @Test
    void isCalledAgainIfAnotherOneWroteMeanwhile() {
        carts.put("7", new Cart());
        int[] calls = new int[1];
        carts.update("7", cart -> {
            if (calls[0]++ == 0) {
                carts.update("7", other -> add(other, "ink"));
            }
            return add(cart, "pen");
        });
        assertThat(calls[0]).isEqualTo(2);
        assertThat(requireNonNull(carts.get("7")).items).containsOnlyKeys("ink", "pen");
    }

    @Test
    void keepsTheTtlUnlessTheCacheHasOne() {
        carts.put("7", new Cart(), Duration.ofHours(1));
        carts.update("7", cart -> add(cart, "pen"));
        assertThat(requireNonNull(cache.get("cart/7")).ttl()).isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
        carts.withTtl(Duration.ofHours(3)).update("7", cart -> add(cart, "pen"));
        assertThat(requireNonNull(cache.get("cart/7")).ttl()).isGreaterThan(Duration.ofHours(2));
    }

    @Test
    void saysWhatHasNoParts() {
        assertThatThrownBy(() -> cache.typed(Codec.text()).update("a", text -> "b")).isInstanceOf(IllegalStateException.class).hasMessageContaining("Codec.json");
        cache.put("text", "{\"a\":1}".getBytes(UTF_8));
        TypedCache<Map<String, Integer>> maps = cache.typed("", Codec.json(new TypeReference<>() {}));
        maps.update("text", map -> Map.of("b", 2));
        assertThat(text("text")).isEqualTo("{\"b\":2}");
    }

    /** Two programs change one document apart. Each of them ends with its own value if the other one does nothing. */
    @Test
    void theDifferenceLeadsFromOneValueToTheOther() throws Exception {
        Random random = new Random(6);
        for (int round = 0; round < 3_000; round++) {
            String before = value(random, 0).toString();
            String after = random.nextInt(3) == 0 ? value(random, 0).toString() : changed(random, JSON.readTree(before)).toString();
            DocumentValue document = DocumentPatch.merge("0".getBytes(UTF_8)).apply(DocumentValue.EMPTY, new Write(new Origin(1, 2), 1, false));
            document = DocumentPatch.difference("0".getBytes(UTF_8), before.getBytes(UTF_8)).apply(document, new Write(new Origin(1, 2), 2, true));
            DocumentValue changed = DocumentPatch.difference(before.getBytes(UTF_8), after.getBytes(UTF_8)).apply(document, new Write(new Origin(3, 4), 3, false));
            assertThat(JSON.readTree(requireNonNull(changed.root()).json())).as(before + " to " + after).isEqualTo(JSON.readTree(after));
            assertThat(JSON.readTree(requireNonNull(((DocumentValue) document.join(changed)).root()).json())).isEqualTo(JSON.readTree(after));
        }
    }

    private static JsonNode value(Random random, int depth) {
        int kind = random.nextInt(depth > 2 ? 2 : 5);
        if (kind < 2) {
            return kind == 0 ? JSON.getNodeFactory().nullNode() : JSON.getNodeFactory().numberNode(random.nextInt(3));
        }
        List<Object> elements = new ArrayList<>();
        Map<String, Object> members = new TreeMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            elements.add(value(random, depth + 1));
            members.put(String.valueOf((char) ('a' + random.nextInt(4))), value(random, depth + 1));
        }
        return JSON.valueToTree(kind == 2 ? elements : members);
    }

    /** The same value with some other parts. */
    private static JsonNode changed(Random random, JsonNode value) {
        if (!value.isContainerNode() || random.nextInt(6) == 0) {
            return random.nextInt(3) == 0 ? value(random, 1) : value;
        }
        List<Object> elements = new ArrayList<>();
        Map<String, Object> members = new TreeMap<>();
        value.properties().forEach(member -> members.put(random.nextInt(8) == 0 ? "e" : member.getKey(), changed(random, member.getValue())));
        value.elements().forEachRemaining(element -> {
            if (random.nextInt(5) > 0) {
                elements.add(changed(random, element));
            }
            if (random.nextInt(5) == 0) {
                elements.add(value(random, 1));
            }
        });
        return JSON.valueToTree(value.isArray() ? elements : members);
    }
}
