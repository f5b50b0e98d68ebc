package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of a reload of one node or of all.
 *
 * @param isApplied false after a dry run, or if the check of the files found an error
 * @param unreached members that were not reloaded, because they are down, did not reply, or run an earlier release
 */
public record ReloadResult(boolean isApplied, List<NodeReload> nodes, List<String> unreached) {

    /** The errors of all files, each with the name of its node. */
    public List<String> errors() {
        return nodes.stream().flatMap(node -> node.errors().stream().map(error -> node.node() + ": " + error)).toList();
    }

    public JsonObject toJson() {
        return new JsonObject().put("applied", isApplied).put("nodes", JsonLists.of(nodes, NodeReload::toJson)).put("unreached", JsonLists.of(unreached));
    }
}
