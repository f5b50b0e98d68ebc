package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.grapevine.testkit.Keyspace;
import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests values of a type, without a loader. */
@ParameterizedClass(name = "{0}")
@MethodSource(Keyspace.EACH)
final class TypedCacheTest {

    private record User(String name, List<Integer> scores) {}

    private static final User ADA = new User("Ada", List.of(1, 2));
    private static final User BOB = new User("Bob", List.of());

    private final LoneNode node = new LoneNode();
    private final Keyspace keyspace;
    private final Cache cache;
    private final TypedCache<User> users;

    TypedCacheTest(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.cache = keyspace.cache(node, new CacheSettings(1_000, WriteOptions.FOREVER));
        this.users = cache.typed("user/", Codec.json(User.class));
    }

    @Test
    void keepsRecordsAsJsonUnderAPrefix() {
        assertThat(users.get("7")).isNull();
        assertThat(users.put("7", ADA).status()).isEqualTo(WriteResult.Status.CREATED);
        assertThat(users.get("7")).isEqualTo(ADA);
        CacheEntry entry = requireNonNull(cache.get("user/7"));
        assertThat(entry.text()).isEqualTo("{\"name\":\"Ada\",\"scores\":[1,2]}");
        assertThat(entry.contentType()).isEqualTo("application/json");
        assertThat(users.remove("7").isDone()).isTrue();
        assertThat(users.remove("7").isDone()).isFalse();
    }

    @Test
    void changesAValueOnlyIfItIsTheExpectedOne() {
        assertThat(users.replace("7", ADA)).isFalse();
        assertThat(users.putIfAbsent("7", ADA)).isNull();
        assertThat(users.putIfAbsent("7", BOB)).isEqualTo(ADA);
        assertThat(users.replace("7", BOB, BOB)).isFalse();
        assertThat(users.replace("7", ADA, BOB)).isTrue();
        assertThat(users.remove("7", ADA)).isFalse();
        assertThat(users.replace("7", ADA)).isTrue();
        assertThat(users.remove("7", ADA)).isTrue();
        assertThat(users.getIfPresent("7")).isNull();
        TypedCache<byte[]> bytes = cache.typed(Codec.bytes());
        bytes.put("b", new byte[] {1});
        assertThat(bytes.replace("b", new byte[] {1}, new byte[] {2})).isTrue();
    }

    @Test
    void loadsAValueForOneReadAndKeepsIt() {
        assertThat(users.get("7", key -> null)).isNull();
        assertThat(users.get("7", key -> new User(key, List.of()))).isEqualTo(new User("7", List.of()));
        assertThat(users.computeIfAbsent("7", key -> ADA)).isEqualTo(new User("7", List.of()));
        assertThat(users.computeIfAbsent("8", key -> ADA)).isEqualTo(ADA);
        assertThat(users.getIfPresent("8")).isEqualTo(ADA);
        assertThatThrownBy(() -> users.get("9", key -> {
            throw new IOException("no bank");
        })).isInstanceOf(LoadException.class).hasMessage("user/9 could not be loaded: no bank").hasCauseInstanceOf(IOException.class);
        assertThat(users.containsKey("8")).isTrue();
        assertThat(users.containsKey("9")).isFalse();
    }

    @Test
    void computesFromTheValueThatIsThere() {
        TypedCache<Long> numbers = cache.typed("n/", Codec.longs());
        assertThat(numbers.compute("a", (key, old) -> old)).isNull();
        assertThat(numbers.compute("a", (key, old) -> old == null ? 1 : old + 1)).isEqualTo(1);
        assertThat(numbers.compute("a", (key, old) -> {
            if (requireNonNull(old) == 1) {
                numbers.put("a", 10L);
            }
            return old + 1;
        })).as("another one wrote meanwhile").isEqualTo(11);
        assertThat(numbers.compute("a", (key, old) -> null)).isNull();
        assertThat(cache.get("n/a")).isNull();
    }

    @Test
    void forgetsOneOrSomeOrAll() {
        cache.put("other", new byte[1]);
        users.putAll(Map.of("1", ADA, "2", ADA, "3", ADA, "4", ADA));
        users.invalidate("1");
        users.invalidateAll(List.of("2", "9"));
        assertThat(users.keys()).containsExactly("3", "4");
        assertThat(users.clear()).isEqualTo(2);
        users.put("5", ADA);
        users.invalidateAll();
        assertThat(users.keys()).isEmpty();
        assertThat(cache.get("other")).isNotNull();
        assertThat(cache.typed(Codec.bytes()).clear()).isEqualTo(1);
    }

