package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "patch", headerHeading = "Example: grapevine patch cart/7 '{\"coupon\":\"MAY\"}'%n%n",
        description = {"Changes fields of a JSON value, and keeps the others.",
                "A patch is an object with the new fields, in which null removes a field (RFC 7396),"
                + " or an array of operations (RFC 6902)."})
final class PatchCommand extends NodeCommand {

    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", paramLabel = "PATCH", arity = "0..1", description = "the patch; without it, standard input is read")
    private @Nullable String patch;

    @Option(names = "--ttl", paramLabel = "TIME", description = "how long the entry lives from now on, such as 30s or 2h; default: the entry keeps its ttl")
    private @Nullable String ttl;

    @Option(names = "--if-match", paramLabel = "ETAG", description = "changes only this version")
    private @Nullable String etag;

    @Mixin
    private KeyOptions keys = new KeyOptions();

    PatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        byte[] body = bytes();
        String type = isArray(body) ? "application/json-patch+json" : "application/merge-patch+json";
        // HttpURLConnection has no PATCH.
        NodeRequest call = new NodeRequest("POST", keys.path("/v1/entries/", key)).body(body).header("Content-Type", type);
        call.query("ttl", ttl);
        if (etag != null) {
            call.ifMatch(etag);
        }
        try (Answer answer = client.require(call)) {
            if (answer.status() == 404) {
                say("no entry " + key);
                return ExitStatus.NOT_FOUND;
            }
            return sayWritten(key, answer.status() == 201 ? "created" : "changed", answer);
        }
    }

    /** Skips space and a byte order mark. */
    private static boolean isArray(byte[] json) {
        int first = 0;
        while (first < json.length && json[first] <= ' ') {
            first++;
        }
        return first < json.length && json[first] == '[';
    }

    private byte[] bytes() {
        if (patch != null) {
            return patch.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return context().in().readAllBytes();
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot read the patch: " + Reason.of(e));
        }
    }
}
