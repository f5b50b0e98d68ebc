package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one node contributes to a {@link Diagnosis}.
 *
 * @param maxBytes the exact value of {@code cache.maxBytes}
 * @param memory a sentence on how the process divides its memory
 * @param machine the name of its machine; empty if it is unknown
 * @param settings the fields of its config that should be equal on all nodes, with the values in force. They contain no secrets
 * @param findings the problems that the node sees by itself
 */
public record NodeReport(String version, long maxBytes, String memory, String machine, Map<String, String> settings,
        List<Finding> findings) {

    JsonObject toJson() {
        return new JsonObject().put("version", version).put("maxBytes", maxBytes).put("settings", new JsonObject(new LinkedHashMap<String, Object>(settings)))
                .put("memory", memory).put("machine", machine).put("findings", JsonLists.of(findings, Finding::toJson));
    }

    static NodeReport fromJson(JsonObject json) {
        Map<String, String> settings = new LinkedHashMap<>();
        json.getJsonObject("settings").forEach(field -> settings.put(field.getKey(), String.valueOf(field.getValue())));
        return new NodeReport(json.getString("version"), json.getLong("maxBytes"), json.getString("memory"),
                json.getString("machine", ""), settings, JsonLists.items(json, "findings", Finding::fromJson));
    }
}
