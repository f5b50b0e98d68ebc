package io.grapevine.tools.bench;

import java.util.Locale;

/** The kind of a request. */
public enum RequestKind {
    GET("GET"),
    PUT("PUT"),
    REMOVE("DELETE");

    private final String method;

    RequestKind(String method) {
        this.method = method;
    }

    String method() {
        return method;
    }

    /** The name in reports and JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
