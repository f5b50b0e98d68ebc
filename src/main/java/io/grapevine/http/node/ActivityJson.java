package io.grapevine.http.node;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.access.ClientCount;
import io.grapevine.cache.Usage;
import io.grapevine.http.entries.KeyPageJson;
import io.grapevine.http.exchange.LoadSample;
import io.grapevine.http.syntax.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Writes the answers of {@link ActivityApi}. */
public final class ActivityJson {

    private static final MathContext DIGITS = new MathContext(4);

    private ActivityJson() {}

    /** @param name null for a caller without a token */
    static byte[] access(@Nullable String name, List<String> rights) {
        return JsonText.write(128, json -> {
            json.writeStartObject();
            json.writeStringField("name", name);
            JsonText.writeTexts(json, "may", rights);
            json.writeEndObject();
        });
    }

    static byte[] clients(List<ClientCount> clients) {
        return JsonText.write(64 + 96 * clients.size(), json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("clients");
            for (ClientCount client : clients) {
                json.writeStartObject();
                json.writeStringField("name", client.name().isEmpty() ? null : client.name());
                json.writeStringField("clientName", client.clientName().isEmpty() ? null : client.clientName());
                json.writeStringField("address", client.address());
                json.writeNumberField("reads", client.reads());
                json.writeNumberField("writes", client.writes());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    static byte[] usage(Usage usage) {
        return JsonText.write(128 + 96 * (usage.mostUsed().size() + usage.evictedNext().size()), json -> {
            json.writeStartObject();
            writeUsed(json, "mostUsed", usage.mostUsed());
            writeUsed(json, "evictedNext", usage.evictedNext());
            json.writeEndObject();
        });
    }

    private static void writeUsed(JsonGenerator json, String name, List<Usage.Used> entries) throws IOException {
        json.writeArrayFieldStart(name);
        for (Usage.Used entry : entries) {
            json.writeStartObject();
            KeyPageJson.writeKey(json, entry.key());
            json.writeNumberField("bytes", entry.bytes());
            json.writeNumberField("uses", entry.uses());
            JsonText.writeTtl(json, entry.ttlNanos());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** One array for each figure, as programs that draw them need it. */
    public static byte[] load(List<LoadSample> samples) {
        return JsonText.write(256 + 80 * samples.size(), json -> {
            json.writeStartObject();
            writeLongs(json, "time", samples, LoadSample::unixMillis);
            writeDoubles(json, "reads", samples, LoadSample::reads);
            writeDoubles(json, "writes", samples, LoadSample::writes);
            writeDoubles(json, "commands", samples, LoadSample::commands);
            writeDoubles(json, "median", samples, sample -> sample.medianNanos() / 1e9);
            writeDoubles(json, "p99", samples, sample -> sample.slowNanos() / 1e9);
            writeLongs(json, "behind", samples, LoadSample::behindDots);
            writeDoubles(json, "behindSeconds", samples, sample -> sample.behindNanos() / 1e9);
            writeLongs(json, "entries", samples, LoadSample::entries);
            writeLongs(json, "bytes", samples, LoadSample::entryBytes);
            writeLongs(json, "maxBytes", samples, LoadSample::maxBytes);
            writeLongs(json, "heapBytes", samples, LoadSample::heapBytes);
            writeDoubles(json, "evicted", samples, LoadSample::evicted);
            writeDoubles(json, "hits", samples, LoadSample::hits);
            writeDoubles(json, "misses", samples, LoadSample::misses);
            json.writeEndObject();
        });
    }

    private static void writeLongs(JsonGenerator json, String name, List<LoadSample> samples, ToLongFunction<LoadSample> figure) throws IOException {
        json.writeArrayFieldStart(name);
        for (LoadSample sample : samples) {
            json.writeNumber(figure.applyAsLong(sample));
        }
        json.writeEndArray();
    }

    /** Rounded to four digits, so that an hour stays short. */
    private static void writeDoubles(JsonGenerator json, String name, List<LoadSample> samples, ToDoubleFunction<LoadSample> figure) throws IOException {
        json.writeArrayFieldStart(name);
        for (LoadSample sample : samples) {
            json.writeNumber(BigDecimal.valueOf(figure.applyAsDouble(sample)).round(DIGITS).stripTrailingZeros().toPlainString());
        }
        json.writeEndArray();
    }
}
