package io.grapevine.store.block;

import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Keys that the map cannot store as clients write them: those of databases above 0, those that are not UTF-8, and those that begin like keys of the node
 * itself. All others are stored as they are.
 *
 * <p>Callers of the map name such a key by its <i>address</i>: a prefix that no other key has, two bytes for the database, and the bytes of the key. An
 * address may be longer than {@link Key#MAX_BYTES}. The map stores
 *
 * <pre>
 * \0val:                  nodes of earlier releases take the entry for a value that merges and has no elements: they keep it, and show it to nobody
 * \0msg: database key     the address. A key that is not UTF-8 or does not fit is replaced by its hash, and stands before the value
 * run                     as in {@link EntryKind#TYPED}; all zeros for a plain value
 * </pre>
 *
 * <p>Before the value there is a head: a byte of flags, and what they announce.
 *
 * <h2>Decision 33: databases and binary keys are escaped keys</h2>
 * Redis clients have 16 databases, and keys of any bytes. The map has one space of keys, and they are UTF-8. So this class makes
 * one stored key of database and key. Text in database 0 is stored as it is, so HTTP, Java and most Redis clients pay nothing.
 * All that carries entries stays as it is, and nodes that do not know these keys keep them and pass them on, and show them to nobody.
 *
 * <ul>
 * <li><i>A map for each database</i>: each would need its own digests, exchanges and snapshots, and its share of the memory.
 * <li><i>A database as a field of the entry</i>, or <i>a visible prefix</i>: nodes of earlier releases would show these entries, let one replace the
 *     other, or remove them with {@code FLUSHALL}.
 * </ul>
 *
 * <p><b>{@code SWAPDB} moves entries.</b> An entry that says which database is which would be quick. But changes to different keys arrive in any
 * order, and programs fill database 1, swap it with 0, and clear 1. A node that hears of the last step first would clear what its clients still
 * read. So each entry is written anew, under the node's lock, and there is a limit.
 *
 * <p><b>Cost.</b> 22 to 50 bytes for each such entry.
 *
 * <h2>The bytes</h2>
 *
 * <p>In place of the key that clients know, a {@code val:} key can have a zero byte, {@code msg:}, two bytes for a database
 * (docs/REDIS.md), its upper 6 bits first and then the lower 7, and a key in that database. So nodes store keys of databases above 0, keys that are
 * not UTF-8, and those that begin with a zero byte and one of the words of {@link EntryKind}.
 *
 * <ul>
 * <li>The nine bytes of the run are 0 for a value that does not merge. The content type is always an upper-case letter, {@code X} for such a value.
 * <li>If the whole is longer than 1,010 bytes or not UTF-8, {@code 0x40} is added to the first byte of the database, and the key is replaced by the
 *     first 21 bytes of its SHA-256, each without its highest bit.
 * <li>Before the value there is a head: {@code u8} {@code 0x40}, and 1 if the value has no elements, 2 if the key follows ({@code u16} length,
 *     bytes), 4 if the content type follows ({@code u8} length, bytes), in this order.
 * </ul>
 */
public final class EscapedKey {

    /** How many databases there can be. */
    public static final int MAX_DATABASES = 1 << 13;

    /** How many bytes an address has before the key. */
    public static final int PREFIX_BYTES = 7;

    private static final byte[] ADDRESS = "\0msg:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] STORED = "\0val:\0msg:".getBytes(StandardCharsets.US_ASCII);
    private static final int STORED_PREFIX_BYTES = STORED.length + 2;
    private static final int DATABASE_BITS = 7;
    /** A flag in the first byte of the database: the hash of the key follows. */
    private static final int HASHED = 0x40;
    private static final int HASH_BYTES = 21;
    private static final byte[] NOTHING = {};

    /** The type that nodes of earlier releases see. An upper-case letter means that there are no elements. */
    static final char PLAIN_TYPE = 'X';

    /** No value that merges begins with this byte, so nodes of earlier releases never read one. */
    private static final int HEAD = 0x40;
    private static final int EMPTIED = 1;
    private static final int HAS_KEY = 2;
    private static final int HAS_TYPE = 4;

    private EscapedKey() {}

    // ---- addresses

    /** The address of a key, 1 to 1,024 bytes; the key itself if it is stored as it is. */
    public static byte[] address(int database, byte[] key) {
        if (database == 0 && !EntryKind.isReserved(key) && Utf8.isWellFormed(key)) {
            return key;
        }
        return escape(database, key);
    }

    /** The address that a key has if it is escaped, or with which those of longer keys begin. */
    public static byte[] escape(int database, byte[] key) {
        byte[] address = Arrays.copyOf(ADDRESS, PREFIX_BYTES + key.length);
        address[ADDRESS.length] = (byte) (database >>> DATABASE_BITS);
        address[ADDRESS.length + 1] = (byte) (database & (1 << DATABASE_BITS) - 1);
        System.arraycopy(key, 0, address, PREFIX_BYTES, key.length);
        return address;
    }

    /** Whether these bytes are the address of an escaped key, and not a key that is stored as it is. */
    public static boolean isAddress(byte[] bytes) {
        return bytes.length > PREFIX_BYTES && bytes[0] == 0 && Arrays.equals(bytes, 0, ADDRESS.length, ADDRESS, 0, ADDRESS.length);
    }

    /** The database of an address. */
    public static int database(byte[] address) {
        return isAddress(address) ? database(address, ADDRESS.length) : 0;
    }

    /** The key that a client knows. Not a copy if it is stored as it is. */
    public static byte[] key(byte[] address) {
        return isAddress(address) ? Arrays.copyOfRange(address, PREFIX_BYTES, address.length) : address;
    }

    /** An address of at most {@link Key#MAX_BYTES}, all of them UTF-8: one with the hash of the key if necessary. */
    public static byte[] shortened(byte[] address) {
        if (!isAddress(address) || address.length <= Key.MAX_TYPED_BYTES && Utf8.isWellFormed(address)) {
            return address;
        }
        byte[] hashed = Arrays.copyOf(address, PREFIX_BYTES + HASH_BYTES);
        hashed[ADDRESS.length] |= HASHED;
        byte[] hash = sha256(address);
        for (int i = 0; i < HASH_BYTES; i++) {
            hashed[PREFIX_BYTES + i] = (byte) (hash[i] & 0x7f);
        }
        return hashed;
    }

    /** Whether {@link #shortened} has replaced the key in an address by its hash. */
    public static boolean isShortened(byte[] address) {
        return isAddress(address) && (address[ADDRESS.length] & HASHED) != 0;
    }

    private static int database(byte[] bytes, int at) {
        return (bytes[at] & HASHED - 1) << DATABASE_BITS | bytes[at + 1];
    }

    /** Two keys with one hash would be one entry, so clients must not be able to find such keys. */
    private static byte[] sha256(byte[] address) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(address, PREFIX_BYTES, address.length - PREFIX_BYTES);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    // ---- entries

    /** Whether the stored key from {@code from} on is an escaped one. */
    static boolean isStored(byte[] bytes, int from, int to) {
        return to - from > STORED_PREFIX_BYTES + EntryKind.WRITER_BYTES && bytes[from] == 0 && bytes[from + EntryKind.TYPED.bytesBefore()] == 0
                && Arrays.equals(bytes, from, from + STORED.length, STORED, 0, STORED.length);
    }

    /** Whether an escaped key is that of a plain value, and not of one that merges. */
    static boolean isPlain(byte[] bytes, int to) {
        for (int i = to - EntryKind.WRITER_BYTES; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Packs an entry.
     *
     * @param key the stored one
     * @param hashed the client's key if the stored one has only its hash; null otherwise
     * @param type the letter of a value that merges; 0 for a plain value
     * @param contentType of a plain value; empty for none
     */
    static byte[] pack(byte[] key, byte @Nullable [] hashed, char type, String contentType, byte[] value) {
        byte[] media = contentType.isEmpty() ? NOTHING : contentType.getBytes(StandardCharsets.ISO_8859_1);
        if (media.length > EntryBlock.MAX_CONTENT_TYPE_BYTES) {
            throw new IllegalArgumentException("a content type has at most 255 bytes, not " + media.length);
        }
        int headBytes = 1 + (hashed == null ? 0 : 2 + hashed.length) + (media.length == 0 ? 0 : 1 + media.length);
        byte[] block = EntryBlock.pack(key, new byte[] {(byte) (type == 0 ? PLAIN_TYPE : Character.toUpperCase(type))}, headBytes, value);
        int at = EntryBlock.HEADER_BYTES + key.length + 1;
        block[at++] = (byte) (HEAD | (Character.isUpperCase(type) ? EMPTIED : 0) | (hashed == null ? 0 : HAS_KEY) | (media.length == 0 ? 0 : HAS_TYPE));
        if (hashed != null) {
            block[at++] = (byte) (hashed.length >>> 8);
            block[at++] = (byte) hashed.length;
            System.arraycopy(hashed, 0, block, at, hashed.length);
            at += hashed.length;
        }
        if (media.length > 0) {
            block[at++] = (byte) media.length;
            System.arraycopy(media, 0, block, at, media.length);
        }
        return block;
    }

    /** Whether the head of an entry with an escaped key fits into its block. */
    static boolean isWellFormed(byte[] block, int head) {
        if (head >= block.length || (block[head] & ~(EMPTIED | HAS_KEY | HAS_TYPE)) != HEAD) {
            return false;
        }
        int at = head + 1;
        boolean hashed = (block[EntryBlock.HEADER_BYTES + STORED.length] & HASHED) != 0;
        if (hashed != ((block[head] & HAS_KEY) != 0)) {
            return false;
        }
        if (hashed) {
            int length = at + 2 > block.length ? 0 : length(block, at);
            if (length < 1 || length > Key.MAX_BYTES) {
                return false;
            }
            at += 2 + length;
        }
        if ((block[head] & HAS_TYPE) != 0) {
            at += at < block.length ? 1 + (block[at] & 0xff) : 1;
        }
        return at <= block.length;
    }

    private static int length(byte[] block, int at) {
        return (block[at] & 0xff) << 8 | block[at + 1] & 0xff;
    }

    static int databaseOf(byte[] block) {
        return database(block, EntryBlock.HEADER_BYTES + STORED.length);
    }

    static boolean isEmptied(byte[] block, int head) {
        return (block[head] & EMPTIED) != 0;
    }

    /** Where the key begins that clients know. */
    static int keyOffset(byte[] block, int head) {
        return (block[head] & HAS_KEY) != 0 ? head + 3 : EntryBlock.HEADER_BYTES + STORED_PREFIX_BYTES;
    }

    /** The length of the key that clients know. */
    static int keyLength(byte[] block, int head, int storedBytes) {
        return (block[head] & HAS_KEY) != 0 ? length(block, head + 1) : storedBytes - STORED_PREFIX_BYTES - EntryKind.WRITER_BYTES;
    }

    /** Where the length of the content type stands, or the value begins if it has none. */
    private static int afterKey(byte[] block, int head) {
        return (block[head] & HAS_KEY) != 0 ? head + 3 + length(block, head + 1) : head + 1;
    }

    static String contentType(byte[] block, int head) {
        int at = afterKey(block, head);
        return (block[head] & HAS_TYPE) == 0 ? EntryBlock.OCTETS : new String(block, at + 1, block[at] & 0xff, StandardCharsets.ISO_8859_1);
    }

    static int valueOffset(byte[] block, int head) {
        int at = afterKey(block, head);
        return (block[head] & HAS_TYPE) == 0 ? at : at + 1 + (block[at] & 0xff);
    }
}
