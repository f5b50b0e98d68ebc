package io.grapevine.crdt;

/**
 * The two timestamps of a new value, which differ only at a stale node.
 *
 * @param rank decides which of two values wins
 * @param creation decides which removals came after the value, and whether an absent member can hold it
 */
public record Beginning(long rank, long creation) {}
