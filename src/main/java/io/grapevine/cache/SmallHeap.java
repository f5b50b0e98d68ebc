package io.grapevine.cache;

/** Shrinks the limits of queues and of recent history, which are chosen for a heap of 256 MB or more. */
public final class SmallHeap {

    private static final long USUAL_BYTES = 240L << 20;

    private SmallHeap() {}

    /** The factor for the limits, 0 to 1. It is squared, because a node's fixed overhead does not shrink. */
    public static double share() {
        double ofUsual = Math.min(1, (double) Runtime.getRuntime().maxMemory() / USUAL_BYTES);
        return ofUsual * ofUsual;
    }

    static long limit(long usualLimit) {
        return (long) (usualLimit * share());
    }
}
