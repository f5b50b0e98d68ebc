package io.grapevine.types;

import io.grapevine.base.ContentHash;
import java.util.Arrays;

/**
 * The names of the {@link Fields} of a document, each behind the letter of the notes that a {@link StreamValue} has: to nodes of earlier releases, a document is a
 * stream without entries.
 *
 * <pre>
 * 0                     the document itself
 * id, name              a member of an object
 * id, {@link Position}          an element of an array
 * shared id + 1, hash   one of the {@link Anchors} of an object
 * 2, 0 … 0              says that the document was made of a string
 * </pre>
 *
 * <p>The id is that of the object or array: a hash of the write that made it, and a number. So an object that replaces another one has members of its own,
 * and what somebody else writes to the old one at the same time does not come to the new one.
 */
final class DocumentNames {

    static final byte[] ROOT = {StreamValue.NOTE, 0};
    static final byte[] WAS_STRING = {StreamValue.NOTE, 2, 0, 0, 0, 0, 0, 0, 0};

    /** The letter and the hash. */
    private static final int HEAD_BYTES = 8;
    /** Numbers of one and of two bytes. */
    private static final int ONE_BYTE = 0x80;
    private static final int TWO_BYTES = 0x4000;

    private final long hash;
    private int next;

    /** Makes ids for what a write puts into a field. */
    DocumentNames(Write write, byte[] field) {
        hash = ContentHash.of(write.origin().low(), write.timestamp(), ContentHash.of(field));
    }

    /** The id of an object that several nodes may make at the same time, to put their members into it. */
    static byte[] sharedId(byte[] field) {
        return id(ContentHash.of(0, 0, ContentHash.of(field)), 0);
    }

    /** Whether an object in this field has its {@link #sharedId}. */
    static boolean isShared(byte[] field, byte[] id) {
        return id[HEAD_BYTES] == 0 && Arrays.equals(id, sharedId(field));
    }

    /** How the names of the anchors of an object with a shared id begin. */
    static byte[] anchorPrefix(byte[] sharedId) {
        byte[] prefix = sharedId.clone();
        prefix[HEAD_BYTES] = 1;
        return prefix;
    }

    byte[] nextId() {
        return id(hash, next++);
    }

    /** No id is the beginning of another one, and later ones are higher. */
    private static byte[] id(long hash, int number) {
        int bytes = number < ONE_BYTE ? 1 : number < TWO_BYTES ? 2 : 4;
        int marked = bytes == 1 ? number : bytes == 2 ? number | ONE_BYTE << Byte.SIZE : number | 0xc0 << 3 * Byte.SIZE;
        byte[] id = new byte[HEAD_BYTES + bytes];
        id[0] = StreamValue.NOTE;
        for (int i = 1; i < HEAD_BYTES; i++) {
            id[i] = (byte) (hash >>> Byte.SIZE * i);
        }
        // The document itself comes first.
        id[1] |= 1;
        for (int i = 0; i < bytes; i++) {
            id[HEAD_BYTES + i] = (byte) (marked >>> Byte.SIZE * (bytes - 1 - i));
        }
        return id;
    }

    static int idBytes(byte[] name) {
        int first = name[HEAD_BYTES] & 0xff;
        return HEAD_BYTES + (first < ONE_BYTE ? 1 : first < 0xc0 ? 2 : 4);
    }

    /** The name of a member, or of an element by its position. */
    static byte[] name(byte[] id, byte[] part) {
        byte[] name = Arrays.copyOf(id, id.length + part.length);
        System.arraycopy(part, 0, name, id.length, part.length);
        return name;
    }

    /** The name behind the id. */
    static byte[] part(byte[] name) {
        return Arrays.copyOfRange(name, idBytes(name), name.length);
    }

    static boolean isId(byte[] bytes) {
        return bytes.length > HEAD_BYTES && bytes.length == idBytes(bytes);
    }

    static boolean isName(byte[] bytes) {
        return Arrays.equals(bytes, ROOT) || bytes.length > HEAD_BYTES && bytes.length >= idBytes(bytes);
    }

    /** Behind all names that begin with an id. */
    static byte[] behind(byte[] id) {
        byte[] name = id.clone();
        int last = name.length - 1;
        while (++name[last] == 0) {
            last--;
        }
        return Arrays.copyOf(name, last + 1);
    }
}
