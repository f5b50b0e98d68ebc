package io.grapevine.crdt;

/** A rule that a history leaves out, to prove that the laws can fail. The test replicas implement this; the shipped code has no switch for it. */
enum LeftOut {
    /** A restarted process continues to number its writes under its old origin, from what its disk held. */
    ORIGIN,
    /** Concurrent writes are ordered by arrival. */
    ORDER,
    /** Dead dots are not remembered. */
    DEAD,
    /** Exchanges compare only which dots were seen, not which are live. */
    DIGEST,
    /** Messages do not carry the sender's clock. */
    HLC,
    /** An exchange marks dots dead before it has fetched the announced entries. */
    DEATHS,
    /** A range reports dots as seen that were written after its entries were read. */
    TORN,
    /** Live dots are marked dead without fetching what the other replica shows for the key. */
    COVER,
    /** Entries that become live on the other replica during an exchange are not sent. */
    CLOSE,
    /** If an entry was dead before it arrived, the dots that it replaced are marked dead without fetching what the sender shows for the key. */
    LATE,
    /** If an entry is known already, the dots that it replaced are ignored. */
    KILLS,
    /** A dot that is unknown on the other replica is taken for dead. */
    UNKNOWN,
    /** Of two entries under one dot, the first to arrive stays. */
    CONTENT,
    /** Expired entries become unknown without any record of their expiry. */
    EXPIRY,
    /** Shed entries become dead instead of unknown. */
    SHED,
    /** A stream reports the dots seen at its end instead of its beginning. */
    STREAM
}
