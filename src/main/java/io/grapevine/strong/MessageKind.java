package io.grapevine.strong;

/** The first byte of each message. Several messages to one node travel in one envelope of the {@link Mailbox}. The order is part of the protocol. */
enum MessageKind {
    /** Whom the sender hears directly, and how often it has missed messages of the receiver: {@link Mailbox}. */
    PROBE,
    /** A {@link Status}. */
    STATUS,
    /** A message of MicroRaft: {@link RaftCodec}. */
    RAFT,
    /** A {@link Request}. */
    REQUEST,
    /** An {@link Answer}. */
    ANSWER,
    /** Asks for committed records, or for the next chunk of the state: {@link FeedClient}. */
    FETCH,
    /** Committed records: {@link FeedServer}. */
    RECORDS,
    /** A chunk of the state: {@link StateScan}. */
    CHUNK,
    /** Which writes to merged keys the sender has seen: {@link PrefixChanges}. */
    SEEN,
    /** The leader lets a voter stop, because it has made all changes that the voter's absence calls for: {@link Autopilot}. It has no fields. */
    RELEASE,
    /** An operator asks the receiver to force a new generation: {@link Recovery}. It has no fields. */
    RECOVER,
    /** A {@link BackupPart}. */
    BACKUP
}
