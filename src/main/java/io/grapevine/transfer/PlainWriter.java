package io.grapevine.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces one value by its {@link ValuePart}s. If the server refuses one of them, the key is removed, so that no part of a value poses as the whole. */
final class PlainWriter implements ValuePart.Sink {

    /** A command takes so many arguments or bytes of elements, and so many commands are sent before their replies are read. */
    private static final int MAX_ARGUMENTS = 1_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_OUTSTANDING = 200;

    /** Passes the parts of a value to a sink. */
    @FunctionalInterface
    interface Parts {

        void passTo(ValuePart.Sink sink) throws IOException, KeyRefusal;
    }

    private final Side side;
    private final byte[] key;
    private final List<Object> words = new ArrayList<>();
    private @Nullable ValuePart last;
    private long bytes;
    private int outstandingCount;

    private PlainWriter(Side side, byte[] key) {
        this.side = side;
        this.key = key;
    }

    /** @param ttlMillis 0 for none */
    static void write(Side side, byte[] key, long ttlMillis, Parts parts) throws IOException, KeyRefusal {
        PlainWriter writer = new PlainWriter(side, key);
        try {
            writer.add(ValuePart.of("DEL"));
            parts.passTo(writer);
            writer.end(ttlMillis);
            writer.check();
        } catch (KeyRefusal e) {
            writer.readReplies();
            side.call(key, "DEL", key);
            throw e;
        }
    }

    /** Sends a value of one part. The caller has to {@link #readReplies}, in the order in which it has begun the values. */
    static PlainWriter begin(Side side, byte[] key, long ttlMillis, ValuePart only) throws IOException {
        PlainWriter writer = new PlainWriter(side, key);
        writer.add(ValuePart.of("DEL"));
        writer.add(only);
        writer.end(ttlMillis);
        return writer;
    }

    @Override
    public void accept(ValuePart part) throws IOException, KeyRefusal {
        add(part);
        if (outstandingCount >= MAX_OUTSTANDING) {
            check();
        }
    }

    private void add(ValuePart part) throws IOException {
        if (last == null || !part.isElement() || !part.command().equals(last.command()) || words.size() >= MAX_ARGUMENTS || bytes >= MAX_BYTES) {
            sendCommand();
            words.addAll(part.command());
            words.add(key);
        }
        last = part;
        words.addAll(part.arguments());
        words.addAll(part.incidental());
        bytes += part.arguments().stream().mapToLong(word -> word instanceof byte[] given ? given.length : 0).sum();
    }

    private void end(long ttlMillis) throws IOException {
        if (ttlMillis > 0) {
            add(ValuePart.of("PEXPIRE", ttlMillis));
        }
        sendCommand();
    }

    private void sendCommand() throws IOException {
        if (!words.isEmpty()) {
            side.send(key, words.toArray());
            words.clear();
            bytes = 0;
            outstandingCount++;
        }
    }

    private void check() throws IOException, KeyRefusal {
        String refusal = readReplies();
        if (refusal != null) {
            throw new KeyRefusal(refusal);
        }
    }

    /** Returns the first refusal among them; null if there is none. */
    @Nullable String readReplies() throws IOException {
        String refusal = null;
        for (; outstandingCount > 0; outstandingCount--) {
            ServerReply reply = side.next();
            refusal = refusal == null && reply.isError() ? side + " refuses it: " + reply.text() : refusal;
        }
        return refusal;
    }
}
