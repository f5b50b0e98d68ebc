package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", headerHeading = "Example: grapevine get greeting%n%n",
        description = {"Prints the value of a key.",
                "It writes the raw bytes to files and pipes, and text to a terminal.",
                "Several keys are read in one request, and printed as a table or with --json as JSON lines."},
        sortOptions = false)
final class GetCommand extends NodeCommand {

    @Parameters(paramLabel = "KEY", arity = "1..*")
    private List<String> names = List.of();

    @Option(names = {"-o", "--output"}, paramLabel = "FILE", description = "writes the value to a file")
    private @Nullable Path file;

    @Option(names = "--path", paramLabel = "PATH", description = "prints a part of a JSON value, such as /items/0 or $.items[*].name")
    private @Nullable String path;

    @Option(names = "--majority", description = "asks a majority of the nodes for the latest value")
    private boolean majority;

    @Option(names = "--renew", paramLabel = "TIME", description = "also gives the key this ttl, such as 30m")
    private @Nullable String renew;

    @Mixin
    private KeyOptions keys = new KeyOptions();

    GetCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        if (names.size() > 1) {
            return getAll(client);
        }
        if (renew != null && (path != null || majority)) {
            throw new CommandFailure(ExitStatus.USAGE, "found --renew; allowed: neither --path nor --majority with it");
        }
        String key = names.get(0);
        NodeRequest call = renew == null
                ? new NodeRequest("GET", keys.path("/v1/entries/", key))
                : new NodeRequest("POST", keys.path("/v1/touch/", key)).query("ttl", renew).query("values", "true");
        if (path != null) {
            call.query("path", path);
        }
        if (majority) {
            call.header("Grapevine-Read", "majority");
        }
        try (Answer answer = client.require(call)) {
            warnIfStale(answer);
            if (answer.status() == 404) {
                say(path != null ? "no entry " + key + ", or nothing at " + path : "no entry " + key + " ('grapevine explain' says what became of it)");
                return ExitStatus.NOT_FOUND;
            }
            if (answer.status() == 204) {
                throw new CommandFailure(ExitStatus.REFUSED,
                        answer.node() + " has renewed the key, but is too old to return its value; upgrade it");
            }
            byte[] value = answer.bytes();
            Path target = file;
            if (target != null) {
                save(value, target);
            } else if (json()) {
                out().json(document(key, answer, value));
            } else if (out().isTerminal()) {
                show(answer, value);
            } else {
                out().bytes(value);
            }
            return ExitStatus.DONE;
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, "the transfer of the value was interrupted: " + Reason.of(e));
        }
    }

    private int getAll(ClusterClient client) {
        if (file != null || path != null || renew != null) {
            throw new CommandFailure(ExitStatus.USAGE, "found several keys; --output, --path and --renew take one");
        }
        NodeRequest call = new NodeRequest("POST", "/v1/batch/get");
        if (majority) {
            call.header("Grapevine-Read", "majority");
        }
        Table table = new Table("KEY", "VALUE");
        List<Batches.Item> items = IntStream.range(0, names.size())
                .mapToObj(i -> new Batches.Item("KEY " + (i + 1), "{\"key\":" + keys.json(names.get(i)) + "}"))
                .toList();
        int status = Batches.send(this, client, call, items, entry -> {
            if (json()) {
                out().json(entry.text());
            } else {
                table.row(ListCommand.key(entry), ListCommand.value(entry));
            }
        });
        if (!json()) {
            print(table);
        }
        return status;
    }

    private static void save(byte[] value, Path target) {
        try {
            Files.write(target, value);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "--output: cannot write " + Reason.of(e));
        }
    }

    private void show(Answer answer, byte[] value) {
        String text = TerminalText.decode(value);
        if (text == null) {
            out().line("(" + Units.bytes(value.length) + " of " + answer.header("Content-Type") + "; use --output FILE or a pipe to get them)");
        } else {
            out().raw(TerminalText.lines(text) + (text.endsWith("\n") ? "" : "\n"));
        }
    }

    private String document(String key, Answer answer, byte[] value) {
        String text = TerminalText.decode(value);
        String ttl = answer.header("Grapevine-TTL");
        return "{\"key\":" + Json.quote(key) + ",\"contentType\":" + Json.quote(answer.header("Content-Type")) + ",\"etag\":" + Json.quote(answer.header("ETag"))
                + (ttl.matches("[0-9]+\\.[0-9]+") ? ",\"ttl\":" + ttl : ttl.equals("none") ? ",\"ttl\":null" : "")
                + (text == null ? ",\"base64\":\"" + Base64.getEncoder().encodeToString(value) + '"' : ",\"value\":" + Json.quote(text)) + "}";
    }
}
