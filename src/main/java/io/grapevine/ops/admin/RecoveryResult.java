package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * What {@code grapevine recover} would do, or has done.
 *
 * @param survivors the nodes that continue
 * @param lost the seats and voters that are given up
 * @param risks what may be lost, for each kind of key that has no majority
 * @param isChoice whether it keeps this node's history of strong keys, and sets conflicting ones aside
 */
public record RecoveryResult(
        boolean isRecovered, List<String> survivors, List<String> lost, List<String> risks, boolean isChoice) {

    boolean isNeeded() {
        return !risks.isEmpty();
    }

    RecoveryResult asRecovered() {
        return new RecoveryResult(true, survivors, lost, risks, isChoice);
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("needed", isNeeded())
                .put("recovered", isRecovered)
                .put("conflict", isChoice)
                .put("survivors", JsonLists.of(survivors))
                .put("lost", JsonLists.of(lost))
                .put("risks", JsonLists.of(risks));
    }
}
