package io.grapevine.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets child processes react to SIGINT and SIGHUP. A process that a shell starts in the background ignores the first, and one under {@code nohup} the
 * second. Its children inherit that, and a JVM does not change it.
 */
public final class Interrupts {

    private static final int SIGHUP = 1;
    private static final int SIGINT = 2;

    private Interrupts() {}

    /** Returns the prefix that a command needs so that these signals reach the program. Usually it is empty. */
    public static List<String> commandPrefix() {
        return areIgnored() ? List.of("env", "--default-signal=INT,HUP") : List.of();
    }

    private static boolean areIgnored() {
        Path status = Path.of("/proc/self/status");
        if (!Files.exists(status)) {
            return false;
        }
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("SigIgn:"))
                    .mapToLong(line -> Long.parseUnsignedLong(line.substring("SigIgn:".length()).trim(), 16))
                    .anyMatch(mask -> (mask & (1L << SIGINT - 1 | 1L << SIGHUP - 1)) != 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