    @Test
    void tellsOfChangesWithValues() {
        List<String> heard = new CopyOnWriteArrayList<>();
        Subscription subscription = users.listen((key, user) -> heard.add(key + " " + (user == null ? "gone" : user.name())));
        cache.put("other", new byte[1]);
        users.put("7", ADA);
        users.put("7", BOB);
        users.remove("7");
        await().until(() -> heard.size() >= 3);
        subscription.close();
        assertThat(heard).containsExactly("7 Ada", "7 Bob", "7 gone");
    }

    @Test
    void readsAndWritesManyTogetherOrNone() {
        Map<String, Long> squares = new LinkedHashMap<>();
        for (long i = 0; i < 200; i++) {
            squares.put("n" + i, i * i);
        }
        TypedCache<Long> numbers = cache.typed("square/", Codec.longs());
        numbers.putAll(squares);
        assertThat(numbers.getAll(List.of("n3", "none", "n2", "n199"))).containsExactly(Map.entry("n3", 9L), Map.entry("n2", 4L), Map.entry("n199", 39_601L));
        assertThatThrownBy(() -> numbers.getAll(Arrays.asList("n1", null))).isInstanceOf(NullPointerException.class).hasMessage("a key is null");
        Map<String, String> some = new LinkedHashMap<>(Map.of("first", "x"));
        some.put("long", "x".repeat(2_000));
        assertThatThrownBy(() -> cache.typed(Codec.text()).putAll(some)).hasMessageContaining("the value has 2000 bytes; allowed: at most 1000");
        some.put("long", null);
        assertThatThrownBy(() -> cache.typed(Codec.text()).putAll(some)).isInstanceOf(NullPointerException.class).hasMessage("the value of long is null");
        assertThat(cache.get("first")).isNull();
    }

    @Slow
    @Test
    void anyNumberOfValuesNeedsLittleOfTheStack() throws Exception {
        Map<String, Long> many = new LinkedHashMap<>();
        for (long i = 0; i < TestSize.of(20_000, 200_000); i++) {
            many.put("n" + i, i);
        }
        AsyncCache<Long> numbers = cache.typed(Codec.longs()).async();
        FutureTask<Integer> task = new FutureTask<>(() -> {
            numbers.putAll(many).toCompletableFuture().join();
            return numbers.getAll(many.keySet()).toCompletableFuture().join().size();
        });
        new Thread(null, task, "small stack", 256 << 10).start();
        assertThat(task.get()).isEqualTo(many.size());
    }

    @Test
    void entriesEndWithTheirTtl() {
        keyspace.assumeMerged("it moves the clock");
        TypedCache<String> texts = cache.typed(Codec.text()).withTtl(Duration.ofMinutes(1));
        texts.put("a", "1");
        texts.put("b", "1", Duration.ofMinutes(3));
        texts.putAll(Map.of("c", "1"), Duration.ofMinutes(3));
        node.advance(Duration.ofMinutes(2));
        assertThat(texts.getAll(List.of("a", "b", "c"))).containsOnlyKeys("b", "c");
    }

    @Test
    void aValueThatCannotBeReadIsNamedAndStays() {
        cache.put("user/7", "{\"name\":5,\"scores\":\"secret\"}".getBytes(UTF_8));
        assertThatThrownBy(() -> users.get("7")).isInstanceOf(CodecException.class)
                .hasMessageStartingWith("user/7 has no value that can be read as " + User.class.getName() + ": ").hasMessageNotContaining("secret\"}");
        assertThatThrownBy(() -> users.async().get("7").toCompletableFuture().join()).hasRootCauseInstanceOf(Exception.class).hasMessageContaining("user/7");
        assertThat(requireNonNull(cache.get("user/7")).text()).contains("secret");
        cache.put("user/7", "null".getBytes(UTF_8));
        assertThatThrownBy(() -> users.get("7")).isInstanceOf(CodecException.class).hasMessageContaining("user/7");
        cache.put("n", "12x".getBytes(UTF_8));
        assertThatThrownBy(() -> cache.typed(Codec.longs()).get("n")).hasMessageStartingWith("n has no value that can be read as a whole number of 64 bits");
        cache.put("n", new byte[] {(byte) 0xff});
        assertThatThrownBy(() -> cache.typed(Codec.text()).get("n")).hasMessageContaining("the bytes are not UTF-8");
    }

    /** So nodes of an old and a new version of a program can run side by side. */
    @Test
    void ignoresFieldsThatAClassDoesNotHave() {
        cache.put("user/7", "{\"name\":\"Ada\",\"scores\":[1,2],\"age\":36}".getBytes(UTF_8));
        assertThat(users.get("7")).isEqualTo(ADA);
    }

    private static <V> void assertKept(Cache cache, Codec<V> codec, V value) {
        TypedCache<V> typed = cache.typed("kept/", codec);
        typed.put("k", value);
        assertThat(typed.get("k")).isEqualTo(value);
    }

