package io.grapevine.http.feed;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.cache.Change;
import io.grapevine.cache.KeyPage;
import io.grapevine.http.entries.KeyPageJson;
import io.grapevine.http.syntax.JsonText;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes what clients get that follow changes. Each message is one JSON object without a line break. */
final class ChangeJson {

    private ChangeJson() {}

    static byte[] of(String id, Change change, boolean withValue) {
        boolean hasValue = withValue && (change.kind() == Change.Kind.CREATED || change.kind() == Change.Kind.REPLACED);
        byte[] value = hasValue ? change.value() : null;
        return write(id, change.kind().name().toLowerCase(Locale.ROOT), 320 + (value == null ? 0 : value.length + value.length / 2), json -> {
            if (change.kind().isLive()) {
                KeyPageJson.writeFields(json, sized(change.row(), value));
            } else {
                KeyPageJson.writeKey(json, change.row().key());
                KeyPageJson.writeEtag(json, change.row().version());
            }
            json.writeStringField("time", change.time().truncatedTo(ChronoUnit.MILLIS).toString());
            if (hasValue) {
                writeValue(json, value);
            }
        });
    }

    private static void writeValue(JsonGenerator json, byte @Nullable [] value) throws IOException {
        if (value == null) {
            json.writeBooleanField("valueOmitted", true);
        } else {
            KeyPageJson.writeValue(json, value);
        }
    }

    /** The size of a value that merges is known only with its text. */
    private static KeyPage.Row sized(KeyPage.Row row, byte @Nullable [] value) {
        return value == null ? row : new KeyPage.Row(row.key(), value.length, row.contentType(), row.ttlNanos(), row.version(), row.type());
    }

    /** An entry that is there before the changes. */
    static byte[] exists(KeyPage.Row row) {
        return write(null, "exists", 320, json -> KeyPageJson.writeFields(json, row));
    }

    /** As {@link #exists(KeyPage.Row)}, with its value, which is null if it is omitted. */
    static byte[] exists(KeyPage.Row row, byte @Nullable [] value) {
        return write(null, "exists", 320 + (value == null ? 0 : value.length + value.length / 2), json -> {
            KeyPageJson.writeFields(json, sized(row, value));
            writeValue(json, value);
        });
    }

    /** Tells that nothing has happened since the change with this id, which is null during a list. */
    static byte[] heartbeat(@Nullable String id) {
        return write(id, "heartbeat", 64, json -> {});
    }

    /** Tells something about the feed itself. */
    static byte[] notice(@Nullable String id, String kind, String reason) {
        return write(id, kind, 256, json -> json.writeStringField("reason", reason));
    }

    private static byte[] write(@Nullable String id, String kind, int expectedBytes, JsonText.Content fields) {
        return JsonText.write(expectedBytes, json -> {
            json.writeStartObject();
            json.writeStringField("id", id);
            json.writeStringField("kind", kind);
            fields.writeTo(json);
            json.writeEndObject();
        });
    }
}
