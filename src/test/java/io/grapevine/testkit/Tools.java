package io.grapevine.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The programs that {@code .ci/tools} installs: those in the directory {@code -Dgrapevine.tools.directory}, or else on the PATH. */
public final class Tools {

    private static final String DIRECTORY = System.getProperty("grapevine.tools.directory", "");

    private Tools() {}

    /** Returns the command for a program, or skips the test if this machine does not have it. */
    public static String require(String name) {
        Path file = Path.of(DIRECTORY, name);
        if (!DIRECTORY.isEmpty() && Files.isExecutable(file)) {
            return file.toString();
        }
        if (Shell.attempt("", name, "--help").status() != 0) {
            Required.orSkip("the release kit", "grapevine.tools.required",
                    Optional.of("there is no '" + name + "' on the PATH; pass -Dgrapevine.tools.directory=$(.ci/tools)"));
        }
        return name;
    }
}
