package io.grapevine.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A line of {@code command-growth.txt}, which explains its format.
 *
 * @param measured the index of the step that is measured
 */
record GrowthCase(boolean isLinear, boolean needsStrongKeys, boolean isError, List<String> steps, int measured) {

    static List<GrowthCase> all() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/command-growth.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(GrowthCase::parse).toList();
    }

    private static GrowthCase parse(String line) {
        String[] parts = line.split(" ", 2);
        List<String> marks = List.of(parts[0].split(","));
        List<String> steps = List.of(parts[1].split(" ; "));
        int measured = IntStream.range(0, steps.size()).filter(i -> Character.isUpperCase(steps.get(i).charAt(0))).findFirst().orElseThrow();
        return new GrowthCase(marks.contains("n"), marks.contains("strong"), marks.contains("error"), steps, measured);
    }

    String command() {
        return steps.get(measured);
    }

    /** @param name such as {@code client|list} */
    boolean runs(String name) {
        return (command().toLowerCase(Locale.ROOT) + " ").startsWith(name.replace('|', ' ') + " ");
    }
}
