package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * One problem that {@code grapevine doctor} has found.
 *
 * @param code that of a {@link Check}, or of one that only a later release has
 * @param nodes the names of the nodes that have the problem; empty if it is one of the whole cluster
 * @param problem what is wrong, in one sentence
 * @param advice what to do, in one or two
 */
public record Finding(String code, List<String> nodes, String problem, String advice) {

    public Finding(Check check, List<String> nodes, String problem, String advice) {
        this(check.code(), nodes, problem, advice);
    }

    /** The advice for a member that is gone for good. One that {@code strong.voters} lists cannot be forgotten. */
    public static String howToReplace(String member, List<String> namedVoters) {
        return namedVoters.contains(member)
                ? "start a new node named " + member
                : "run 'grapevine forget " + member + "'";
    }

    JsonObject toJson() {
        return new JsonObject().put("code", code).put("nodes", JsonLists.of(nodes)).put("problem", problem).put("advice", advice);
    }

    static Finding fromJson(JsonObject json) {
        return new Finding(json.getString("code"), JsonLists.texts(json, "nodes"), json.getString("problem"), json.getString("advice"));
    }
}
