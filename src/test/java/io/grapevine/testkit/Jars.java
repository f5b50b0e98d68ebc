package io.grapevine.testkit;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the libraries of the tests, for the class paths of other processes. */
public final class Jars {

    private Jars() {}

    /** Returns the jar or directory from which a class was loaded. */
    public static Path of(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(type + " is in no file", e);
        }
    }
}
