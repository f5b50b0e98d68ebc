package io.grapevine.cache.values;

import io.grapevine.crdt.Entry;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the texts of content types that were read lately, so that they are not decoded for each read. Threads may overwrite each
 * other's slots, which does no harm.
 */
public final class ContentTypes {

    public static final String ALLOWED = "at most " + EntryBlock.MAX_CONTENT_TYPE_BYTES + " characters of ISO-8859-1, no control characters";

    private static final int SLOTS = 256;
    private static final @Nullable KnownType[] KNOWN = new KnownType[SLOTS];

    private static final class KnownType {
        private final byte[] bytes;
        private final String text;

        KnownType(byte[] bytes) {
            this.bytes = bytes;
            this.text = new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private ContentTypes() {}

    /** Whether an HTTP header can carry it. */
    public static boolean isValid(String contentType) {
        for (int i = 0; i < contentType.length(); i++) {
            char c = contentType.charAt(i);
            if (c < ' ' || c >= 0x7f && c < 0xa0 || c > 0xff) {
                return false;
            }
        }
        return contentType.length() <= EntryBlock.MAX_CONTENT_TYPE_BYTES;
    }

    public static String of(Entry entry) {
        int length = entry.contentTypeLength();
        if (length == 0 || entry.kind() != EntryKind.PLAIN) {
            return entry.contentType();
        }
        byte[] block = entry.head();
        int from = entry.contentTypeOffset();
        int to = from + length;
        int hash = length;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + block[i];
        }
        int slot = (hash ^ hash >>> 15) & SLOTS - 1;
        KnownType known = KNOWN[slot];
        if (known == null || !Arrays.equals(known.bytes, 0, known.bytes.length, block, from, to)) {
            known = new KnownType(Arrays.copyOfRange(block, from, to));
            KNOWN[slot] = known;
        }
        return known.text;
    }
}
