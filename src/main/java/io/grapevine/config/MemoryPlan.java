package io.grapevine.config;

/**
 * Divides the memory limit of a container among the heap, the network buffers and the rest of the JVM, and the heap
 * between the entries and everything else. The image applies the first step when it starts, and {@link ConfigReader}
 * the second.
 *
 * <pre>
 * limit       heap   of that, entries   buffers   JVM and threads
 * 256 MiB      104                40        16               136
 * 640 MiB      351                140       128               160
 *   1 GiB      704                422       128               192
 *   4 GiB    3,584              2,150       128               384
 * </pre>
 */
public final class MemoryPlan {

    /** The smallest limit for which there is a plan. */
    public static final long MIN_LIMIT_BYTES = 256L << 20;

    /**
     * The size of a client's socket buffers in a small container. Linux doubles it, so a thousand clients that upload
     * large values take about 24 MiB, for which the share of the JVM has room.
     */
    public static final int SMALL_SOCKET_BUFFER_BYTES = 12 << 10;

    /** The share of the heap for entries if a node may not be alone in it, and in earlier releases. */
    static final int SHARED_HEAP_PERCENT = 40;

    private static final long LIMIT_STEP_BYTES = 64L << 20;
    private static final long SMALL_BELOW_BYTES = 450L << 20;
    /** Classes, compiled code, the compilers, stacks, and a command line that {@code kubectl exec} starts. */
    private static final long JVM_BYTES = 128L << 20;
    /** The tables of G1 and of the kernel take about 4 % of the heap, and half that with the serial collector. */
    private static final int TABLES_DIVISOR = 16;

    private static final long BUFFER_BYTES = 128L << 20;
    /** What earlier releases gave the heap. No container of a size that they supported gets less. */
    private static final int EARLIER_HEAP_PERCENT = 55;
    /** When two full sides of a partition merge, the entries take 1.25 times their limit, or 75 % of the heap. */
    private static final int OWN_HEAP_PERCENT = 60;
    /** The node itself, the young generation, the requests of clients, and the queues for peers. */
    private static final long WORKING_BYTES = 280L << 20;
    /** A disk holds two snapshots and the one that is being written, each of up to 1.25 times the limit. */
    private static final int DISK_DIVISOR = 4;

    /** The JVM rounds the heap up to whole regions, which adds less than this fraction of it. */
    private static final int MAX_ROUNDING_DIVISOR = 128;

    private MemoryPlan() {}

    /** Whether the JVM has to save memory at the expense of speed. */
    public static boolean isSmall(long limitBytes) {
        return limitBytes < SMALL_BELOW_BYTES;
    }

    /** The direct memory, which holds what is read from sockets and what waits to be sent. */
    public static long bufferBytes(long limitBytes) {
        return isSmall(limitBytes) ? Math.max(limitBytes, MIN_LIMIT_BYTES) / 16 : BUFFER_BYTES;
    }

    public static long heapBytes(long limitBytes) {
        long limit = Math.max(limitBytes, MIN_LIMIT_BYTES);
        long tableBytes = isSmall(limit) ? limit / TABLES_DIVISOR / 2 : limit / TABLES_DIVISOR;
        long leftBytes = limit - JVM_BYTES - bufferBytes(limit) - tableBytes;
        long earlierBytes = limit / 100 * EARLIER_HEAP_PERCENT;
        return isSmall(limit) ? Math.min(leftBytes, earlierBytes) : Math.max(leftBytes, earlierBytes);
    }

    /** The smallest limit, in steps of 64 MiB, under which the default of {@code cache.maxBytes} is at least this. */
    public static long limitBytesFor(long entryBytes) {
        long limitBytes = Math.max(MIN_LIMIT_BYTES, entryBytes / LIMIT_STEP_BYTES * LIMIT_STEP_BYTES);
        while (entryBytes(limitBytes, heapBytes(limitBytes), 0, Long.MAX_VALUE) < entryBytes) {
            limitBytes += LIMIT_STEP_BYTES;
        }
        return limitBytes;
    }

    /** Whether a heap is no larger than that of the plan, which the JVM rounds up to its regions. */
    public static boolean fits(long heapBytes, long limitBytes) {
        return limitBytes >= MIN_LIMIT_BYTES && heapBytes <= heapBytes(limitBytes) + heapBytes / MAX_ROUNDING_DIVISOR;
    }

    /**
     * The default of {@code cache.maxBytes} for a node that has the heap to itself. It is at least what earlier
     * releases held in the same container, or with the same {@code -Xmx}.
     *
     * @param limitBytes that of the container; {@code Long.MAX_VALUE} without one
     * @param sourceBytes what the sources may take together
     * @param diskBytes the size of the file system with its snapshots; {@code Long.MAX_VALUE} without one
     */
    public static long entryBytes(long limitBytes, long heapBytes, long sourceBytes, long diskBytes) {
        boolean isPlanned = heapBytes >= heapBytes(limitBytes) >> 20 << 20 && fits(heapBytes, limitBytes);
        long earlierBytes = isPlanned ? Math.min(heapBytes, limitBytes / 100 * EARLIER_HEAP_PERCENT) : heapBytes;
        long roomBytes = Math.min(heapBytes / 100 * OWN_HEAP_PERCENT, heapBytes - WORKING_BYTES) - sourceBytes;
        return Math.max(earlierBytes / 100 * SHARED_HEAP_PERCENT, Math.min(roomBytes, diskBytes / DISK_DIVISOR));
    }
}