    @Test
    void codecsKeepWhatTheyGet() {
        assertKept(cache, Codec.text(), "äöü \uD83C\uDF47");
        assertKept(cache, Codec.longs(), Long.MIN_VALUE);
        assertKept(cache, Codec.ints(), -7);
        for (double number : new double[] {0.1, -0.0, Double.MIN_VALUE, Double.NEGATIVE_INFINITY, Double.NaN}) {
            assertKept(cache, Codec.doubles(), number);
        }
        assertKept(cache, Codec.decimals(), new BigDecimal("12.50"));
        assertKept(cache, Codec.bytes(), new byte[] {0, -1});
        assertKept(cache, Codec.json(new TypeReference<Map<String, List<User>>>() { }), Map.of("a", Arrays.asList(ADA, BOB)));
    }

    record Order(LocalDate day, Instant paid, Duration open, Optional<String> note, Set<DayOfWeek> days) {}

    @Test
    void jsonKnowsTheTypesOfJava() {
        Instant paid = Instant.parse("2026-07-02T00:30:00.123456789Z");
        assertKept(cache, Codec.json(Order.class), new Order(LocalDate.EPOCH, paid, Duration.ofMinutes(5), Optional.of("gift"), EnumSet.of(DayOfWeek.MONDAY)));
        assertKept(cache, Codec.json(LocalDate.class), LocalDate.EPOCH);
    }

    /** Jackson would give the same moment in UTC. */
    @Test
    void jsonKeepsTheZone() {
        Calendar time = GregorianCalendar.from(ZonedDateTime.parse("2026-07-02T00:30+02:00[Europe/Berlin]"));
        ObjectMapper program = new ObjectMapper();
        assertKept(cache, Codec.json(Calendar.class), time);
        assertKept(cache, Codec.json(program, Calendar.class), time);
        assertKept(cache, Codec.json(program, new TypeReference<List<Calendar>>() { }), List.of(time));
        program.enable(DeserializationFeature.UNWRAP_ROOT_VALUE).enable(SerializationFeature.WRAP_ROOT_VALUE);
        cache.typed("wrapped/", Codec.json(program, Calendar.class)).put("a", time);
        assertThat(cache.get("wrapped/a")).extracting(CacheEntry::text).isEqualTo("{\"Calendar\":\"2026-07-02T00:30:00+02:00[Europe/Berlin]\"}");
    }

    /** As one for {@code java.time}. */
    public static final class TimeModule extends SimpleModule {
        private static final long serialVersionUID = 1;
    }

    /** The first codec may be made on a thread of the JVM, which knows no class of a program that brings its own class loader. */
    @Test
    void jsonHasTheModulesOfTheProgramOnWhicheverThreadItBegins(@TempDir Path directory) throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve("com.fasterxml.jackson.databind.Module"), TimeModule.class.getName());
        List<URL> program = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (Class<?> part : List.of(JsonCodec.class, TimeModule.class, SimpleModule.class, TypeReference.class, JsonProperty.class)) {
            program.add(part.getProtectionDomain().getCodeSource().getLocation());
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(program.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
            Field mapper = loader.loadClass(JsonCodec.class.getName()).getDeclaredField("MAPPER");
            mapper.setAccessible(true);
            Object modules = mapper.getType().getMethod("getRegisteredModuleIds").invoke(mapper.get(null));
            assertThat(modules).asString().contains(TimeModule.class.getName());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void futuresDoTheSame() {
        AsyncCache<User> later = users.async();
        later.put("7", ADA).toCompletableFuture().join();
        assertThat(later.get("7").toCompletableFuture()).isCompletedWithValue(ADA);
        // A lone node has nobody to wait for.
        Duration wait = keyspace.isStrong() ? Patience.TIME : Duration.ZERO;
        assertThat(later.putIfAbsent("7", BOB)).succeedsWithin(wait).isEqualTo(ADA);
        assertThat(later.replace("7", ADA, BOB)).succeedsWithin(wait).isEqualTo(true);
        assertThat(later.compute("7", (key, user) -> BOB.equals(user) ? ADA : null)).succeedsWithin(wait).isEqualTo(ADA);
        assertThat(later.update("7", user -> BOB)).succeedsWithin(wait).isEqualTo(BOB);
        later.putAll(Map.of("8", ADA), Duration.ofHours(1)).toCompletableFuture().join();
        assertThat(later.getAll(List.of("7", "8")).toCompletableFuture().join()).isEqualTo(Map.of("7", BOB, "8", ADA));
        assertThat(later.remove("7").toCompletableFuture().join().isDone()).isTrue();
        if (!keyspace.isStrong()) {
            node.advance(Duration.ofHours(2));
            assertThat(later.get("8").toCompletableFuture()).isCompletedWithValue(null);
        }
    }
}
