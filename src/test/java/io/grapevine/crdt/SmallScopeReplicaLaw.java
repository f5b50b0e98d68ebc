package io.grapevine.crdt;

import io.grapevine.crdt.SmallScopeOperation.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The laws for each step of a single replica in a {@link SmallScope}. */
final class SmallScopeReplicaLaw {

    private final Map<List<Object>, Long> digests = new HashMap<>();
    private final Map<Long, List<Object>> contents = new HashMap<>();

    /** The law that a step has broken; null if there is none. */
    @Nullable String broken(SmallScopeReplica before, SmallScopeReplica after) {
        SmallScopeReplica.Dots was = before.dots();
        SmallScopeReplica.Dots is = after.dots();
        if (((was.seen() | was.lapsed()) & ~(is.seen() | is.lapsed())) != 0 || (was.dead() & ~is.dead()) != 0) {
            return "states only move forward";
        }
        int shown = 0;
        for (int bit : after.shown()) {
            shown |= bit;
        }
        if (shown != is.unexpired()) {
            return "the live entries are not those that are shown";
        }
        for (Version version : after.held()) {
            if ((was.live() & version.bit()) != 0 && version.touch() < before.version(version.bit()).touch()) {
                return "an earlier touch replaces a later one of " + version.dot();
            }
            if (version.leftNanos() > 0 && version.touch() <= after.expiredTouch(version.dot())) {
                return version.dot() + " has expired, and is back without a later touch";
            }
        }
        return brokenDigest(after);
    }

    /** Checks that contents are equal exactly if their digests are, on all replicas and by any path. */
    private @Nullable String brokenDigest(SmallScopeReplica replica) {
        List<Object> content = new ArrayList<>(List.of(replica.dots().seen()));
        for (Version version : replica.held()) {
            content.addAll(List.of(version.dot(), version.key(), version.timestamp(), version.touch()));
        }
        Long digest = digests.putIfAbsent(content, replica.digest());
        List<Object> other = contents.putIfAbsent(replica.digest(), content);
        boolean isBroken = digest != null && digest != replica.digest() || other != null && !other.equals(content);
        return isBroken ? "digests do not match the states: " + content + " and " + other : null;
    }
}
