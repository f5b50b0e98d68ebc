package io.grapevine.cache;

import io.grapevine.node.atomic.AtomicEntry;
import java.nio.charset.StandardCharsets;

/** The value of an atomic key, as it was when it was read or written. It never changes, and any thread may use it. */
public final class AtomicValue {

    private final AtomicEntry entry;

    AtomicValue(AtomicEntry entry) {
        this.entry = entry;
    }

    /** A copy of the value. */
    public byte[] value() {
        return entry.value().toArray();
    }

    /** How many bytes the value has. */
    public int length() {
        return entry.value().length();
    }

    /** The value as text in UTF-8. */
    public String text() {
        return entry.value().toString();
    }

    /**
     * The value as a whole number.
     *
     * @throws NumberFormatException if it is none
     */
    public long number() {
        Long number = entry.number();
        if (number == null) {
            throw new NumberFormatException("the value is not a whole number of 64 bits");
        }
        return number;
    }

    /** The content type; {@code application/octet-stream} if the writer gave none. */
    public String contentType() {
        return entry.contentType().length() == 0
                ? WriteOptions.DEFAULT.contentType()
                : new String(entry.contentType().toArray(), StandardCharsets.ISO_8859_1);
    }

    /** Names the write. Each write of a key has a higher version than the one before. HTTP shows it as the {@code ETag}. */
    public String version() {
        return Long.toString(entry.version());
    }

    /** The version and the length, never the value. */
    @Override
    public String toString() {
        return version() + " (" + entry.value().length() + " bytes)";
    }
}
