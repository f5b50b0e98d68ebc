package io.grapevine.transfer;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cli.CommandContext;
import io.grapevine.cli.NodeCommands;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A command line of {@code import} or {@code export} that runs on a thread of its own. */
final class TransferRun {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> status;

    private TransferRun(Map<String, String> environment, String[] arguments) {
        CommandContext context = new CommandContext(environment, InputStream.nullInputStream(), output, false, new PrintWriter(output, true, StandardCharsets.UTF_8));
        status = CompletableFuture.supplyAsync(() -> NodeCommands.execute(context, arguments), task -> new Thread(task).start());
    }

    static TransferRun start(Object... arguments) {
        return startWith(Map.of(), arguments);
    }

    static TransferRun startWith(Map<String, String> environment, Object... arguments) {
        return new TransferRun(environment, Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }

    String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    void awaitOutput(String text) {
        soon().until(() -> status.isDone() || output().contains(text));
        assertThat(output()).contains(text);
    }

    /** Waits for its end, and returns all that it has printed. */
    String endsWith(int expected) {
        soon().until(status::isDone);
        assertThat(status.join()).as(this::output).isEqualTo(expected);
        assertThat(output()).doesNotContain("\tat ");
        return output();
    }
}
