package io.grapevine.config;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the HTTP port does with an answer that may lack acknowledged writes. */
public enum WhenStale {
    /** It sends the answer, with {@code Grapevine-Stale: true}. */
    MARK,
    /** It sends 503 instead, or 504 if the request has written. For clients that do not read that header. */
    REFUSE;

    static final String ALLOWED = "mark or refuse";

    /** The value with this name; null if there is none. */
    static @Nullable WhenStale of(String name) {
        return name.equals(MARK.label()) ? MARK : name.equals(REFUSE.label()) ? REFUSE : null;
    }

    /** The name in a config. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
