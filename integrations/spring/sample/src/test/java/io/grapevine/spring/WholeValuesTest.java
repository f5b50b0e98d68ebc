package io.grapevine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonIgnore;
import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.core.ResolvableType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** A hit equals what the method has returned. Anything else is not cached, and one warning says what to change. */
final class WholeValuesTest {

    private static final String FORMATS = "io.grapevine.spring.ValueFormatTest#formats";
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(GrapevineCache.class);
    private static final AtomicInteger CACHE_COUNT = new AtomicInteger();
    private static Grapevine node;

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    /** Like an entity, it is equal to any other with its id. */
    public static final class Account {

        public long id = 7;
        private boolean blocked;

        Account block() {
            blocked = true;
            return this;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Account account && account.id == id;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    public static final class Label {

        public String text = "";

        @JsonIgnore
        public String secret = "";

        transient int hash;

        static Label of(String text) {
            Label label = new Label();
            label.text = text;
            label.secret = "hidden";
            label.hash = 5;
            return label;
        }
    }

    public static final class WithoutCreator {

        public final int amount;

        WithoutCreator(int cents, int factor) {
            amount = cents * factor;
        }

        /** With one constructor, some versions of Jackson would use that. */
        WithoutCreator(String cents, int factor) {
            this(Integer.parseInt(cents), factor);
        }
    }

    record Customer(Optional<Account> main, Map<String, List<Account>> others) {}

    record Shelf(HashSet<Label> labels, HashMap<String, Label> byName, byte[] picture, Object count) {}

    @BeforeAll
    static void start() {
        node = Grapevine.start(NodeConfig.builder("one").gossip("127.0.0.1", 0).build());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void listen() {
        lines.start();
        LOG.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        LOG.detachAppender(lines);
    }

    private static Cache cache(ValueFormat format, Type type) {
        CacheSettings settings = new CacheSettings("", null, Map.of(), CacheSettings.Format.JSON, null);
        Cache cache = new GrapevineCacheManager(node, format, settings).getCache("c" + CACHE_COUNT.incrementAndGet());
        return ((GrapevineCache) cache).as(type);
    }

    /** Tries each way to cache a value, and returns the only warning. */
    private String warningOf(Cache cache, Object key, Object value) {
        lines.list.clear();
        cache.put(key, value);
        assertThat(cache.putIfAbsent(key, value)).isNull();
        assertThat(cache.<Object>get(key, () -> value)).isSameAs(value);
        assertThat(cache.retrieve(key, () -> CompletableFuture.completedFuture(value)).join()).isSameAs(value);
        assertThat(cache.get(key)).isNull();
        cache.evict(key);
        assertThat(lines.list).hasSize(1);
        return lines.list.get(0).getFormattedMessage();
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void aValueThatWouldLoseAFieldIsNotCached(ValueFormat format) {
        Account blocked = new Account().block();
        for (Object value : List.of(
                blocked,
                new Account[] {new Account(), blocked},
                new Customer(Optional.of(blocked), Map.of()),
                new Customer(Optional.empty(), Map.of("a", List.of(blocked))))) {
            for (Type type : List.of(value.getClass(), Object.class)) {
                assertThat(warningOf(cache(format, type), 1, value))
                        .contains("the field " + Account.class.getName() + ".blocked", "getter");
            }
        }
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void suchAValueEndsTheOneBeforeIt(ValueFormat format) {
        Cache cache = cache(format, Account.class);
        cache.put(1, new Account());
        assertThat(cache.get(1)).isNotNull();
        cache.put(1, new Account().block());
        assertThat(cache.get(1)).isNull();
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void ignoredFieldsAndTheOrderOfHashTablesDoNotCount(ValueFormat format) {
        Shelf shelf = new Shelf(new HashSet<>(), new HashMap<>(4_096), new byte[] {1, 2}, 5L);
        for (int number = 0; number < 40; number++) {
            shelf.labels.add(Label.of("label " + number));
            shelf.byName.put("name " + number, Label.of("label " + number));
        }
        Cache cache = cache(format, Shelf.class);
        cache.put(1, shelf);
        assertThat(lines.list).isEmpty();
        assertThat(cache.get(1, Shelf.class).labels).hasSize(40);
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void aCollectionThatWouldOrderOrFindItsElementsDifferentlyIsNotCached(ValueFormat format) {
        SortedSet<String> reversed = new TreeSet<>(Comparator.reverseOrder());
        reversed.addAll(List.of("a", "b"));
        assertThat(warningOf(cache(format, ofStrings(SortedSet.class)), 1, reversed)).contains("comparator");
        assertThat(warningOf(cache(format, ofStrings(Collection.class)), 1, Set.of("a"))).contains("exact type");
        for (Map<String, String> headers : List.<Map<String, String>>of(
                new TreeMap<>(String.CASE_INSENSITIVE_ORDER), new LinkedCaseInsensitiveMap<>())) {
            headers.put("Accept", "text/plain");
            assertThat(warningOf(cache(format, ofStrings(Map.class)), 1, headers)).contains("ignores case");
        }

        Cache cache = cache(format, ofStrings(SortedSet.class));
        cache.put(1, new TreeSet<>(List.of("b", "a")));
        assertThat(cache.get(1).get()).isEqualTo(Set.of("a", "b"));
    }

    private static Type ofStrings(Class<?> container) {
        Class<?>[] arguments = new Class<?>[container.getTypeParameters().length];
        Arrays.fill(arguments, String.class);
        return ResolvableType.forClassWithGenerics(container, arguments).getType();
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void aValueThatCannotBeReadBackIsNotCached(ValueFormat format) {
        Type response = ResolvableType.forClassWithGenerics(ResponseEntity.class, String.class).getType();
        assertThat(warningOf(cache(format, response), 1, ResponseEntity.ok("text"))).contains("returns the body");
        assertThat(warningOf(cache(format, WithoutCreator.class), 1, new WithoutCreator(2, 3)))
                .contains(WithoutCreator.class.getName(), "@JsonCreator");
    }

    @ParameterizedTest
    @MethodSource(FORMATS)
    void aKeyWithoutATextIsNotCached(ValueFormat format) {
        assertThat(warningOf(cache(format, String.class), new Label(), "value"))
                .contains(Label.class.getName(), "toString");
    }
}
