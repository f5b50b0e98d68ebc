package io.grapevine.ops.history;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The settings of a node's log of writes.
 *
 * @param directory where its files are; no other node may use it
 * @param name the name of the log in its checkpoints
 * @param keepMillis how old records get before they are deleted
 * @param refuses whether clients may not write while the log cannot be written
 */
public record LogSettings(Path directory, String name, long keepMillis, boolean refuses) {

    /** The name of a log, with groups for the cluster and the node. */
    static final Pattern NAME = Pattern.compile("grapevine/(.+)/([^/]+)");

    /** The name of the node. */
    String node() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** The name of a node's log. */
    public static String name(String cluster, String node) {
        return "grapevine/" + cluster + '/' + node;
    }
}
