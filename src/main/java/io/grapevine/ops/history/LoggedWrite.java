package io.grapevine.ops.history;

import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import org.jspecify.annotations.Nullable;

/** What the thread of the log gets to hear of one write, or of the log itself. It turns that into a record ({@link RecordEncoder}). */
final class LoggedWrite {

    /** What a record tells. */
    enum Kind {
        PUT,
        TOUCH,
        REMOVE,
        EVICT,
        /** The node has started. */
        START,
        /** The node was stopped, and has written all records. */
        STOP,
        /** Writes are missing here, because the log could not be written. */
        GAP,
        /** Old records are about to be deleted. */
        PRUNE
    }

    final Kind kind;
    final long wallMillis;
    /** The hybrid clock; 0 for the log itself. */
    final long clock;
    /** What was put or touched. */
    final @Nullable Entry entry;
    final long ttlNanos;
    /** The address of a key that was removed. */
    private final byte @Nullable [] address;
    final @Nullable Dot dot;
    final @Nullable String caller;
    /** How many writes are missing, 0 if nobody knows; or the number of the first record that stays. */
    final long number;
    /** The clock of the last write that is missing. */
    final long untilClock;

    private LoggedWrite(Kind kind, long wallMillis, long clock, @Nullable Entry entry, long ttlNanos, byte @Nullable [] address, @Nullable Dot dot,
            @Nullable String caller, long number, long untilClock) {
        this.kind = kind;
        this.wallMillis = wallMillis;
        this.clock = clock;
        this.entry = entry;
        this.ttlNanos = ttlNanos;
        this.address = address;
        this.dot = dot;
        this.caller = caller;
        this.number = number;
        this.untilClock = untilClock;
    }

    /** A put or a touch. */
    static LoggedWrite live(Kind kind, long wallMillis, long clock, Entry entry, long ttlNanos, @Nullable String caller) {
        return new LoggedWrite(kind, wallMillis, clock, entry, ttlNanos, null, null, caller, 0, 0);
    }

    static LoggedWrite removal(Kind kind, long wallMillis, long clock, byte[] address, Dot dot, @Nullable String caller) {
        return new LoggedWrite(kind, wallMillis, clock, null, 0, address, dot, caller, 0, 0);
    }

    static LoggedWrite gap(long wallMillis, long fromClock, long untilClock, long count) {
        return new LoggedWrite(Kind.GAP, wallMillis, fromClock, null, 0, null, null, null, count, untilClock);
    }

    /** @param number of the first record that stays, for {@link Kind#PRUNE} */
    static LoggedWrite ofLog(Kind kind, long wallMillis, long number) {
        return new LoggedWrite(kind, wallMillis, 0, null, 0, null, null, null, number, 0);
    }

    byte @Nullable [] address() {
        return address;
    }

    /** About how much memory it keeps from being freed. */
    int heldBytes() {
        return entry != null ? entry.blockLength() : address != null ? address.length : 0;
    }
}
