package io.grapevine.types;

import io.grapevine.base.Slice;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An item for trees in tests, ordered by its number.
 *
 * @param version of the item, which the order does not look at
 * @param bytes that it takes besides
 */
record Numbered(int number, int version, int bytes) implements Packable<Numbered> {

    /** Counts comparisons and items that were packed or unpacked, as a measure of work that does not depend on the machine. */
    static final AtomicInteger WORK = new AtomicInteger();

    private static final Packing<Numbered> PACKING = new Packing<>() {
        @Override
        public Packing<Numbered> including(Numbered item) {
            return this;
        }

        @Override
        public boolean isCrowded(int items) {
            return false;
        }

        @Override
        public void write(GrowingBytes out, Numbered item) {
            WORK.incrementAndGet();
            out.signed(item.number);
            out.signed(item.version);
            out.text(new byte[item.bytes]);
        }

        @Override
        public Numbered read(ByteCursor in) {
            WORK.incrementAndGet();
            return new Numbered((int) in.signed(), (int) in.signed(), in.text().length);
        }

        @Override
        public void name(byte[] bytes, int at, Slice name) {
            throw new UnsupportedOperationException("numbers have no names");
        }

        @Override
        public int compare(Numbered probe, byte[] bytes, int at) {
            WORK.incrementAndGet();
            return Integer.compare(probe.number, (int) new ByteCursor(bytes, at).signed());
        }
    };

    Numbered(int number) {
        this(number, 0, 8);
    }

    @Override
    public byte[] name() {
        throw new UnsupportedOperationException("numbers have no names");
    }

    @Override
    public boolean hasLongName() {
        return bytes > Leaf.MAX_PACKED_NAME_BYTES && number % 2 == 0;
    }

    @Override
    public Numbered guide() {
        return this;
    }

    @Override
    public int sameBeginning(Numbered other) {
        return 0;
    }

    /** Sometimes equal for different numbers. */
    @Override
    public long head(int from) {
        return number / 3;
    }

    @Override
    public Packing<Numbered> packing() {
        return PACKING;
    }

    @Override
    public int packedBytes() {
        return bytes + 8;
    }

    @Override
    public boolean isSame(Numbered other) {
        return equals(other);
    }

    @Override
    public int compareTo(Numbered other) {
        WORK.incrementAndGet();
        return Integer.compare(number, other.number);
    }
}
