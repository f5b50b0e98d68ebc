package io.grapevine.types;

import io.grapevine.base.BytePatch;
import org.jspecify.annotations.Nullable;

/**
 * A patch between two encoded values, whose length does not depend on how many writers they have had.
 *
 * <p>{@link ValueWriter} counts the timestamps of cells, setters and slots back from the newest write, so one addition
 * changes the bytes of every slot. The <em>stable form</em> counts each of them forward from its writer's first write,
 * and is otherwise the same. The patch is between stable forms. Nodes never store that form, because digests and older
 * releases depend on the encoded bytes.
 */
public final class StablePatch {

    /** With fewer writers, the conversions cost more than they save. */
    static final int MIN_WRITERS = 8;

    /** The longest stable form. It limits the time that a patch takes under the node's lock. */
    static final int MAX_BYTES = 2 << 20;

    private StablePatch() {}

    /** Whether the value that is encoded from this index on has enough writers. Reads only its first two bytes. */
    public static boolean suits(byte[] bytes, int from) {
        return from + 1 < bytes.length && Byte.toUnsignedInt(bytes[from + 1]) >= MIN_WRITERS;
    }

    /**
     * Computes a patch; null if it would exceed {@code maxBytes}, or if a value is unreadable.
     *
     * @param offset where the value begins in both arrays. The patch covers the bytes before it too
     */
    public static @Nullable BytePatch between(byte[] earlier, byte[] later, int offset, int maxBytes) {
        try {
            byte[] from = new Conversion(earlier, offset, Form.STABLE).run();
            byte[] to = new Conversion(later, offset, Form.STABLE).run();
            return to.length > MAX_BYTES ? null : BytePatch.withRepeats(from, to, maxBytes);
        } catch (InvalidValueException e) {
            return null;
        }
    }

    /** Returns the later array; null if the patch does not fit. The caller has to verify the result by a hash. */
    public static byte @Nullable [] apply(BytePatch patch, byte[] earlier, int offset) {
        try {
            byte[] stable = patch.applyWithin(new Conversion(earlier, offset, Form.STABLE).run(), MAX_BYTES);
            return stable == null || stable.length < offset ? null : new Conversion(stable, offset, Form.STORED).run();
        } catch (InvalidValueException e) {
            return null;
        }
    }

    private enum Form {
        STORED,
        STABLE
    }

    /** Rewrites the timestamps of a value, and copies all bytes between them. */
    private static final class Conversion {

        private final byte[] bytes;
        private final Form target;
        private final ValueReader in;
        private final ValueWriter out;
        private final Writers writers;
        private int copiedBytes;
        private long cellTimestamp;

        Conversion(byte[] bytes, int offset, Form target) throws InvalidValueException {
            this.bytes = bytes;
            this.target = target;
            in = new ValueReader(bytes, offset, bytes.length);
            out = new ValueWriter(Writers.NONE, bytes.length);
            in.readType();
            writers = in.readWriters();
        }

        byte[] run() throws InvalidValueException {
            for (int fields = in.readFieldCount(); fields > 0; fields--) {
                in.skipText();
                int head;
                do {
                    head = in.u8();
                    cell(head);
                } while ((head & ValueWriter.MORE) != 0);
            }
            out.raw(bytes, copiedBytes, bytes.length);
            return out.bytes();
        }

        private void cell(int head) throws InvalidValueException {
            if ((head & ValueWriter.SAME_WRITE) == 0) {
                int writer = in.writer();
                cellTimestamp = timestamp(writer, writers.last(writer));
            }
            in.skipCellText(head);
            if ((head & ValueWriter.SUM) != 0) {
                int setter = (int) in.varint(0, writers.size());
                if (setter > 0) {
                    timestamp(setter - 1, cellTimestamp);
                }
                for (int slots = in.readSlotCount(); slots > 0; slots--) {
                    timestamp(in.writer(), cellTimestamp);
                    in.skipTimestamp();
                    in.skipNumber();
                }
            }
        }

        /** Converts and returns the next timestamp, which the stored form counts back from {@code newest}. */
        private long timestamp(int writer, long newest) throws InvalidValueException {
            out.raw(bytes, copiedBytes, in.position());
            long since = writers.since(writer);
            long timestamp = target == Form.STABLE ? in.before(newest, since) : in.after(since);
            out.distance(target == Form.STABLE ? since : newest, timestamp);
            copiedBytes = in.position();
            return timestamp;
        }
    }
}
