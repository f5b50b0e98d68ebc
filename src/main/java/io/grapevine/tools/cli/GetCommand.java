package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", headerHeading = "Example: grapevine get greeting%n%n",
        description = {"Prints the value of a key.", "It writes the raw bytes to files and pipes, and text to a terminal."}, sortOptions = false)
final class GetCommand extends NodeCommand {

    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = {"-o", "--output"}, paramLabel = "FILE", description = "writes the value to a file")
    private @Nullable Path file;

    @Option(names = "--path", paramLabel = "PATH", description = "prints a part of a JSON value, such as /items/0 or $.items[*].name")
    private @Nullable String path;

    @Option(names = "--majority", description = "asks a majority of the nodes for the latest value")
    private boolean majority;

    @Mixin
    private KeyOptions keys = new KeyOptions();

    GetCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        NodeRequest call = new NodeRequest("GET", keys.path("/v1/entries/", key));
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
            byte[] value = answer.bytes();
            Path target = file;
            if (target != null) {
                save(value, target);
            } else if (json()) {
                out().json(document(answer, value));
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

    private String document(Answer answer, byte[] value) {
        String text = TerminalText.decode(value);
        return "{\"key\":" + Json.quote(key) + ",\"contentType\":" + Json.quote(answer.header("Content-Type")) + ",\"etag\":" + Json.quote(answer.header("ETag"))
                + (text == null ? ",\"base64\":\"" + Base64.getEncoder().encodeToString(value) + '"' : ",\"value\":" + Json.quote(text)) + "}";
    }
}
