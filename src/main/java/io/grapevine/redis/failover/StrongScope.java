package io.grapevine.redis.failover;

import java.util.List;

/** Which keys are strong, and so how much a node can do without a leader. */
public enum StrongScope {
    NONE,
    SOME,
    ALL;

    /** @param prefixes the empty one stands for all keys */
    public static StrongScope of(List<String> prefixes) {
        return prefixes.isEmpty() ? NONE : prefixes.contains("") ? ALL : SOME;
    }
}
