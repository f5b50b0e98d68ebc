package io.grapevine.tools.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", headerHeading = "Example: grapevine watch user/%n%n",
        description = {"Prints what changes, as it happens, until Ctrl-C.", "After a lost connection, it resumes where it stopped."})
final class WatchCommand extends NodeCommand {

    /** A node sends a heartbeat every 2 s, unless it is paused. */
    private static final int SILENCE_MILLIS = 40_000;
    private static final int PAUSE_MILLIS = 1_000;

    /** Messages that are no changes. */
    private static final List<String> KINDS_BESIDE = List.of("exists", "listed", "reset", "end", "stale", "fresh");

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "the prefix of the keys to watch; default: all")
    private String prefix = "";

    @Option(names = "--list", description = "first prints the existing entries")
    private boolean list;

    @Option(names = "--values", description = "prints the values, too, up to 64 KiB each")
    private boolean values;

    @Option(names = "--after", paramLabel = "ID", description = "starts after the change with this id, which --json prints")
    private @Nullable String after;

    @Option(names = "--count", paramLabel = "N", description = "exits after N changes")
    private @Nullable Long count;

    private long left;

    WatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) throws InterruptedException {
        left = count == null ? Long.MAX_VALUE : count;
        if (left < 1) {
            throw new CommandFailure(ExitStatus.USAGE, "--count: found " + left + "; allowed: 1 or more");
        }
        boolean hasBegun = false;
        while (left > 0) {
            Answer answer;
            try {
                answer = client.requireOk(request());
            } catch (CommandFailure e) {
                if (!hasBegun || e.status() != ExitStatus.NO_ANSWER) {
                    throw e;
                }
                Thread.sleep(PAUSE_MILLIS);
                continue;
            }
            hasBegun = true;
            if (!follow(answer) && left > 0) {
                say("lost " + answer.node() + "; trying again");
                Thread.sleep(PAUSE_MILLIS);
            }
        }
        return ExitStatus.DONE;
    }

    private NodeRequest request() {
        NodeRequest call = new NodeRequest("GET", "/v1/changes").query("prefix", prefix).header("Accept", "application/x-ndjson").waits(SILENCE_MILLIS);
        if (values) {
            call.query("values", "true");
        }
        if (!list) {
            return call.query("after", after);
        }
        // A list takes the id only as a header.
        call.query("list", "true");
        return after == null ? call : call.header("Last-Event-ID", after);
    }

    /** Prints changes until there were enough, or the answer ends. Returns whether there were enough. */
    private boolean follow(Answer answer) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isEmpty()) {
                    Json change = ClusterClient.json(line);
                    boolean isBeginning = after == null && change.text("kind").equals("reset");
                    after = change.get("id").isNull() ? after : change.text("id");
                    // Who names no id is told that all before this may be missing.
                    if (json() || !isBeginning) {
                        print(line, change);
                    }
                    if (left == 0) {
                        answer.cut();
                        return true;
                    }
                }
            }
        } catch (IOException e) {
            // The same as an end.
        }
        return false;
    }

    private void print(String line, Json change) {
        String kind = change.text("kind");
        if (kind.equals("heartbeat")) {
            return;
        }
        boolean isChange = !KINDS_BESIDE.contains(kind);
        if (json()) {
            out().json(line);
        } else if (kind.equals("reset") || kind.equals("end")) {
            say(kind.equals("end") ? "the node has closed the feed: " + change.text("reason") : "changes may be missing here: " + change.text("reason"));
        } else if (kind.equals("stale") || kind.equals("fresh")) {
            say(change.text("reason"));
        } else if (!kind.equals("listed")) {
            out().line(describe(kind, change));
        }
        out().flush();
        if (isChange) {
            left--;
        }
    }

    private static String describe(String kind, Json change) {
        String time = change.text("time");
        StringBuilder line = new StringBuilder(time.isEmpty() ? " ".repeat("00:00:00.000Z".length()) : time.substring(time.indexOf('T') + 1)).append("  ").append(kind).append(" ".repeat(Math.max(1, 10 - kind.length())))
                .append(ListCommand.key(change));
        if (!change.get("contentType").isNull()) {
            String size = ListCommand.size(change);
            line.append("  (").append(size).append(size.isEmpty() ? "" : ", ").append(change.text("contentType"));
            line.append(change.get("ttl").isNull() ? "" : ", ttl " + ListCommand.ttl(change)).append(')');
        }
        if (!change.get("value").isNull()) {
            line.append("  ").append(change.text("value"));
        } else if (!change.get("base64").isNull()) {
            line.append("  base64 ").append(change.text("base64"));
        }
        return line.toString();
    }
}
