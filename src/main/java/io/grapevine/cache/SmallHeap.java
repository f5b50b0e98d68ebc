package io.grapevine.cache;

import io.grapevine.types.DocumentBudget;
import io.grapevine.types.Json;

/** Shrinks the limits of requests, queues and recent history, which are chosen for a heap of 256 MB or more. */
public final class SmallHeap {

    private static final long USUAL_BYTES = 240L << 20;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    /** What a node without entries takes, with its queues for peers. */
    private static final long NODE_BYTES = 24L << 20;

    /** Eviction leaves gaps in the pages of the entries. A large heap has room for more of them anyway. */
    private static final long MAX_GAP_BYTES = 10L << 20;

    private static final long MIN_FREE_BYTES = 12L << 20;

    /** The most values of a JSON text. Each takes about 100 bytes while it is parsed into a document. */
    public static final int MAX_JSON_VALUES =
            (int) Math.min(Json.MAX_VALUES, Math.max(HEAP_BYTES - (64L << 20), 32L << 20) / 512);

    /**
     * For data that takes far more memory than the request that creates it: about 4 MiB in a pod of 256 MiB, and 104 MiB
     * in one of 1 GiB.
     */
    public static final long EXPANDED_BYTES = Math.max(3L << 20, (HEAP_BYTES - (80L << 20)) / 6);

    /** What a command or patch may write that repeats a value in many places. */
    public static final DocumentBudget DOCUMENT_BUDGET = DocumentBudget.within(MAX_JSON_VALUES, EXPANDED_BYTES);

    private SmallHeap() {}

    /** The factor for the limits, 0 to 1. It is squared, because a node's fixed overhead does not shrink. */
    public static double share() {
        double ofUsual = Math.min(1, (double) Runtime.getRuntime().maxMemory() / USUAL_BYTES);
        return ofUsual * ofUsual;
    }

    /**
     * The heap that one request may take.
     *
     * @param usedBytes what the entries take
     */
    public static long freeBytes(long usedBytes) {
        long gapBytes = Math.min(usedBytes / 4, MAX_GAP_BYTES);
        return Math.max(MIN_FREE_BYTES, HEAP_BYTES - NODE_BYTES - usedBytes - gapBytes);
    }

    /** The most data that one request may bring or build. It is on the heap up to three times while it is converted. */
    public static long requestBytes(long usedBytes) {
        return freeBytes(usedBytes) / 3;
    }

    /**
     * The same for one Redis command. A collection that it writes is on the heap up to nine times, because each peer
     * may be fetching an earlier version, which is encoded and framed for it.
     */
    public static long commandBytes(long usedBytes) {
        return requestBytes(usedBytes) / 3;
    }

    public static long limit(long usualLimit) {
        return (long) (usualLimit * share());
    }
}
