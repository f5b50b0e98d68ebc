package io.grapevine.strong.group;

/** Whether nodes that have lost the quorum continue with a new generation, although the missing voters may only be partitioned ({@code redis.oneWriterAcks}). */
public enum QuorumPolicy {
    /** They never do: the field is {@code majority}. */
    MAJORITY,
    /** Only in a cluster of two nodes without named voters: the field is not set. */
    MAJORITY_UNLESS_TWO_NODES,
    /** They always do: the field is {@code reachable}. */
    REACHABLE
}
