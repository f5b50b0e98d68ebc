package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of forgetting a member.
 *
 * @param forgottenBy the members that no longer count it
 * @param unreached living members that did not reply or run an earlier release. They count it until its day is over, or the operation is repeated
 * @param note what else the operator should know or do, as sentences; may be empty
 */
public record ForgetResult(String name, List<String> forgottenBy, List<String> unreached, String note) {

    public JsonObject toJson() {
        return new JsonObject().put("name", name).put("forgottenBy", JsonLists.of(forgottenBy)).put("unreached", JsonLists.of(unreached)).put("note", note);
    }
}
