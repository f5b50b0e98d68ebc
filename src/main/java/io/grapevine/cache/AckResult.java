package io.grapevine.cache;

/**
 * How many members held a write when its caller stopped waiting. The write is not undone in any case.
 *
 * @param count the members that held it, the node that wrote it included
 * @param needed how many were asked for
 */
public record AckResult(int count, int needed) {

    /** Whether as many members held it as were asked for. */
    public boolean isReached() {
        return count >= needed;
    }
}
