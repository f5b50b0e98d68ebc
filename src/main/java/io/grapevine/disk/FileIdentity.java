package io.grapevine.disk;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a stored file says about the node that wrote it.
 *
 * @param cluster null if the file does not say
 * @param node null if the file does not say
 * @param laterFormat why only a later release can read the file, such as "it has format 2"; null if this release can
 */
public record FileIdentity(Path file, @Nullable String cluster, @Nullable String node, @Nullable String laterFormat) {

    public static FileIdentity of(Path file, String cluster, String node) {
        return new FileIdentity(file, cluster, node, null);
    }

    public static FileIdentity ofLaterRelease(Path file, String reason) {
        return new FileIdentity(file, null, null, reason);
    }
}
