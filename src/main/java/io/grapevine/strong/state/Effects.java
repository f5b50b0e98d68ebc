package io.grapevine.strong.state;

import io.grapevine.base.BytePatch;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes what commands have done, and does the same on other nodes. The log holds effects and not commands, so scripts, random picks and clocks need not be
 * deterministic.
 *
 * <p>Each effect begins with its kind. Entries are named by their numbers, which are equal on all nodes. A ttl is the time left at a moment that the reader
 * knows: when the record was made, or the chunk was read.
 */
public final class Effects {

    /** The last number that the leader has issued. */
    public static final int LAST_NUMBER = 1;
    /** A row of the {@link ReplyTable}. */
    public static final int REPLY = 2;
    /** A new {@link PrefixSet}, and the origin under which the keys of dropped prefixes become merged entries. */
    public static final int PREFIXES = 3;

    /** A new {@link Ancestry}. */
    public static final int ANCESTRY = 16;

    private static final int PUT = 4;
    private static final int REMOVE = 5;
    /** The same value with another ttl. */
    private static final int TOUCH = 6;
    /** A value that is held as bytes, as the difference to the entry that it replaces. */
    private static final int PATCH = 7;
    /** The same for a collection of many elements. */
    private static final int EDIT = 8;

    /** Shorter values are sent whole. */
    private static final int MIN_PATCHED_BYTES = 256;
    private static final List<RemovalCause> CAUSES = List.of(RemovalCause.REMOVED, RemovalCause.EXPIRED, RemovalCause.EVICTED);

    private Effects() {}

    /** Writes the shortest effect that turns one entry into another one. They have the same key, unless they share a large value. */
    public static void writeChange(Output out, @Nullable Entry before, Entry after, long baseNanos) {
        if (before == null || !writeDifference(out, before, after, baseNanos)) {
            writePut(out, after, baseNanos);
        }
    }

    /** About how many bytes {@link #writeChange} writes. */
    public static long changeBytes(@Nullable Entry before, Entry after) {
        Output difference = new Output(64);
        return before != null && writeDifference(difference, before, after, 0) ? difference.size() : after.wholeBytes();
    }

    static void writePut(Output out, Entry entry, long baseNanos) {
        Object block = entry.largeValue() == null ? entry.storedBlock() : entry.wholeBlock();
        writeHead(out, PUT, entry, baseNanos).sharedBytes(block);
    }

    public static void writePut(Output out, long number, long timestamp, long deadlineNanos, byte[] block, long baseNanos) {
        writeHead(out.u8(PUT), number, timestamp, deadlineNanos, baseNanos).bytes(block);
    }

    public static void writeRemoval(Output out, Entry entry, RemovalCause cause) {
        out.u8(REMOVE).i64(entry.number()).u8(CAUSES.indexOf(cause));
    }

    private static boolean writeDifference(Output out, Entry before, Entry after, long baseNanos) {
        LargeValue earlier = before.largeValue();
        LargeValue later = after.largeValue();
        if (before.timestamp() == after.timestamp() && earlier == later && before.hasSameBlock(after)) {
            writeHead(out, TOUCH, after, baseNanos).i64(before.number());
            return true;
        }
        if (earlier != null && later != null && before.isSameType(after)) {
            byte[] changes = later.changesSince(earlier, after.wholeBytes() / 2);
            if (changes != null) {
                writeHead(out, EDIT, after, baseNanos).i64(before.number()).bytes(after.block()).bytes(changes);
            }
            return changes != null;
        }
        int length = after.blockLength();
        BytePatch patch = earlier != null || later != null || length < MIN_PATCHED_BYTES ? null : BytePatch.between(before.wholeBlock(), after.wholeBlock(), length / 2);
        if (patch != null) {
            writeHead(out, PATCH, after, baseNanos).i64(before.number()).i32(length).bytes(patch.steps());
        }
        return patch != null;
    }

    private static Output writeHead(Output out, int kind, Entry entry, long baseNanos) {
        return writeHead(out.u8(kind), entry.number(), entry.timestamp(), entry.deadlineNanos(), baseNanos);
    }

    private static Output writeHead(Output out, long number, long timestamp, long deadlineNanos, long baseNanos) {
        return out.i64(number).i64(timestamp).i64(deadlineNanos == VersionedEntry.FOREVER ? deadlineNanos : deadlineNanos - baseNanos);
    }

    /**
     * Applies an effect on an entry, whose kind was read.
     *
     * @throws IllegalStateException if this node lacks the entry that the effect changes
     */
    static void apply(int kind, Input in, StrongEntries entries, Now now, long baseNanos) {
        if (kind == REMOVE) {
            entries.remove(now, existing(entries, in.i64()), CAUSES.get(in.u8()));
        } else {
            entries.install(now, readEntry(kind, in, entries, baseNanos));
        }
    }

    /** Reads an entry of a chunk or a backup. These refer to no other entry, so this needs no lock. */
    public static Entry readPut(int kind, Input in, StrongEntries entries, long baseNanos) {
        if (kind != PUT) {
            throw new IllegalArgumentException("the kind of a whole entry is " + kind + "; allowed: " + PUT);
        }
        return readEntry(kind, in, entries, baseNanos);
    }

    /** Reads the entry that an effect writes, without installing it. */
    public static Entry readEntry(int kind, Input in, StrongEntries entries, long baseNanos) {
        long number = in.i64();
        long timestamp = in.i64();
        long leftNanos = in.i64();
        long deadlineNanos = leftNanos == VersionedEntry.FOREVER ? leftNanos : baseNanos + leftNanos;
        if (kind == PUT) {
            return entries.create(number, timestamp, deadlineNanos, in.bytes(), null);
        }
        Entry before = existing(entries, in.i64());
        LargeValue earlier = before.largeValue();
        return switch (kind) {
            case TOUCH -> entries.withContentOf(before, number, timestamp, deadlineNanos);
            case PATCH -> {
                int length = in.i32();
                yield entries.create(number, timestamp, deadlineNanos, fitting(new BytePatch(in.bytes()).apply(before.block(), length)), null);
            }
            case EDIT -> entries.create(number, timestamp, deadlineNanos, in.bytes(), fitting(fitting(earlier).changed(in.bytes())));
            default -> throw new IllegalArgumentException("an effect has the unknown kind " + kind);
        };
    }

    private static Entry existing(StrongEntries entries, long number) {
        return fitting(entries.get(number));
    }

    private static <T> T fitting(@Nullable T found) {
        if (found == null) {
            throw new IllegalStateException("a record of the log does not fit the strong entries of this node");
        }
        return found;
    }

    /**
     * Whether the effects of a record change a key or a lock, other than by expiry or eviction. Such changes come
     * before the replies, and never share a record with a change of the prefixes.
     */
    public static boolean hasWrites(byte @Nullable [] effects) {
        for (Input in = new Input(effects == null ? new byte[0] : effects); in.hasMore();) {
            int kind = in.u8();
            if (kind == REMOVE) {
                in.i64();
                if (CAUSES.get(in.u8()) == RemovalCause.REMOVED) {
                    return true;
                }
            } else if (kind != AtomicEffect.KIND) {
                return kind != LAST_NUMBER && kind != REPLY && kind != PREFIXES;
            } else if (!(AtomicEffect.read(in) instanceof AtomicEffect.Summary)) {
                return true;
            }
        }
        return false;
    }
}
