package io.grapevine.config;

import java.util.Locale;

/** What a node does with writes while it cannot write its audit log, for instance because the disk is full. */
public enum FullLogPolicy {
    /** The node accepts writes. If the failure lasts, they are missing from the audit log, which records the gap. */
    CONTINUE,
    /** The node refuses writes. */
    REFUSE;

    static final String ALLOWED = "continue or refuse";

    /** Whether a text in a config is one of the values. */
    static boolean isPolicy(String text) {
        return text.equals("continue") || text.equals("refuse");
    }

    static FullLogPolicy of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
