package io.grapevine.strong.raft;

/** What a batch of a log segment consists of. Each item begins with its ordinal, so the order is part of the format. A {@code BatchStamp} ends the batch. */
public enum LogItem {

    /** A {@code SegmentHeader}. The items that follow it in the first batch repeat all that Raft has stored, so a segment needs no earlier one. */
    HEADER,
    /** The voters as the node knows them, which is all that it has of them while it is no member of the Raft group. */
    VOTERS,
    /** The node begins an empty Raft log under this identity. */
    JOINED,
    /** The node has given up its Raft log and its identity. */
    LEFT,
    /** The current term, and the vote in it. */
    TERM,
    /** An entry of the Raft log. */
    ENTRY,
    /** The Raft log ends before this index. */
    TRUNCATED,
    /** The Raft log begins after this index and term, with these members. */
    COMPACTED,
    /** The node has applied its Raft log up to this index. */
    COMMITTED,
    /**
     * A committed record from the feed, with its index. Without a record, the entries up to that index only changed the
     * voters. A negative index is the negated clock skew of the batch's stamp in milliseconds: see {@code Downtime}.
     */
    FED,
    /** The node has stopped in order, and has acknowledged nothing that is not in the log. */
    CLOSED
}
