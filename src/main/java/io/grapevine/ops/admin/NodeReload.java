package io.grapevine.ops.admin;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of a reload on one node. The lists name fields of the config, and never their values.
 *
 * @param file the path of its config file; empty if it has none, because it runs inside a program or was started from the environment
 * @param errors what is wrong with the file. If there are any, nothing was changed
 * @param changed the fields whose new values are in force now, or would be in a dry run
 * @param needsRestart the fields whose new values take effect only at the next start
 * @param warnings consequences that the operator may not expect, as sentences
 */
public record NodeReload(String node, String file, List<String> errors, List<String> changed, List<String> needsRestart, List<String> warnings) {

    public static NodeReload withoutFile(String node) {
        return refused(node, "", List.of());
    }

    public static NodeReload refused(String node, String file, List<String> errors) {
        return new NodeReload(node, file, errors, List.of(), List.of(), List.of());
    }

    JsonObject toJson() {
        return new JsonObject().put("node", node).put("file", file).put("errors", JsonLists.of(errors)).put("changed", JsonLists.of(changed))
                .put("needsRestart", JsonLists.of(needsRestart)).put("warnings", JsonLists.of(warnings));
    }

    static NodeReload fromJson(JsonObject json) {
        return new NodeReload(json.getString("node"), json.getString("file"), JsonLists.texts(json, "errors"), JsonLists.texts(json, "changed"),
                JsonLists.texts(json, "needsRestart"), JsonLists.texts(json, "warnings"));
    }
}
