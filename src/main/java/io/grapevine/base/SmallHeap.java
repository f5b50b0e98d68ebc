package io.grapevine.base;

/** Shrinks the limits of queues and of recent history, which are chosen for a heap of 256 MB or more. */
public final class SmallHeap {

    private static final long USUAL_BYTES = 240L << 20;

    private SmallHeap() {}

    /** The limit for this process. The node's own memory is fixed, so the room falls faster than the heap. */
    public static long limit(long usualLimit) {
        double share = Math.min(1, (double) Runtime.getRuntime().maxMemory() / USUAL_BYTES);
        return (long) (usualLimit * share * share);
    }
}
