package io.grapevine.ops.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.grapevine.base.merkle.TreeHasher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Reads the records of a file: two bytes for the length of each, then its JSON. Not thread-safe. */
final class RecordReader {

    private static final JsonFactory JSON = new JsonFactory();

    private final byte[] bytes;
    private int offset;
    private int end;

    RecordReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Goes to the next record. Returns false if the file ends before the end of that. */
    boolean next() {
        offset = end;
        if (offset + 2 > bytes.length) {
            return false;
        }
        int length = (bytes[offset] & 0xff) << 8 | bytes[offset + 1] & 0xff;
        if (offset + 2 + length > bytes.length) {
            return false;
        }
        end = offset + 2 + length;
        return true;
    }

    /** Where the length of the record stands. */
    int offset() {
        return offset;
    }

    /** Where the next record begins. */
    int end() {
        return end;
    }

    byte[] leaf(TreeHasher hasher) {
        return hasher.leaf(bytes, offset + 2, end - offset - 2);
    }

    String json() {
        return new String(bytes, offset + 2, end - offset - 2, StandardCharsets.UTF_8);
    }

    /** The hash for the {@link RecordIndex}; that of no bytes for a record without a key. */
    long keyHash() {
        byte[] key = fields().getOrDefault("key", "").getBytes(StandardCharsets.UTF_8);
        return RecordIndex.hash(key, 0, key.length);
    }

    /** The fields as text; none if the record is no JSON object. */
    Map<String, String> fields() {
        return fields(bytes, offset + 2, end - offset - 2);
    }

    static Map<String, String> fields(String json) {
        byte[] utf8 = json.getBytes(StandardCharsets.UTF_8);
        return fields(utf8, 0, utf8.length);
    }

    static Map<String, String> fields(byte[] json, int from, int length) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = JSON.createParser(json, from, length)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, parser.getValueAsString(""));
            }
        } catch (IOException e) {
            // Whoever needs the fields will miss them.
        }
        return fields;
    }
}
