package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "put", headerHeading = "Example: grapevine put greeting hello --ttl 10m%n%n",
        description = "Writes a value: a text, a file, or standard input.", sortOptions = false)
final class PutCommand extends NodeCommand {

    private static final String BYTES = "application/octet-stream";

    @Parameters(index = "0", paramLabel = "KEY", arity = "0..1")
    private @Nullable String key;

    @Parameters(index = "1", paramLabel = "VALUE", arity = "0..1", description = "the text; without it, standard input is read")
    private @Nullable String value;

    @Option(names = {"-f", "--file"}, paramLabel = "FILE", description = "takes the bytes of a file")
    private @Nullable Path file;

    @Option(names = "--ttl", paramLabel = "TIME",
            description = "how long the entry lives, such as 30s or 2h, none, or keep;"
                    + " default: the nodes' cache.defaultTtl, usually no expiry")
    private @Nullable String ttl;

    @Option(names = "--type", paramLabel = "TYPE", description = "the content type; default: text for a VALUE, otherwise guessed from the file name")
    private @Nullable String type;

    @Option(names = "--if-absent", description = "writes only if the key does not exist")
    private boolean ifAbsent;

    @Option(names = "--if-match", paramLabel = "ETAG", description = "replaces only this version")
    private @Nullable String etag;

    @Option(names = "--acks", paramLabel = "N", description = "waits until N nodes have the entry: a number, majority, region-majority, living, or all")
    private @Nullable String acks;

    @Option(names = "--batch", description = "writes many keys: the input has a JSON object with key and value on each"
            + " line, as 'ls --values --json' prints them")
    private boolean isBatch;

    @Mixin
    private KeyOptions keys = new KeyOptions();

    PutCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        if (isBatch) {
            return putAll(client);
        } else if (key == null) {
            throw new CommandFailure(ExitStatus.USAGE, "put needs a KEY, or --batch");
        }
        if (value != null && file != null) {
            throw new CommandFailure(ExitStatus.USAGE, "found VALUE and --file; allowed: one of them");
        }
        NodeRequest call = new NodeRequest("PUT", keys.path("/v1/entries/", key)).body(bytes()).header("Content-Type", type());
        if (ttl != null) {
            call.query("ttl", ttl);
        }
        if (ifAbsent) {
            call.header("If-None-Match", "*");
        }
        if (etag != null) {
            call.ifMatch(etag);
        }
        if (acks != null) {
            call.header("Grapevine-Acks", acks);
        }
        try (Answer answer = client.require(call)) {
            if (answer.status() == 404) {
                throw ClusterClient.refusal(answer);
            }
            return sayWritten(key, answer.status() == 201 ? "created" : "replaced", answer);
        }
    }

    private int putAll(ClusterClient client) {
        if (key != null || etag != null) {
            throw new CommandFailure(ExitStatus.USAGE, "found --batch; allowed: neither KEY nor --if-match with it");
        }
        Map<String, String> defaults = new LinkedHashMap<>();
        if (type != null) {
            defaults.put("contentType", type);
        }
        if (ifAbsent) {
            defaults.put("ifNoneMatch", "*");
        }
        List<Batches.Item> items = new BatchLines(defaults, ttl != null).parse(bytes());
        NodeRequest call = new NodeRequest("POST", "/v1/batch/put");
        if (ttl != null) {
            call.query("ttl", ttl);
        }
        if (acks != null) {
            call.header("Grapevine-Acks", acks);
        }
        return Batches.send(this, client, call, items, result -> {
            if (json()) {
                out().json(result.text());
            } else {
                out().line((result.whole("status") == 201 ? "created " : "replaced ") + ListCommand.key(result));
            }
        });
    }

    private byte[] bytes() {
        if (value != null) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        Path source = file;
        if (source == null && out().isTerminal() && System.console() != null) {
            say("type the value, and end it with Ctrl-D on a line of its own");
        }
        try {
            return source != null ? Files.readAllBytes(source) : context().in().readAllBytes();
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot read the value: " + Reason.of(e));
        }
    }

    private String type() {
        if (type != null) {
            return type;
        } else if (value != null) {
            return "text/plain; charset=utf-8";
        }
        String guess = file == null ? null : URLConnection.guessContentTypeFromName(file.toString());
        return guess == null ? BYTES : guess;
    }
}
