package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of {@code grapevine doctor}.
 *
 * @param nodeCount how many nodes were examined
 * @param findings the most urgent first; empty for a healthy cluster
 */
public record Diagnosis(int nodeCount, List<Finding> findings) {

    /** The same without the findings that have these codes. */
    public Diagnosis without(List<String> codes) {
        return new Diagnosis(nodeCount, findings.stream().filter(finding -> !codes.contains(finding.code())).toList());
    }

    public JsonObject toJson() {
        return new JsonObject().put("nodes", nodeCount).put("findings", JsonLists.of(findings, Finding::toJson));
    }
}
