package io.grapevine.redis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The list of Valkey's tests that do not hold for Grapevine, and what is wrong with the outcome of a group beside it. */
final class LeftOutTests {

    /** Reasons that begin like this are for tests that are not run. */
    private static final String NOT_RUN = "Not run: ";
    private static final String MERGED_SECTION = "[merged keys]";
    private static final String STRONG_SECTION = "[strong keys]";
    private static final int MAX_OUTPUT = 4_000;

    /** The reason for each test, by group and name. */
    private final Map<String, Map<String, String>> reasons = new LinkedHashMap<>();

    /**
     * @param lines reasons, each followed by its tests in indented lines: a group, a colon and the name of a test. A line that begins with # is a comment. What
     *     follows a line {@code [merged keys]} or {@code [strong keys]} holds only for that kind
     * @param areKeysStrong which kind of keys the tests use
     */
    LeftOutTests(List<String> lines, boolean areKeysStrong) {
        String reason = "";
        boolean applies = true;
        for (String line : lines) {
            if (line.equals(MERGED_SECTION) || line.equals(STRONG_SECTION)) {
                applies = line.equals(STRONG_SECTION) == areKeysStrong;
                reason = "";
            } else if (line.startsWith("  ")) {
                int colon = line.indexOf(": ");
                String group = line.substring(0, Math.max(0, colon)).strip();
                String name = line.substring(colon + 2).strip();
                if (reason.isEmpty() || group.isEmpty()) {
                    throw new IllegalArgumentException("no reason or no group: " + line);
                }
                if (applies && reasons.computeIfAbsent(group, same -> new LinkedHashMap<>()).put(name, reason) != null) {
                    throw new IllegalArgumentException("there twice: " + line);
                }
            } else if (!line.isBlank() && !line.startsWith("#")) {
                reason = line.strip();
            }
        }
    }

    private Map<String, String> of(String group) {
        return reasons.getOrDefault(group, Map.of());
    }

    /** All tests of a group that are in the list. */
    List<String> all(String group) {
        return List.copyOf(of(group).keySet());
    }

    /** Those of them that may run, to see whether they still fail. */
    List<String> failing(String group) {
        return of(group).entrySet().stream().filter(entry -> !entry.getValue().startsWith(NOT_RUN)).map(Map.Entry::getKey).toList();
    }

    /**
     * What is wrong; nothing if each test passed or is in the list, and the list has no others.
     *
     * @param others the outcome of a run without the tests in the list. They could disturb the others
     * @param failing the outcome of a run of {@link #failing} alone; null if there are none
     */
    List<String> problems(String group, ValkeyOutcome others, @Nullable ValkeyOutcome failing) {
        List<String> problems = new ArrayList<>();
        others.failed().forEach((name, message) -> problems.add("failed: " + name + "\n" + shortened(message)));
        others.broken().forEach(error -> problems.add("an error outside of tests: " + shortened(error)));
        if (!others.complete()) {
            problems.add("the group did not run to its end");
        }
        all(group).stream().filter(name -> !others.skipped().contains(name)).forEach(name -> problems.add("in the list, but there is no such test: " + name));
        if (failing != null) {
            failing.passed().forEach(name -> problems.add("in the list, but it passes: " + name));
            if (!failing.complete()) {
                problems.add("a test in the list got stuck, so its reason has to begin with '" + NOT_RUN + "': " + shortened(failing.broken().toString()));
            }
        }
        return problems;
    }

    private static String shortened(String text) {
        return text.length() <= MAX_OUTPUT ? text : text.substring(0, MAX_OUTPUT) + "…";
    }
}
