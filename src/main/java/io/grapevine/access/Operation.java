package io.grapevine.access;

/**
 * The name of {@link Permission} in the first releases.
 *
 * @deprecated use {@link Permission}
 */
@Deprecated
public enum Operation {
    READ,
    WRITE,
    LIST,
    ADMIN,
    METRICS;

    public String label() {
        return Permission.valueOf(name()).label();
    }
}
