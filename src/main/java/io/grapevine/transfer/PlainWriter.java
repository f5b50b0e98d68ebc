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
            writer.accept(ValuePart.of("DEL"));
            parts.passTo(writer);
            if (ttlMillis > 0) {
                writer.accept(ValuePart.of("PEXPIRE", ttlMillis));
            }
            writer.sendCommand();
            writer.readReplies();
        } catch (KeyRefusal e) {
            for (; writer.outstandingCount > 0; writer.outstandingCount--) {
                side.next();
            }
            side.call(key, "DEL", key);
            throw e;
        }
    }

    @Override
    public void accept(ValuePart part) throws IOException, KeyRefusal {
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

    private void sendCommand() throws IOException, KeyRefusal {
        if (!words.isEmpty()) {
            side.send(key, words.toArray());
            words.clear();
            bytes = 0;
            if (++outstandingCount >= MAX_OUTSTANDING) {
                readReplies();
            }
        }
    }

    private void readReplies() throws IOException, KeyRefusal {
        while (outstandingCount > 0) {
            outstandingCount--;
            ServerReply reply = side.next();
            if (reply.isError()) {
                throw new KeyRefusal(side + " refuses it: " + reply.text());
            }
        }
    }
}
