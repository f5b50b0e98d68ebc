package io.grapevine.http.entries;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.KeyPage;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.ResponseBody;
import io.grapevine.http.syntax.Utf8;
import io.grapevine.types.TypedValue;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the response to {@code GET /v1/entries}. */
public final class KeyPageJson {

    private KeyPageJson() {}

    /**
     * @param values for each entry, what has its value; empty for a page without values
     * @param changes the id of the change behind which a client can follow what changes from now on; null if it did
     *     not ask
     */
    static ResponseBody of(KeyPage page, List<@Nullable CacheEntry> values, @Nullable String changes) {
        ResponseBody body = new ResponseBody(128 + 160L * page.entries().size());
        JsonText.write(body, json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("entries");
            for (int i = 0; i < page.entries().size(); i++) {
                json.writeStartObject();
                writeFields(json, page.entries().get(i));
                CacheEntry entry = values.isEmpty() ? null : values.get(i);
                if (entry != null) {
                    ByteBuf value = ResponseBody.valueOf(entry);
                    boolean isText = Utf8.isValid(value);
                    json.writeFieldName(isText ? "value" : "base64");
                    body.addString(json, value, isText);
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            if (!page.prefixes().isEmpty()) {
                JsonText.writeTexts(json, "prefixes", page.prefixes());
            }
            json.writeStringField("next", page.next());
            if (changes != null) {
                json.writeStringField("changes", changes);
            }
            json.writeEndObject();
        });
        return body;
    }

    /** @param row a size below 0 is left out */
    public static void writeFields(JsonGenerator json, KeyPage.Row row) throws IOException {
        writeKey(json, row.key());
        if (row.valueLength() >= 0) {
            json.writeNumberField("size", row.valueLength());
        }
        json.writeStringField("contentType", row.contentType());
        writeType(json, row.type());
        JsonText.writeTtl(json, row.ttlNanos());
        writeEtag(json, row.version());
    }

    /** Writes what a value is that Redis clients have written and that merges, such as {@code hash}. */
    public static void writeType(JsonGenerator json, TypedValue.@Nullable Type type) throws IOException {
        if (type != null) {
            json.writeStringField("type", nameOf(type));
        }
    }

    static @Nullable String nameOf(TypedValue.@Nullable Type type) {
        return type == null ? null : type.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Writes {@code value}, or {@code base64} if the bytes are not UTF-8. */
    public static void writeValue(JsonGenerator json, byte[] value) throws IOException {
        if (Utf8.isValid(value, 0, value.length)) {
            json.writeFieldName("value");
            json.writeUTF8String(value, 0, value.length);
        } else {
            json.writeFieldName("base64");
            json.writeBinary(value);
        }
    }

    public static void writeKey(JsonGenerator json, String key) throws IOException {
        json.writeStringField("key", key);
        String encoded = KeyText.percentEncoded(key);
        if (encoded != null) {
            json.writeStringField("encodedKey", encoded);
        }
    }

    public static void writeEtag(JsonGenerator json, String version) throws IOException {
        json.writeStringField("etag", '"' + version + '"');
    }
}
