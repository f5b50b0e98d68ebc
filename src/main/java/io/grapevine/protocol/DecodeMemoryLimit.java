package io.grapevine.protocol;

/**
 * Limits the memory that a decoded envelope may take: {@link #FREE_BYTES}, plus almost four times the envelope's
 * length.
 *
 * <p>Small things on the wire are larger in memory. A dot in a list takes 1 byte there and 28 here; a byte of a bitmap
 * may hold four ranges, which take 64. So the reader adds up what it is about to allocate, and refuses an envelope that
 * exceeds the limit before it allocates more. The writer counts in the same way, so nothing that it writes is refused.
 * Datagrams never reach the limit: the densest 1,400 bytes take 90 KiB.
 *
 * <p>The limit does not apply to the blocks of a snapshot. They come from this node's own disk and have a checksum.
 *
 * <p>The sizes are those of a JVM with compressed pointers (a heap below 32 GB). They include the arrays that a list
 * discards while it grows.
 */
final class DecodeMemoryLimit {

    /** What any envelope may take, however short. */
    static final int FREE_BYTES = 126 << 10;
    private static final int PER_BYTE = 4;
    /** This part of the length is reserved for the table of origins, which has a place of 4 bytes for each 17 bytes of input. */
    private static final int TABLE_PART = 4;

    private static final int OBJECT = 24;
    private static final int ARRAY = 16;
    /** A place in a list that grows by half each time. */
    private static final int PLACE = 19;
    /** A place in a list whose length is known in advance. */
    static final int KNOWN_PLACE = 4;

    /** A list of unknown length, with its first array. */
    static final int LIST = 64;
    /** A message and its place in the envelope, without its lists and texts. */
    static final int MESSAGE = 104;
    static final int ORIGIN = 32;
    static final int DOT = 2 * OBJECT;
    /** A change in a delta, with its dot. */
    static final int ITEM = 32 + OBJECT + PLACE;
    /** An entry without its block. */
    static final int VERSION = 40 + OBJECT + PLACE;
    static final int MEMBER = 64 + PLACE;
    /** The traits of a member, with its list of labels and without their texts. */
    static final int TRAITS = 160;
    static final int ORIGIN_DIGEST = 32 + PLACE;
    /** A list of known length. */
    static final int SETS = 48;
    /** A set of dots and its place in such a list, without its numbers. */
    static final int SET = OBJECT + KNOWN_PLACE;
    static final int NUMBERS = OBJECT + ARRAY;
    static final int RUN = 16;
    /** A number in a list, without its place there. */
    static final int HASH = OBJECT;
    static final int IPV4_ADDRESS = 2 * OBJECT + 32;
    static final int IPV6_ADDRESS = 8 * OBJECT;

    private DecodeMemoryLimit() {}

    /** The most memory for the contents of an envelope of this length. */
    static long limit(long bytes) {
        return FREE_BYTES + PER_BYTE * bytes - bytes / TABLE_PART;
    }

    static long bytes(long length) {
        return ARRAY + length + 7 & ~7;
    }

    /** Text that is not ASCII is decoded in up to three steps, of which the last two take two bytes per character. */
    static long text(int utf8Bytes, boolean ascii) {
        return utf8Bytes == 0 ? 0 : OBJECT + (ascii ? bytes(utf8Bytes) : bytes(utf8Bytes) + 2 * bytes(2L * utf8Bytes));
    }
}
