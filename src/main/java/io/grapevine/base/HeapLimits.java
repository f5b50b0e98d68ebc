package io.grapevine.base;

/** Limits for data that takes far more memory than the request that creates it. They hold in a full node too. */
public final class HeapLimits {

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** A sixth of the heap beyond 80 MiB: about 4 MiB in a pod of 256 MiB, and 104 MiB in one of 1 GiB. */
    public static final long EXPANDED_BYTES = Math.max(3L << 20, (HEAP_BYTES - (80L << 20)) / 6);

    /** Each JSON value takes about 100 bytes while it is written to a document. */
    public static final long JSON_VALUES = HEAP_BYTES / 512;

    private HeapLimits() {}
}
