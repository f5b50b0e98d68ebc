package io.grapevine.http.entries;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.cache.KeyPage;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.types.TypedValue;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the response to {@code GET /v1/entries}. */
public final class KeyPageJson {

    private KeyPageJson() {}

    /** @param changes the id of the change behind which a client can follow what changes from now on; null if it did not ask */
    static byte[] of(KeyPage page, @Nullable String changes) {
        return JsonText.write(128 + 160 * page.entries().size(), json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("entries");
            for (KeyPage.Row row : page.entries()) {
                json.writeStartObject();
                writeFields(json, row);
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
            json.writeStringField("type", type.name().toLowerCase(Locale.ROOT).replace('_', '-'));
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
