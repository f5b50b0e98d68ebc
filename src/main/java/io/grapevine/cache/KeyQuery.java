package io.grapevine.cache;

import io.grapevine.cache.keys.BytePattern;
import java.util.ArrayList;
import java.util.List;

/**
 * Which keys a page lists. The bytes are those of keys, no addresses.
 *
 * <p>With a delimiter, keys are folded as files are into folders: of all keys that have it behind the prefix, the page has only the beginning up to it, once.
 * Of several delimiters, the one that ends first in a key counts.
 */
public final class KeyQuery {

    private final byte[] prefix;
    private final byte[] after;
    private final int limit;
    private final KeyPart part;
    private final List<BytePattern> delimiters;
    private final int database;

    private KeyQuery(byte[] prefix, byte[] after, int limit, KeyPart part, List<BytePattern> delimiters, int database) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit is " + limit + "; allowed: at least 1");
        }
        this.prefix = prefix;
        this.after = after;
        this.limit = limit;
        this.part = part;
        this.delimiters = delimiters;
        this.database = database;
    }

    /**
     * @param prefix how the keys begin
     * @param after the page begins behind this key, or behind this folded beginning; empty for the first page
     * @param limit the most rows
     */
    public KeyQuery(byte[] prefix, byte[] after, int limit) {
        this(prefix, after, limit, KeyPart.ANY, List.of(), 0);
    }

    /** The same for keys that also contain something. */
    public KeyQuery containing(KeyPart wanted) {
        return new KeyQuery(prefix, after, limit, wanted, delimiters, database);
    }

    /** @param text empty to fold nothing */
    public KeyQuery foldedAt(byte[] text) {
        return foldedAt(List.of(text));
    }

    /** @param texts none, or only empty ones, to fold nothing */
    public KeyQuery foldedAt(List<byte[]> texts) {
        List<BytePattern> wanted = new ArrayList<>(texts.size());
        for (byte[] text : texts) {
            if (text.length > 0) {
                wanted.add(new BytePattern(text, false));
            }
        }
        return new KeyQuery(prefix, after, limit, part, wanted, database);
    }

    /** The same in a database of Redis clients; otherwise it is the first one. */
    public KeyQuery in(int wanted) {
        return new KeyQuery(prefix, after, limit, part, delimiters, wanted);
    }

    int database() {
        return database;
    }

    byte[] prefix() {
        return prefix;
    }

    byte[] after() {
        return after;
    }

    int limit() {
        return limit;
    }

    KeyPart part() {
        return part;
    }

    /** How many bytes of a key are its folded beginning; 0 if it is listed itself. */
    int foldedLength(byte[] bytes, int from, int length) {
        int folded = 0;
        int looked = length - prefix.length;
        for (BytePattern delimiter : delimiters) {
            int end = delimiter.endIn(bytes, from + prefix.length, looked);
            if (end >= 0) {
                folded = prefix.length + end;
                looked = end;
            }
        }
        return folded;
    }
}
