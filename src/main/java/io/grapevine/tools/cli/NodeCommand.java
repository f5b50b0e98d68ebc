package io.grapevine.tools.cli;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that calls a node. */
@Command(sortOptions = false)
abstract class NodeCommand implements Callable<Integer> {

    private final CommandContext context;
    private final Output out;

    @Mixin
    private NodeOptions options = new NodeOptions();

    NodeCommand(CommandContext context) {
        this.context = context;
        this.out = new Output(context);
    }

    @Override
    public final Integer call() throws InterruptedException {
        int status;
        try {
            status = run(options.client(context));
            out.flush();
        } catch (CommandFailure e) {
            status = e.status();
            if (!e.text().isEmpty()) {
                flushQuietly();
                say(e.text());
            }
            afterFailure();
        }
        return status;
    }

    /** Runs when the command has failed, and has said why. */
    void afterFailure() throws InterruptedException {}

    private void flushQuietly() {
        try {
            out.flush();
        } catch (CommandFailure e) {
            // The first failure is the one to report.
        }
    }

    /** Returns the exit status. */
    abstract int run(ClusterClient client) throws InterruptedException;

    /**
     * Changes some keys, one after the other.
     *
     * @param done what has happened to those that are there, in one word
     * @return the exit status
     */
    final int callEach(ClusterClient client, List<String> names, String done, Function<String, NodeRequest> call) {
        int status = ExitStatus.DONE;
        int count = 0;
        for (String key : names) {
            try (Answer answer = client.require(call.apply(key))) {
                if (answer.status() == 404) {
                    say("no entry " + key);
                    status = ExitStatus.NOT_FOUND;
                } else {
                    count++;
                    if (!json()) {
                        out().line(done + " " + key);
                    }
                }
            }
        }
        if (json()) {
            out().json("{\"" + done + "\":" + count + "}");
        }
        return status;
    }

    /**
     * Says what was done to an entry, in one word.
     *
     * @return the exit status
     */
    final int sayWritten(String key, String result, Answer answer) {
        if (json()) {
            out().json("{\"key\":" + Json.quote(key) + ",\"result\":\"" + result + "\",\"etag\":" + Json.quote(answer.header("ETag")) + "}");
        } else {
            out().line(result + " " + key);
        }
        return ExitStatus.DONE;
    }

    /** Prints a node's JSON reply: as it is with {@code --json}, and otherwise as text. */
    final int report(String document, Consumer<Json> asText) {
        if (json()) {
            out.json(document);
        } else {
            asText.accept(ClusterClient.json(document));
        }
        return ExitStatus.DONE;
    }

    final CommandContext context() {
        return context;
    }

    final Output out() {
        return out;
    }

    final boolean json() {
        return options.json();
    }

    final void warnIfStale(Answer answer) {
        if (answer.header("Grapevine-Stale").equals("true")) {
            say(answer.node() + " lacks contact with a majority or the leader, or is catching up,"
                    + " so its answer may be out of date");
        }
    }

    /** Tells the user something that does not belong to the output. */
    final void say(String text) {
        context.err().println("grapevine: " + TerminalText.line(text));
        context.err().flush();
    }

    final void print(Table table) {
        for (String line : table.takeLines()) {
            out.line(line);
        }
    }
}
