package io.grapevine.config;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What strong keys, atomic keys and locks do when a majority of the voters is unreachable. */
public enum WithoutQuorum {
    /** They are unavailable until a majority is back. */
    WAIT,
    /** The reachable voters continue on their own. In a partition, a lock can then be granted twice, and one side loses acknowledged writes. */
    CONTINUE;

    static final String ALLOWED = "wait or continue";

    /** The value with this name; null if there is none. */
    static @Nullable WithoutQuorum of(String name) {
        return name.equals(WAIT.label()) ? WAIT : name.equals(CONTINUE.label()) ? CONTINUE : null;
    }

    /** The name in a config. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
