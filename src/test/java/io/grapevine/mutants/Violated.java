package io.grapevine.mutants;

import org.jspecify.annotations.Nullable;

/** A check failed. The message begins with the kind of violation. */
final class Violated extends RuntimeException {

    private static final long serialVersionUID = 1;

    Violated(String kind, String text) {
        super(kind + ": " + text);
    }

    /** @param violation in the form {@code kind: text}; null if there was none */
    static void throwIfAny(@Nullable String violation) {
        if (violation != null) {
            int colon = violation.indexOf(':');
            throw new Violated(violation.substring(0, colon), violation.substring(colon + 2));
        }
    }
}
