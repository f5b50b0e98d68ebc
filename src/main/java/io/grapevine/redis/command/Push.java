package io.grapevine.redis.command;

import io.grapevine.redis.resp.ByteName;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Something that a client gets without having asked for it at that moment: a message, or a list of keys that have changed. It is the same for all
 * clients that get it. Thread-safe.
 */
public final class Push {

    /** The channel on which clients that speak RESP2 get invalidations. */
    static final String INVALIDATIONS = "__redis__:invalidate";
    private static final int MAX_COPIED_BYTES = 8_192;

    private final byte[] bytes;
    private final boolean resp3;
    private final @Nullable ChannelKind kind;
    private final @Nullable ByteName name;
    /** In how many queues it is. */
    private final AtomicInteger queues = new AtomicInteger();
    /** The bytes in direct memory, from the first {@link #shared} until it is in no queue. */
    private @Nullable ByteBuf direct;

    /** @param name what the client has subscribed to; null if it gets this without a subscription */
    private Push(byte[] bytes, boolean resp3, @Nullable ChannelKind kind, @Nullable ByteName name) {
        this.bytes = bytes;
        this.resp3 = resp3;
        this.kind = kind;
        this.name = name;
    }

    /** @param name what the client has subscribed to */
    public static Push message(boolean resp3, ChannelKind kind, ByteName name, byte[] channel, byte[] payload) {
        Writer writer = new Writer(payload.length + channel.length + 128);
        writer.header(resp3 ? '>' : '*', kind == ChannelKind.PATTERN ? 4 : 3);
        writer.text(kind.message);
        if (kind == ChannelKind.PATTERN) {
            writer.bytes(name.bytes());
        }
        writer.bytes(channel);
        writer.bytes(payload);
        return new Push(writer.toByteArray(), resp3, kind, name);
    }

    /** @param keys the keys that have changed; null for all */
    public static Push invalidation(boolean resp3, @Nullable Collection<byte[]> keys) {
        Writer writer = new Writer(128);
        if (resp3) {
            writer.header('>', 2);
            writer.text("invalidate");
        } else {
            writer.header('*', 3);
            writer.text(ChannelKind.CHANNEL.message);
            writer.text(INVALIDATIONS);
        }
        if (keys == null) {
            writer.line(resp3 ? "_" : "*-1");
        } else {
            writer.header('*', keys.size());
            keys.forEach(writer::bytes);
        }
        return resp3
                ? new Push(writer.toByteArray(), true, null, null)
                : new Push(writer.toByteArray(), false, ChannelKind.CHANNEL, new ByteName(INVALIDATIONS.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Tells a client that the one to which its invalidations go is not connected. Only for RESP3. */
    public static Push brokenRedirect(long id) {
        Writer writer = new Writer(64);
        writer.header('>', 2);
        writer.text("tracking-redir-broken");
        writer.header(':', id);
        return new Push(writer.toByteArray(), true, null, null);
    }

    /**
     * Tells a client that its node is about to stop. Only for RESP3.
     *
     * @param address where to connect; null for the address that the client has
     */
    static Push moving(long sequence, int seconds, @Nullable String address) {
        Writer writer = new Writer(128);
        writer.header('>', 4);
        writer.text("MOVING");
        writer.header(':', sequence);
        writer.header(':', seconds);
        if (address == null) {
            writer.line("_");
        } else {
            writer.text(address);
        }
        return new Push(writer.toByteArray(), true, null, null);
    }

    /** A line of MONITOR, which is a simple string in both versions of the protocol. It must not contain a line break. */
    static Push status(boolean resp3, String text) {
        return new Push(("+" + text + "\r\n").getBytes(StandardCharsets.US_ASCII), resp3, null, null);
    }

    int length() {
        return bytes.length;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns whether this is the only queue that has it. */
    boolean onQueued() {
        return queues.getAndIncrement() == 0;
    }

    /** Returns whether no queue has it any more. */
    boolean onTaken() {
        boolean wasLast = queues.decrementAndGet() == 0;
        if (wasLast && isLong()) {
            releaseShared();
        }
        return wasLast;
    }

    /** Whether its clients share one copy in direct memory. */
    boolean isLong() {
        return bytes.length > MAX_COPIED_BYTES;
    }

    /** A view of that copy, which the caller releases. Only while it is in a queue. */
    synchronized ByteBuf shared() {
        if (direct == null) {
            direct = ByteBufAllocator.DEFAULT.directBuffer(bytes.length).writeBytes(bytes);
        }
        return direct.duplicate().retain();
    }

    private synchronized void releaseShared() {
        if (direct != null) {
            direct.release();
            direct = null;
        }
    }

    /** Whether the client can take this: not if it has unsubscribed, or speaks another version of the protocol than before. For its event loop. */
    boolean isFor(Client client) {
        return resp3 == client.isResp3() && (kind == null || name == null || client.subscriptions().includes(kind, name));
    }

    private static final class Writer {

        private final ByteArrayOutputStream out;

        Writer(int bytes) {
            out = new ByteArrayOutputStream(bytes);
        }

        void line(String text) {
            out.writeBytes((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }

        void header(char type, long value) {
            line(type + Long.toString(value));
        }

        void text(String text) {
            bytes(text.getBytes(StandardCharsets.US_ASCII));
        }

        void bytes(byte[] some) {
            header('$', some.length);
            out.writeBytes(some);
            line("");
        }

        byte[] toByteArray() {
            return out.toByteArray();
        }
    }
}
