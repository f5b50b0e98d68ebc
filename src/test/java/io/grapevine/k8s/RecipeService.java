package io.grapevine.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs {@code src/test/clients/recipes/shop.mjs}, a service that is made of the recipes and counts what it notices. */
final class RecipeService implements AutoCloseable {

    /**
     * What a group of instances has noticed.
     *
     * @param wrongLogins how often a session was unknown after its login, or worked after its logout
     * @param jobs how many jobs ran under a lock
     * @param wrongAtTheEnd sessions and counters that contradict acknowledged writes after the cluster has recovered
     * @param notes the first failures
     */
    record Counts(
            int calls,
            int failedCalls,
            int wrongLogins,
            int doubleCounts,
            int locksHeldTwice,
            int jobs,
            int wrongAtTheEnd,
            long slowestMillis,
            long oldestFlagMillis,
            List<String> notes) {}

    record Report(String event, Counts withRetries, Counts withoutRetries, Counts plain) {}

    private final Process process;
    private final BufferedReader output;
    private final Writer input;

    /** @param prefix the start of a command that runs on the client's machine */
    RecipeService(List<String> prefix, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("node", "src/test/clients/recipes/shop.mjs", "docs/RECIPES.md"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        process = builder.start();
        output = process.inputReader(UTF_8);
        input = process.outputWriter(UTF_8);
        readLineStartingWith("started");
    }

    /** Returns what the service has noticed since the last report. */
    Report report(String event) throws IOException {
        input.write(event + "\n");
        input.flush();
        return new JsonMapper().readValue(readLineStartingWith("{"), Report.class);
    }

    private String readLineStartingWith(String start) throws IOException {
        String line = output.readLine();
        assertThat(line)
                .as(() -> "the service failed: " + output.lines().toList())
                .startsWith(start);
        return line;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
