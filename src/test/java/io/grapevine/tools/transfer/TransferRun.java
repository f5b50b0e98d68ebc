package io.grapevine.tools.transfer;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A command line of {@code import} or {@code export} that runs on a thread of its own. */
final class TransferRun {

    private final ByteArrayOutputStream output;
    private final CompletableFuture<Integer> status;

    private TransferRun(Map<String, String> environment, Runnable onFollowing, Object[] words) {
        String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        output = new ByteArrayOutputStream() {
            private boolean isFollowing;

            @Override
            public void flush() {
                if (!isFollowing && toString(StandardCharsets.UTF_8).contains("Following changes")) {
                    isFollowing = true;
                    onFollowing.run();
                }
            }
        };
        CommandContext context = new CommandContext(environment, InputStream.nullInputStream(), output, false, new PrintWriter(output, true, StandardCharsets.UTF_8));
        status = CompletableFuture.supplyAsync(() -> NodeCommands.execute(context, arguments), task -> new Thread(task).start());
    }

    static TransferRun start(Object... arguments) {
        return startWith(Map.of(), arguments);
    }

    static TransferRun startWith(Map<String, String> environment, Object... arguments) {
        return new TransferRun(environment, () -> { }, arguments);
    }

    /** Runs with {@code --follow}. The command pauses after its first copy until the changes are made, so no test depends on the idle time. */
    static TransferRun following(Runnable changes, Object... arguments) {
        return followingWithIdleTime("100ms", changes, arguments);
    }

    static TransferRun followingWithIdleTime(String idle, Runnable changes, Object... arguments) {
        Object[] words = Stream.concat(Stream.of(arguments), Stream.of("--follow", "--idle", idle)).toArray();
        return new TransferRun(Map.of(), changes, words);
    }

    String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    void awaitOutput(String text) {
        soon().until(() -> status.isDone() || output().contains(text));
        assertThat(output()).contains(text);
    }

    int status() {
        soon().until(status::isDone);
        return status.join();
    }

    /** Waits for its end, and returns all that it has printed. */
    String endsWith(int expected) {
        assertThat(status()).as(this::output).isEqualTo(expected);
        assertThat(output()).doesNotContain("\tat ");
        return output();
    }
}
