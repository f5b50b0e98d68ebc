package io.grapevine.node.atomic;

/**
 * The state of a node's atomic keys at one moment.
 *
 * @param votes whether this node is one of the voters
 * @param isReady whether a majority of the voters is there and holds all atomic keys
 * @param named how many nodes {@code strong.voters} names, or else how many the nodes have chosen
 * @param present how many of them are there
 * @param running operations that run or wait at this node
 */
public record AtomicView(boolean votes, boolean isReady, int named, int present, int running, AtomicCounters counters) {

    /** Of a node without atomic keys. */
    public static final AtomicView NONE = new AtomicView(false, false, 0, 0, 0, new AtomicCounters());
}
