package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces one value by its {@link ValuePart}s. The old value stays until the first part has been read. If a later part cannot be read or written, the key is
 * removed, so that no part of a value poses as the whole.
 */
final class PlainWriter implements ValuePart.Sink {

    /** The limits of one command, and of the commands that are sent before their replies are read. */
    private static final int MAX_ARGUMENTS = 1_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_OUTSTANDING = 500;
    private static final int MAX_OUTSTANDING_ARGUMENTS = 20_000;

    /** The TTL of a value, or 0 for none. It is read last, because writing a large value takes seconds. */
    @FunctionalInterface
    interface Ttl {

        long millis() throws IOException, KeyRefusal;
    }

    private final Side side;
    private final int database;
    private final byte[] key;
    private final Deletions deletions;
    private final List<Object> words = new ArrayList<>();
    private @Nullable ValuePart last;
    private int outstandingCount;
    private long outstandingBytes;
    private int outstandingArguments;
    /** Whether the old value has made way for the new one, and whether there was any. */
    private boolean isCleared;
    private boolean hadValue;

    /** The database is the one that the side has selected. */
    PlainWriter(Side side, byte[] key, Deletions deletions) {
        this.side = side;
        this.database = side.database();
        this.key = key;
        this.deletions = deletions;
    }

    void write(ValuePart.Source parts, Ttl ttl) throws IOException, KeyRefusal {
        try {
            parts.passTo(this);
            if (isCleared) {
                sendCommand();
                check();
            }
            end(ttl.millis());
            check();
        } catch (KeyRefusal e) {
            readReplies();
            if (isCleared) {
                side.call(key, "DEL", key);
                deletions.add(database, hadValue ? 1 : 0);
            }
            throw e;
        }
    }

    /**
     * Sends a small string or document without removing the old value, so a document is refused if that has another type. The caller has to
     * {@link #readReplies}, in the order in which it has begun the values.
     */
    void begin(long ttlMillis, ValuePart only) throws IOException {
        add(only);
        end(ttlMillis);
    }

    @Override
    public void accept(ValuePart part) throws IOException, KeyRefusal {
        if (last == null && !part.name().equals("SET")) {
            clear();
        }
        if (part.name().equals("JSON.SET") && side.isGrapevine()) {
            DocumentParts.read((byte[]) part.arguments().get(1), this::addAndCheck);
        } else {
            addAndCheck(part);
        }
    }

    private void clear() throws IOException, KeyRefusal {
        ServerReply removed = side.call(key, "DEL", key);
        if (removed.isError()) {
            throw new KeyRefusal(side + " refuses it: " + removed.text());
        }
        isCleared = true;
        hadValue = removed.number() > 0;
    }

    private void addAndCheck(ValuePart part) throws IOException, KeyRefusal {
        if (outstandingCount >= MAX_OUTSTANDING || outstandingBytes + part.textBytes() >= MAX_BYTES || outstandingArguments >= MAX_OUTSTANDING_ARGUMENTS) {
            sendCommand();
            check();
        }
        // A node closes the connection after a command that is too long.
        if (part.textBytes() > side.maxCommandBytes()) {
            throw new KeyRefusal("it has a value of " + part.textBytes() + " bytes, which is more than " + side + " takes in one command (cache.maxValueBytes)");
        }
        add(part);
    }

    private void add(ValuePart part) throws IOException {
        boolean repeats = last != null && !words.isEmpty() && words.size() < MAX_ARGUMENTS && part.command().equals(last.command());
        if (repeats && part.name().equals("JSON.ARRAPPEND") && part.arguments().get(0).equals(words.get(2))) {
            words.add(part.arguments().get(1));
        } else {
            if (!repeats || !part.isElement()) {
                sendCommand();
                words.addAll(part.command());
                words.add(key);
            }
            words.addAll(part.arguments());
        }
        if (!part.incidental().isEmpty() && (part.name().equals("XCLAIM") || side.hasStreamCounters())) {
            words.addAll(part.incidental());
        }
        last = part;
        outstandingBytes += part.textBytes();
        outstandingArguments += part.arguments().size();
    }

    private void end(long ttlMillis) throws IOException {
        if (last != null && last.name().equals("SET")) {
            words.addAll(ttlMillis > 0 ? List.of("PX", ttlMillis) : List.of());
        } else if (last != null && (ttlMillis > 0 || !isCleared)) {
            add(ttlMillis > 0 ? ValuePart.of("PEXPIRE", ttlMillis) : ValuePart.of("PERSIST"));
        }
        sendCommand();
    }

    private void sendCommand() throws IOException {
        if (!words.isEmpty()) {
            side.send(key, words.toArray());
            words.clear();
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
        outstandingBytes = 0;
        outstandingArguments = 0;
        return refusal;
    }
}
