package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.management.ThreadMXBean;
import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Slow;
import io.grapevine.types.InvalidValueException;
import io.grapevine.types.ListValue;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A value of any type that could be written can be read, shrunk and removed, however many elements it has and wherever they were added. */
final class ValueSizeLaws {

    private static final byte[] KEY = "k".getBytes(UTF_8);
    private static final long MAX_BYTES = 256 << 20;

    private static CacheSettings limitedTo(int maxCollectionBytes) {
        return new CacheSettings(1 << 20, maxCollectionBytes, WriteOptions.FOREVER, true);
    }

    /** On its way down, the value has many elements, then a few long ones, then a few short ones: each representation in turn. */
    @Slow
    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#collections")
    void aCollectionCanBeFilledAndDrainedElementByElement(TypedValue.Type type) {
        InMemoryCluster cluster = new InMemoryCluster(1, 2, MAX_BYTES, limitedTo(64 << 20));
        Elements.add(cluster.cache(0), KEY, type, 0, 135, 10_000);
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(1), KEY)).isEqualTo(Elements.range(0, 135));
        for (int left = 134; left >= 0; left--) {
            Elements.removeFirst(cluster.cache(1), KEY, type);
            if (left % 23 == 0) {
                cluster.awaitEqual();
                assertThat(Elements.shown(cluster.cache(0), KEY).cardinality()).isEqualTo(left);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#collections")
    void aCollectionThatMergesPastItsLimitCanStillShrink(TypedValue.Type type) {
        for (int elementBytes : new int[] {30, 3_000}) {
            InMemoryCluster cluster = new InMemoryCluster(2, 2, MAX_BYTES, limitedTo(20_000));
            Elements.add(cluster.cache(0), KEY, type, 0, 1, elementBytes);
            cluster.awaitEqual();
            cluster.isolate(1);
            int count = fill(cluster.cache(1), type, fill(cluster.cache(0), type, 1, elementBytes), elementBytes);
            cluster.heal();
            cluster.awaitEqual();

            ByteKeyCache cache = cluster.cache(0);
            assertThat(Elements.shown(cache, KEY)).isEqualTo(Elements.range(0, count));
            assertThatThrownBy(() -> Elements.add(cache, KEY, type, count, count + 1, 0)).hasMessageEndingWith("allowed: at most 20000 (cache.maxCollectionBytes)");
            assertThat(cache.touch(KEY, Duration.ofHours(1).toNanos(), Precondition.NONE).status()).isEqualTo(WriteResult.Status.REPLACED);
            byte[] other = "renamed".getBytes(UTF_8);
            cache.values().replace(other, cache.values().get(KEY, Elements.empty(type)), WriteOptions.FOREVER);
            assertThat(Elements.shown(cache, other)).isEqualTo(Elements.range(0, count));
            for (int i = 0; i < count; i++) {
                Elements.removeFirst(cache, KEY, type);
            }
            cluster.awaitEqual();
            assertThat(Elements.shown(cluster.cache(1), KEY).stream()).isEmpty();
        }
    }

    /** Adds elements until one is refused, and returns the number of that one. */
    private static int fill(ByteKeyCache cache, TypedValue.Type type, int first, int elementBytes) {
        for (int number = first;; number++) {
            int next = number;
            Throwable refusal = catchThrowable(() -> Elements.add(cache, KEY, type, next, next + 1, elementBytes));
            if (refusal != null) {
                assertThat(refusal).hasMessageContaining("cache.maxCollectionBytes");
                return number;
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#allTypes")
    void aValueCanBeReadAndRemovedAfterItsLimitWasLowered(TypedValue.Type type) {
        LoneNode node = new LoneNode();
        Elements.add(new ByteKeyCache(node.driver(), limitedTo(1 << 20)), KEY, type, 0, 20, 100);
        ByteKeyCache lowered = new ByteKeyCache(node.driver(), new CacheSettings(1, 1, WriteOptions.FOREVER, true));
        assertThat(Elements.shown(lowered, KEY)).isEqualTo(Elements.range(0, 20));
        if (Elements.isCollection(type)) {
            Elements.removeFirst(lowered, KEY, type);
            assertThat(Elements.shown(lowered, KEY).cardinality()).isEqualTo(19);
        }
        assertThat(lowered.remove(KEY, Precondition.NONE).status()).isEqualTo(WriteResult.Status.REMOVED);
        assertThat(lowered.size()).isZero();
    }

    @Test
    void consumersOfAFullStreamCanNoteWhatTheyHaveRead() {
        ByteKeyCache cache = new ByteKeyCache(new LoneNode().driver(), limitedTo(20_000));
        fill(cache, TypedValue.Type.STREAM, 0, 30);
        byte[] name = "pending".getBytes(UTF_8);
        cache.values().change(KEY, StreamValue.EMPTY, (stream, write) -> stream.withNotes(write, List.of(name), List.of(new byte[1_000])));
        assertThat(cache.values().get(KEY, StreamValue.EMPTY).note(name)).hasSize(1_000);
    }

    @Test
    void takingOneOfAFewLongElementsDoesNotCopyTheOthers() {
        ByteKeyCache cache = new ByteKeyCache(new LoneNode().driver(), limitedTo(64 << 20));
        Elements.add(cache, KEY, TypedValue.Type.LIST, 0, 40, 500_000);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Elements.removeFirst(cache, KEY, TypedValue.Type.LIST);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2_000_000);
    }

    @Test
    void peersGetOnlyTheLongElementThatIsAdded() {
        InMemoryCluster cluster = new InMemoryCluster(3, 3, 100 << 20, limitedTo(64 << 20));
        Elements.add(cluster.cache(0), KEY, TypedValue.Type.LIST, 0, 20, 500_000);
        cluster.awaitEqual();
        long before = cluster.streamedBytes();
        for (int i = 20; i < 25; i++) {
            Elements.add(cluster.cache(i % 3), KEY, TypedValue.Type.LIST, i, i + 1, 500_000);
            cluster.awaitEqual();
        }
        assertThat(cluster.streamedBytes() - before).as("five elements to two peers").isBetween(5_000_000L, 6_000_000L);
    }

    /** Digests depend on the representation, so the node that writes a value and those that decode it have to choose the same one. */
    @Test
    void writerAndReaderAgreeOnWhichValuesAreLarge() throws InvalidValueException {
        for (int length = TypedValue.LARGE_TEXT_BYTES - 80; length < TypedValue.LARGE_TEXT_BYTES + 20; length += 3) {
            TypedValue value = ListValue.EMPTY.addLast(Write.LATER, List.of(new byte[length], "1234567890123456789".getBytes(UTF_8)));
            byte[] encoded = value.encode();
            TypedValue large = TypedValue.decodeLarge(TypedValue.Type.LIST, encoded, 0, encoded.length);
            assertThat(large != null).as("%d bytes", length).isEqualTo(value.isLarge());
            if (length > TypedValue.LARGE_TEXT_BYTES) {
                assertThat(requireNonNull(large).contentHash()).isEqualTo(value.contentHash());
            }
        }
    }
}
