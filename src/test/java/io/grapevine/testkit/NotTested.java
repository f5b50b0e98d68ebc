package io.grapevine.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The last lines of {@code mvn verify}: what was not tested, and how to do it. */
public final class NotTested {

    /** The processes that run tests add a line for each skipped test. */
    private static final Path SKIPPED = Path.of("target", "not-tested.txt");

    private NotTested() {}

    static void add(String line) {
        try {
            Files.createDirectories(SKIPPED.toAbsolutePath().getParent());
            Files.writeString(SKIPPED, line.replaceAll("\\R+", " ") + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param args {@code quick} if the tests that take long were left out, too */
    public static void main(String[] args) throws IOException {
        List<String> skipped = Files.exists(SKIPPED) ? Files.readAllLines(SKIPPED, StandardCharsets.UTF_8) : List.of();
        Files.deleteIfExists(SKIPPED);
        System.out.println();
        if (args[0].equals("quick")) {
            System.out.println("Not tested: what takes long, such as most tests with processes, upgrades, faults of networks and disks, and other programs. "
                    + ".ci/run all runs all tests, in about an hour.");
        }
        if (!skipped.isEmpty()) {
            System.out.println("Not tested, because this machine lacks something:");
            skipped.stream().sorted().distinct().forEach(line -> System.out.println("  " + line));
        }
    }
}
