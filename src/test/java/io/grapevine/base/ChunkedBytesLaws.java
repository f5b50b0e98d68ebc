package io.grapevine.base;

import static io.grapevine.base.ChunkedBytes.CHUNK_BYTES;
import static io.grapevine.base.ChunkedBytes.MAX_ARRAY_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A stored byte string behaves like the array that it was made of. */
final class ChunkedBytesLaws {

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<byte[]> arrays = List.of(bytes(1), bytes(MAX_ARRAY_BYTES), bytes(MAX_ARRAY_BYTES + 1),
            bytes(3 * CHUNK_BYTES - 1), bytes(3 * CHUNK_BYTES), bytes(3 * CHUNK_BYTES + 1), bytes(530_000));

    /** Digests have to match those of releases that store one array. */
    @Test
    void hashesAreThoseOfTheArray() {
        Hasher64 keyed = Hashing.polymurHash2_0(0, 1, 2);
        for (byte[] array : arrays) {
            assertThat(ContentHash.ofStored(ChunkedBytes.store(array))).isEqualTo(ContentHash.of(array));
            assertThat(ChunkedBytes.hash(ChunkedBytes.store(array), keyed)).isEqualTo(keyed.hashBytesToLong(array));
        }
    }

    @Test
    void rangesAreThoseOfTheArray() {
        for (byte[] array : arrays) {
            Object stored = ChunkedBytes.store(array);
            assertThat(ChunkedBytes.array(stored)).isEqualTo(array).isSameAs(ChunkedBytes.array(stored));
            for (int i = 0; i < 100; i++) {
                int to = nearBoundary(array.length);
                int from = nearBoundary(to);
                ByteBuffer joined = ByteBuffer.allocate(to - from);
                Arrays.stream(ChunkedBytes.buffers(stored, from, to)).forEach(joined::put);
                assertThat(Arrays.copyOfRange(array, from, to))
                        .isEqualTo(joined.array()).isEqualTo(ChunkedBytes.copyOfRange(stored, from, to));
            }
        }
    }

    @Test
    void aPrefixAndARangeGiveTheChunksOfTheirConcatenation() {
        byte[] source = bytes(7 * CHUNK_BYTES);
        for (int i = 0; i < 200; i++) {
            byte[] prefix = bytes(nearBoundary(CHUNK_BYTES));
            int from = random.nextInt(CHUNK_BYTES);
            int length = Math.max(MAX_ARRAY_BYTES + 1, nearBoundary(6 * CHUNK_BYTES));
            int count = length - prefix.length;
            byte[] whole = ByteBuffer.allocate(length).put(prefix).put(source, from, count).array();
            ChunkedBytes chunks = ChunkedBytes.of(prefix, source, from, from + count);
            assertThat(ChunkedBytes.array(chunks)).isEqualTo(whole);
            assertThat(ContentHash.ofStored(chunks)).isEqualTo(ContentHash.of(whole));
        }
    }

    @Test
    void theOrderIsThatOfTheArrays() {
        for (byte[] array : arrays) {
            Object stored = ChunkedBytes.store(array);
            for (int i = 0; i < 100; i++) {
                byte[] other = Arrays.copyOf(array, random.nextBoolean() ? array.length : 1 + nearBoundary(array.length));
                other[nearBoundary(other.length - 1)] ^= (byte) (random.nextBoolean() ? 0 : 0x80);
                Object form = random.nextBoolean() ? other : ChunkedBytes.store(other);
                assertThat(Integer.signum(Arrays.compareUnsigned(array, other)))
                        .isEqualTo(Integer.signum(ChunkedBytes.compare(stored, form)))
                        .isEqualTo(-Integer.signum(ChunkedBytes.compare(form, stored)));
                assertThat(ChunkedBytes.equal(stored, form)).isEqualTo(Arrays.equals(array, other));
            }
        }
    }

    private int nearBoundary(int max) {
        return Math.max(0, Math.min(max, random.nextInt(max / CHUNK_BYTES + 2) * CHUNK_BYTES + random.nextInt(-1, 2)));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
