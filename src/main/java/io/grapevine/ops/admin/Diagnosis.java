package io.grapevine.ops.admin;

import io.grapevine.node.RosterReport;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code grapevine doctor}.
 *
 * @param nodeCount how many nodes were examined
 * @param findings the most urgent first; empty for a healthy cluster
 * @param memory each way in which nodes divide their memory, with their names
 * @param roster that of the node that was called
 */
public record Diagnosis(int nodeCount, List<Finding> findings, Map<String, List<String>> memory, RosterReport roster) {

    /** The same without the findings that have these codes. */
    public Diagnosis without(List<String> codes) {
        return new Diagnosis(nodeCount,
                findings.stream().filter(finding -> !codes.contains(finding.code())).toList(), memory, roster);
    }

    public JsonObject toJson() {
        JsonArray shares = new JsonArray();
        memory.forEach((text, nodes) -> shares.add(JsonObject.of("nodes", new JsonArray(nodes), "shares", text)));
        return JsonObject.of("nodes", nodeCount, "findings", JsonLists.of(findings, Finding::toJson), "memory", shares,
                "roster", RosterJson.of(roster));
    }
}
