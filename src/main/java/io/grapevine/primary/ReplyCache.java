package io.grapevine.primary;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryKind;
import io.grapevine.crdt.EntryObserver;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.driver.NodeDriver;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The replies to the last commands that other nodes have passed on. With them, a node whose primary goes away finds out from the next one what has become of its commands:
 * its client gets their replies, or they are sent again. Libraries do not expect {@code UNKNOWN}: a Celery worker exits when it gets one.
 *
 * <p>Each slot is an entry of the map that no interface shows and no node evicts. It is written in the same step as the commands, so a member has both or neither, and a new
 * primary refuses both if they arrive late. So commands whose number is not in their slot have changed nothing.
 *
 * <p>The key has a hash of the prefix and the name of the slot. The value is {@code 82}, a {@link State} in 1 byte, the number of the request in 8 bytes, and the replies.
 *
 * <p>Used under the node's lock, but for {@link #prefix}.
 */
final class ReplyCache implements EntryObserver {

    /** How long a slot is kept after its last use. */
    static final long TTL_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Longer replies are not kept. */
    private static final int MAX_REPLY_BYTES = 32 << 10;
    /** Past so many bytes in all slots, or a sixteenth of {@code cache.maxBytes}, only the shortest replies are kept. */
    private static final int MAX_BYTES = 8 << 20;
    private static final int SHORTEST_BYTES = 64;
    /** No manifest begins like this, so nodes of earlier releases show no blob. */
    private static final byte VERSION = (byte) 0x82;
    private static final int HEADER_BYTES = 2 + Long.BYTES;
    private static final byte[] NO_REPLIES = {};

    /** What has become of a request. */
    enum State {
        /** It has changed something, and its replies are not known. */
        BEGUN,
        /** It has run, and the slot has its replies. */
        ANSWERED,
        /** It has not run, and must not any more. */
        WITHDRAWN
    }

    /** What a slot says. */
    record Outcome(State state, long number, ByteBuffer replies) {}

    private final NodeDriver driver;
    /** How the keys for each prefix begin. */
    private final List<byte[]> beginnings;
    private final long maxBytes;
    private final int maxValueBytes;
    private long bytes;

    ReplyCache(NodeDriver driver, Prefixes prefixes, long maxCacheBytes, int maxValueBytes) {
        this.driver = driver;
        this.maxValueBytes = maxValueBytes;
        this.maxBytes = Math.min(MAX_BYTES, maxCacheBytes / 16);
        this.beginnings = IntStream.range(0, prefixes.count())
                .mapToObj(prefix -> EntryKind.REPLY.key(HexFormat.of().toHexDigits(prefixes.text(prefix).hashCode()).getBytes(StandardCharsets.US_ASCII))).toList();
        driver.run((node, now) -> node.map().setObserver(EntryKind.REPLY, this));
    }

    /** The prefix whose primary writes the slot with this key; {@link Prefixes#NONE} if it is that of no slot. */
    int prefix(byte[] key) {
        for (int prefix = 0; prefix < beginnings.size(); prefix++) {
            byte[] beginning = beginnings.get(prefix);
            if (key.length > beginning.length && Arrays.equals(key, 0, beginning.length, beginning, 0, beginning.length)) {
                return prefix;
            }
        }
        return Prefixes.NONE;
    }

    Key key(int prefix, RequestId id) {
        byte[] beginning = beginnings.get(prefix);
        return driver.map().key(ByteBuffer.allocate(beginning.length + id.slot().length()).put(beginning).put(id.slot().getBytes(StandardCharsets.US_ASCII)).array());
    }

    /** What a slot says; null if there is none. */
    @Nullable Outcome get(Key slot) {
        Entry entry = driver.map().peek(slot, driver.readNanos());
        if (entry == null) {
            return null;
        }
        ByteBuffer value = ByteBuffer.wrap(entry.block()).position(entry.valueOffset() + 1);
        return new Outcome(State.values()[value.get()], value.getLong(), value.slice());
    }

    /**
     * Notes that a request has changed something.
     *
     * @param replies all of them; null if they are not known
     */
    void put(Key slot, long number, byte @Nullable [] replies) {
        if (replies == null || replies.length > maxReplyBytes()) {
            put(slot, State.BEGUN, number, NO_REPLIES);
        } else {
            put(slot, State.ANSWERED, number, replies);
        }
    }

    /** How long replies may be to be kept. */
    int maxReplyBytes() {
        return Math.min(bytes < maxBytes ? MAX_REPLY_BYTES : SHORTEST_BYTES, maxValueBytes - HEADER_BYTES);
    }

    /** What has become of a request. If it has not run, it never will. */
    Outcome settle(Key slot, long number) {
        Outcome known = get(slot);
        if (known == null || known.number < number) {
            put(slot, State.WITHDRAWN, number, NO_REPLIES);
            return new Outcome(State.WITHDRAWN, number, ByteBuffer.wrap(NO_REPLIES));
        }
        return known.number == number ? known : new Outcome(State.BEGUN, number, ByteBuffer.wrap(NO_REPLIES));
    }

    private void put(Key slot, State state, long number, byte[] replies) {
        byte[] value = ByteBuffer.allocate(HEADER_BYTES + replies.length).put(VERSION).put((byte) state.ordinal()).putLong(number).put(replies).array();
        driver.run((node, now) -> node.put(now, slot, "", value, TTL_NANOS));
    }

    @Override
    public void onLive(Entry entry, @Nullable Entry old) {
        bytes += entry.valueLength() - (old == null ? 0 : old.valueLength());
    }

    @Override
    public void onGone(Entry entry, @Nullable RemovalCause cause) {
        bytes -= entry.valueLength();
    }
}
