package io.grapevine.protocol;

import io.grapevine.base.LongRangeSet;

/**
 * Encodes and decodes sets of numbers, relative to the lowest possible one, as a list of ranges or as a bitmap,
 * whichever is shorter. The lowest bit of the first byte tells which.
 *
 * <p>Neither form can express ranges that are out of order, overlap or touch.
 *
 * <h2>The bytes</h2>
 *
 * <p><b>{@code runs}</b>: a set of numbers, relative to the least number <i>b</i> that can be in it (1, if not said otherwise). The first varint is
 * <i>h</i>:
 *
 * <ul>
 * <li>0: nothing: the set is empty
 * <li>2k: k maximal runs, ascending: a varint (first number less the least possible: b, or the last of the run before plus 2), a varint (last number
 *     less first)
 * <li>2k + 1: a varint (the set's first number less b), then k bytes of bitmap: bit i of byte j is that first number + 8j + i. The first bit is set,
 *     the last byte is not 0
 * </ul>
 *
 * <p>A writer takes the shorter, the runs where they are equal.
 */
final class LongRangeSetCodec {

    private static final int BITMAP = 1;

    private LongRangeSetCodec() {}

    /** @param base the lowest possible number */
    static void write(ByteWriter out, LongRangeSet runs, long base) {
        int count = runs.rangeCount();
        out.countMemory(DecodeMemoryLimit.NUMBERS);
        out.elements(count, DecodeMemoryLimit.RUN);
        if (count == 0) {
            out.countMemory(DecodeMemoryLimit.RUN);
            out.u8(0);
            return;
        }
        if (runs.first(0) < base || runs.highest() > EnvelopeCodec.MAX_NUMBER) {
            String numbers = runs.first(0) + " to " + runs.highest();
            throw new IllegalArgumentException("numbers outside " + base + " to 2^60 - 1: " + numbers);
        }
        long bitmapBytes = (runs.highest() - runs.first(0) >>> 3) + 1;
        long bitmapFormBytes = ByteWriter.varintBytes(2 * bitmapBytes + BITMAP)
                + ByteWriter.varintBytes(runs.first(0) - base) + bitmapBytes;
        if (bitmapFormBytes < listFormBytes(runs, base)) {
            writeBitmap(out, runs, base, (int) bitmapBytes);
        } else {
            writeList(out, runs, base);
        }
    }

    private static long listFormBytes(LongRangeSet runs, long base) {
        int count = runs.rangeCount();
        long bytes = ByteWriter.varintBytes(2L * count);
        long least = base;
        for (int i = 0; i < count; i++) {
            bytes += ByteWriter.varintBytes(runs.first(i) - least);
            bytes += ByteWriter.varintBytes(runs.last(i) - runs.first(i));
            least = runs.last(i) + 2;
        }
        return bytes;
    }

    private static void writeList(ByteWriter out, LongRangeSet runs, long base) {
        int count = runs.rangeCount();
        out.varint(2L * count);
        long least = base;
        for (int i = 0; i < count; i++) {
            out.varint(runs.first(i) - least);
            out.varint(runs.last(i) - runs.first(i));
            least = runs.last(i) + 2;
        }
    }

    private static void writeBitmap(ByteWriter out, LongRangeSet runs, long base, int bitmapBytes) {
        out.varint(2L * bitmapBytes + BITMAP);
        out.varint(runs.first(0) - base);
        int at = out.zeros(bitmapBytes);
        if (at < 0) {
            return;
        }
        runs.forEach(number -> out.setBit(at, number - runs.first(0)));
    }

    /**
     * @param base the lowest allowed number, at least 1
     * @param max the highest allowed number, at most {@link EnvelopeCodec#MAX_NUMBER}
     */
    static LongRangeSet read(ByteReader in, long base, long max) throws MalformedDatagramException {
        in.countMemory(DecodeMemoryLimit.NUMBERS);
        long head = in.varint(0, 2L * in.remaining() + BITMAP);
        int count = (int) (head >>> 1);
        if (head == 0) {
            in.countMemory(DecodeMemoryLimit.RUN);
            return new LongRangeSet();
        }
        return (head & BITMAP) == 0 ? readList(in, base, max, count) : readBitmap(in, base, max, count);
    }

    /** Skips a set that will be read later. */
    static void skip(ByteReader in) throws MalformedDatagramException {
        long head = in.varint(0, 2L * in.remaining() + BITMAP);
        int count = (int) (head >>> 1);
        if ((head & BITMAP) == 0) {
            for (int i = 0; i < 2 * count; i++) {
                in.varint();
            }
        } else {
            in.varint();
            in.skip(count);
        }
    }

    private static LongRangeSet readList(ByteReader in, long base, long max, int count) throws MalformedDatagramException {
        if (count > in.remaining() / 2) {
            throw in.malformed(count + " ranges do not fit into the remaining bytes");
        }
        in.elements(count, DecodeMemoryLimit.RUN);
        long[] bounds = new long[2 * count];
        long least = base;
        for (int i = 0; i < count; i++) {
            if (least > max) {
                throw in.malformed("a range beyond " + max);
            }
            long first = least + in.varint(0, max - least);
            long last = first + in.varint(0, max - first);
            bounds[2 * i] = first;
            bounds[2 * i + 1] = last;
            least = last + 2;
        }
        return LongRangeSet.ofRanges(bounds);
    }

    private static LongRangeSet readBitmap(ByteReader in, long base, long max, int count) throws MalformedDatagramException {
        long start = base + in.varint(0, max - base);
        if (count == 0 || count > in.remaining()) {
            throw in.malformed("a bitmap cannot have " + count + " bytes here");
        }
        int at = in.skip(count);
        int lastByte = in.byteAt(at + count - 1);
        int highest = 8 * count - 1 - (Integer.numberOfLeadingZeros(lastByte) - 24);
        if ((in.byteAt(at) & 1) == 0 || lastByte == 0 || highest > max - start) {
            throw in.malformed("a bitmap that is longer than needed, or has numbers beyond " + max);
        }
        return runs(in, at, count, start);
    }

    /** Decodes a bitmap. The ranges that start in a byte are counted first: their bits are set and the next lower bit is not. */
    private static LongRangeSet runs(ByteReader in, int at, int count, long start) throws MalformedDatagramException {
        int runCount = 0;
        int before = 0;
        for (int i = 0; i < count; i++) {
            int bits = in.byteAt(at + i);
            runCount += Integer.bitCount(bits & ~(bits << 1 | before));
            before = bits >>> 7;
        }
        in.elements(runCount, DecodeMemoryLimit.RUN);
        long[] bounds = new long[2 * runCount];
        int run = 0;
        boolean inside = false;
        for (int bit = 0; bit < 8 * count; bit++) {
            boolean set = (in.byteAt(at + (bit >>> 3)) & 1 << (bit & 7)) != 0;
            if (set) {
                bounds[2 * run] = inside ? bounds[2 * run] : start + bit;
                bounds[2 * run + 1] = start + bit;
            } else if (inside) {
                run++;
            }
            inside = set;
        }
        return LongRangeSet.ofRanges(bounds);
    }
}
