package io.grapevine.http.node;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Explanation;
import io.grapevine.cache.admin.WrittenPart;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Removal;
import io.grapevine.http.entries.KeyPageJson;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.replication.DotQuery;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes the response to {@code GET /v1/explain/{key}}. Of the value, it has the names of fields in a document only. */
final class ExplanationJson {

    private ExplanationJson() {}

    /**
     * @param source the server that has the value; null if it is this cluster
     * @param parts those of a JSON document; empty for other values
     */
    static byte[] of(Explanation explanation, @Nullable String source, boolean isStrong, List<WrittenPart> parts) {
        return JsonText.write(1_024, json -> {
            json.writeStartObject();
            json.writeStringField("key", explanation.key());
            if (source != null) {
                json.writeStringField("source", source);
            }
            if (isStrong) {
                json.writeBooleanField("strong", true);
            }
            json.writeStringField("state", nameOf(explanation.state()));
            writeShared(json, explanation, parts);
            writeEnd(json, explanation);
            writeLocal(json, explanation.local());
            writeMembers(json, explanation.answers(), explanation.notAskedCount());
            json.writeEndObject();
        });
    }

    private static void writeShared(JsonGenerator json, Explanation explanation, List<WrittenPart> parts) throws IOException {
        Explanation.Live live = explanation.live();
        if (live == null) {
            json.writeNullField("entry");
            return;
        }
        json.writeObjectFieldStart("entry");
        writeDot(json, explanation, live.dot());
        writeContent(json, live.entry());
        json.writeStringField("rank", Long.toString(live.rank()));
        json.writeStringField("written", Instant.ofEpochMilli(live.writtenMillis()).toString());
        writeSince(json, explanation.now(), live.sinceNanos());
        json.writeBooleanField("hidden", live.hidden());
        if (!parts.isEmpty()) {
            writeParts(json, parts);
        }
        json.writeEndObject();
    }

    private static void writeParts(JsonGenerator json, List<WrittenPart> parts) throws IOException {
        json.writeArrayFieldStart("parts");
        for (WrittenPart part : parts) {
            json.writeStartObject();
            json.writeStringField("path", part.path());
            json.writeStringField("writer", part.writer());
            json.writeStringField("written", Instant.ofEpochMilli(part.writtenMillis()).toString());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeLocal(JsonGenerator json, @Nullable CacheEntry local) throws IOException {
        if (local == null) {
            json.writeNullField("local");
            return;
        }
        json.writeObjectFieldStart("local");
        writeContent(json, local);
        json.writeEndObject();
    }

    private static void writeContent(JsonGenerator json, CacheEntry entry) throws IOException {
        json.writeStringField("etag", '"' + entry.version() + '"');
        json.writeNumberField("size", entry.listedLength());
        json.writeStringField("contentType", entry.contentType());
        KeyPageJson.writeType(json, entry.type());
        if (entry.expires()) {
            json.writeNumberField("ttl", JsonText.seconds(entry.ttlNanos()));
        } else {
            json.writeNullField("ttl");
        }
    }

    private static void writeEnd(JsonGenerator json, Explanation explanation) throws IOException {
        Removal end = explanation.end();
        if (end == null) {
            json.writeNullField("end");
            return;
        }
        json.writeObjectFieldStart("end");
        json.writeStringField("cause", end.cause() == null ? "shed" : nameOf(end.cause()));
        Dot dot = end.dot();
        if (dot == null) {
            json.writeBooleanField("local", true);
        } else {
            writeDot(json, explanation, dot);
        }
        Dot by = end.by();
        if (by == null) {
            json.writeNullField("by");
        } else {
            json.writeObjectFieldStart("by");
            writeDot(json, explanation, by);
            json.writeEndObject();
        }
        writeSince(json, explanation.now(), end.nanos());
        json.writeEndObject();
    }

    private static void writeDot(JsonGenerator json, Explanation explanation, Dot dot) throws IOException {
        json.writeStringField("dot", dot.toString());
        json.writeStringField("origin", dot.origin().toString());
        json.writeStringField("writer", explanation.writers().get(dot.origin()));
    }

    private static void writeSince(JsonGenerator json, Now now, long nanos) throws IOException {
        if (nanos == Deadlines.NEVER) {
            json.writeNullField("since");
            return;
        }
        long agoNanos = Math.max(0, now.nanos() - nanos);
        json.writeObjectFieldStart("since");
        json.writeNumberField("seconds", JsonText.seconds(agoNanos));
        json.writeStringField("at", Instant.ofEpochMilli(now.wallMillis() - agoNanos / 1_000_000).toString());
        json.writeEndObject();
    }

    private static void writeMembers(JsonGenerator json, List<DotQuery.MemberAnswer> told, int notAskedCount) throws IOException {
        json.writeObjectFieldStart("members");
        for (DotQuery.Answer answer : DotQuery.Answer.values()) {
            json.writeNumberField(nameOf(answer), told.stream().filter(one -> one.answer() == answer).count());
        }
        json.writeNumberField("notAsked", notAskedCount);
        json.writeArrayFieldStart("answers");
        for (DotQuery.MemberAnswer one : told) {
            json.writeStartObject();
            json.writeStringField("name", one.name());
            json.writeStringField("origin", one.origin().toString());
            json.writeStringField("answer", nameOf(one.answer()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
