package io.grapevine.http.node;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.cache.traffic.ClientRate;
import io.grapevine.cache.traffic.ClusterTraffic;
import io.grapevine.cache.traffic.CommandRate;
import io.grapevine.cache.traffic.KeyName;
import io.grapevine.cache.traffic.KeyRate;
import io.grapevine.cache.traffic.LatencyHistogram;
import io.grapevine.cache.traffic.MonitorBuffer;
import io.grapevine.cache.traffic.PrefixUsage;
import io.grapevine.cache.traffic.SlowCommand;
import io.grapevine.http.entries.KeyPageJson;
import io.grapevine.http.syntax.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.List;

/** Writes the answers of {@link TrafficApi}. */
final class TrafficJson {

    /** Rates and durations are estimates, so more digits would say nothing. */
    private static final MathContext DIGITS = new MathContext(4);
    private static final int USUAL_BYTES = 4_096;

    private interface Row<T> {
        void write(JsonGenerator json, T row) throws IOException;
    }

    private TrafficJson() {}

    /** @param showsClients whether the caller may see who the clients are */
    static byte[] hotKeys(ClusterTraffic traffic, int limit, boolean showsClients) {
        Row<KeyRate> key = (json, rate) -> {
            KeyPageJson.writeKey(json, KeyText.of(rate.key().bytes()));
            json.writeNumberField("database", rate.key().database());
            writeNumber(json, "readsPerSecond", rate.reads());
            writeNumber(json, "writesPerSecond", rate.writes());
            json.writeStringField("client", showsClients ? rate.client() : null);
        };
        return answer(traffic, json -> {
            writeRows(json, "mostRead", traffic.mostRead(limit), key);
            writeRows(json, "mostWritten", traffic.mostWritten(limit), key);
        });
    }

    static byte[] prefixes(ClusterTraffic traffic, PrefixUsage all, double sampledShare) {
        return answer(traffic, json -> {
            writeNumber(json, "sampledShare", sampledShare);
            writePrefix(json, all);
        });
    }

    private static void writePrefix(JsonGenerator json, PrefixUsage usage) throws IOException {
        json.writeStringField("prefix", KeyText.of(usage.prefix().bytes()));
        if (usage.prefix().database() == KeyName.ALL_DATABASES) {
            json.writeNullField("database");
        } else {
            json.writeNumberField("database", usage.prefix().database());
        }
        json.writeBooleanField("isKey", usage.isKey());
        json.writeStringField("consistency", usage.bytes() == 0 ? null : usage.strongBytes() == 0 ? "merged" : usage.strongBytes() == usage.bytes() ? "strong" : "mixed");
        json.writeNumberField("keys", usage.keys());
        json.writeNumberField("keysWithoutTtl", usage.keysWithoutTtl());
        json.writeNumberField("bytes", usage.bytes());
        json.writeNumberField("bytesWithoutTtl", usage.bytesWithoutTtl());
        writeNumber(json, "readsPerSecond", usage.reads());
        writeNumber(json, "missesPerSecond", usage.misses());
        writeNumber(json, "writesPerSecond", usage.writes());
        writeNumber(json, "evictionsPerSecond", usage.evictions());
        writeRows(json, "prefixes", usage.children(), TrafficJson::writePrefix);
    }

    static byte[] clients(ClusterTraffic traffic, int limit) {
        return answer(traffic, json -> writeRows(json, "clients", traffic.clients(limit), TrafficJson::writeClient));
    }

    private static void writeClient(JsonGenerator json, ClientRate client) throws IOException {
        writeTextOrNull(json, "clientName", client.clientName());
        writeTextOrNull(json, "token", client.tokenName());
        json.writeStringField("address", client.address());
        json.writeStringField("node", client.node());
        writeNumber(json, "requestsPerSecond", client.requestsPerSecond());
        writeNumber(json, "readsPerSecond", client.readsPerSecond());
        writeNumber(json, "writesPerSecond", client.writesPerSecond());
        json.writeNumberField("reads", client.reads());
        json.writeNumberField("writes", client.writes());
    }

    static byte[] commands(ClusterTraffic traffic, int limit) {
        return answer(traffic, json -> writeRows(json, "commands", traffic.commands(limit), TrafficJson::writeCommand));
    }

    private static void writeCommand(JsonGenerator json, CommandRate command) throws IOException {
        LatencyHistogram latency = command.latency();
        json.writeStringField("name", command.name());
        writeNumber(json, "callsPerSecond", command.calls());
        writeNumber(json, "errorsPerSecond", command.errors());
        writeNumber(json, "meanSeconds", latency.totalNanos() / 1e9 / Math.max(1, latency.count()));
        writeNumber(json, "p50Seconds", latency.percentileNanos(0.5) / 1e9);
        writeNumber(json, "p99Seconds", latency.percentileNanos(0.99) / 1e9);
        writeNumber(json, "p999Seconds", latency.percentileNanos(0.999) / 1e9);
    }

    static byte[] slowCommands(ClusterTraffic traffic, int limit) {
        return answer(traffic, json -> writeRows(json, "commands", traffic.slowCommands(limit), TrafficJson::writeSlowCommand));
    }

    private static void writeSlowCommand(JsonGenerator json, SlowCommand command) throws IOException {
        json.writeStringField("node", command.node());
        json.writeNumberField("id", command.id());
        json.writeStringField("time", Instant.ofEpochMilli(command.unixMillis()).toString());
        writeNumber(json, "seconds", command.micros() / 1e6);
        JsonText.writeTexts(json, "arguments", command.arguments());
        json.writeStringField("address", command.address());
        writeTextOrNull(json, "clientName", command.clientName());
    }

    static byte[] monitor(MonitorBuffer.Page page) {
        return JsonText.write(USUAL_BYTES, json -> {
            json.writeStartObject();
            JsonText.writeTexts(json, "lines", page.lines());
            json.writeNumberField("dropped", page.dropped());
            json.writeNumberField("next", page.next());
            json.writeEndObject();
        });
    }

    // ---- parts

    private static byte[] answer(ClusterTraffic traffic, JsonText.Content fields) {
        return JsonText.write(USUAL_BYTES, json -> {
            json.writeStartObject();
            JsonText.writeTexts(json, "nodes", traffic.nodes());
            JsonText.writeTexts(json, "unanswered", traffic.unanswered());
            fields.writeTo(json);
            json.writeEndObject();
        });
    }

    private static <T> void writeRows(JsonGenerator json, String name, List<T> rows, Row<T> fields) throws IOException {
        json.writeArrayFieldStart(name);
        for (T row : rows) {
            json.writeStartObject();
            fields.write(json, row);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeNumber(JsonGenerator json, String name, double number) throws IOException {
        json.writeFieldName(name);
        json.writeNumber(BigDecimal.valueOf(number).round(DIGITS).stripTrailingZeros().toPlainString());
    }

    private static void writeTextOrNull(JsonGenerator json, String name, String text) throws IOException {
        json.writeStringField(name, text.isEmpty() ? null : text);
    }
}
