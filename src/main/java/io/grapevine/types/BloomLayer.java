package io.grapevine.types;

import org.jspecify.annotations.Nullable;

/**
 * A layer of a filter: which part of an element's hash it keeps, and where. Layers with equal parts are the same one, so elements that two nodes have added apart
 * come together.
 *
 * @param number from 0
 * @param bucketBits how many bits of the hash choose one of its buckets
 * @param hashBits how many more bits the bucket keeps
 */
record BloomLayer(int number, int bucketBits, int hashBits) {

    /** How many elements a bucket has at least when the layer is full; at most twice as many. */
    private static final int LEAST_IN_BUCKET = 8;
    /** How many times more elements than its capacity a layer can take before it has more errors than promised. */
    private static final int RESERVE = 16;

    /** Layers with more buckets are filled in {@linkplain #stage stages}. */
    private static final int FIRST_STAGE_BITS = 12;
    private static final int MOST_IN_STAGE_BUCKET = 48;
    private static final int HEAD = 3;
    private static final int MAX_BUCKET_BITS = 40;

    /** The layer of a filter with these settings. All layers together keep the promised error rate: each gets 1/2, 1/6, 1/12, 1/20 … of it. */
    static BloomLayer of(BloomSettings settings, int number) {
        long capacity = settings.capacity(number);
        int bucketBits = 0;
        while (capacity >> bucketBits >= 2 * LEAST_IN_BUCKET) {
            bucketBits++;
        }
        double inBucket = Math.scalb((double) capacity, -bucketBits);
        double least = inBucket * RESERVE * (number + 1) * (number + 2) / settings.errorRate();
        int hashBits = PackedHashes.MIN_BITS;
        while (hashBits < PackedHashes.MAX_BITS && Math.scalb(1.0, hashBits) < least) {
            hashBits++;
        }
        return new BloomLayer(number, bucketBits, hashBits);
    }

    /**
     * The shape in which this layer keeps its next element, if it has so many. A bucket takes over 20 bytes, so a large layer begins with few buckets, and
     * takes four times as many each time these are full. It keeps one more bit of each hash for each bit less that chooses the bucket, so the error rate is the
     * same.
     */
    BloomLayer stage(long elements) {
        long room = 0;
        for (int bits = FIRST_STAGE_BITS; bits < bucketBits; bits += 2) {
            int keptBits = hashBits + bucketBits - bits;
            room += keptBits <= PackedHashes.MAX_BITS ? (long) MOST_IN_STAGE_BUCKET << bits : 0;
            if (elements < room) {
                return new BloomLayer(number, bits, keptBits);
            }
        }
        return this;
    }

    /** Whether both are stages of one layer. */
    boolean isSameLayer(BloomLayer other) {
        return equals(other) || number == other.number && bucketBits + hashBits == other.bucketBits + other.hashBits
                && Math.min(bucketBits, other.bucketBits) >= FIRST_STAGE_BITS;
    }

    /** The name of the field with the bucket of an element. */
    byte[] bucket(BloomHash hash) {
        byte[] name = new byte[HEAD + indexBytes(bucketBits)];
        name[0] = (byte) number;
        name[1] = (byte) bucketBits;
        name[2] = (byte) hashBits;
        long index = hash.bucket(bucketBits);
        for (int i = name.length - 1; i >= HEAD; i--) {
            name[i] = (byte) index;
            index >>>= Byte.SIZE;
        }
        return name;
    }

    /** The layer to which the field with this name belongs; null if it is no bucket. */
    static @Nullable BloomLayer read(byte[] name) {
        if (name.length < HEAD || name[0] < 0 || name[1] < 0 || name[1] > MAX_BUCKET_BITS
                || name[2] < PackedHashes.MIN_BITS || name[2] > PackedHashes.MAX_BITS || name.length != HEAD + indexBytes(name[1])) {
            return null;
        }
        int unused = indexBytes(name[1]) * Byte.SIZE - name[1];
        return unused == 0 || (name[HEAD] & 0xff) >> Byte.SIZE - unused == 0 ? new BloomLayer(name[0], name[1], name[2]) : null;
    }

    private static int indexBytes(int bits) {
        return (bits + Byte.SIZE - 1) / Byte.SIZE;
    }
}
