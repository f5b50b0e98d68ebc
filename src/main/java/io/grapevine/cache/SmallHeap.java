package io.grapevine.cache;

/** Shrinks the limits of queues and of recent history, which are chosen for a heap of 256 MB or more. */
public final class SmallHeap {

    private static final long USUAL_BYTES = 240L << 20;

    private SmallHeap() {}

    /** From 0 to 1. The node's own memory is fixed, so the room falls faster than the heap. */
    public static double share() {
        double ofUsual = Math.min(1, (double) Runtime.getRuntime().maxMemory() / USUAL_BYTES);
        return ofUsual * ofUsual;
    }

    static long limit(long usualLimit) {
        return (long) (usualLimit * share());
    }
}
