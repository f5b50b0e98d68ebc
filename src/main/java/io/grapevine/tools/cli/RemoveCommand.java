package io.grapevine.tools.cli;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", headerHeading = "Example: grapevine rm --prefix user/42/%n%n",
        description = "Removes keys by name or by prefix, or all keys.", sortOptions = false)
final class RemoveCommand extends NodeCommand {

    @Parameters(paramLabel = "KEY", arity = "0..*")
    private List<String> names = List.of();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "removes all keys that begin with it")
    private @Nullable String prefix;

    @Option(names = "--all", description = "removes all keys")
    private boolean all;

    @Mixin
    private KeyOptions keys = new KeyOptions();

    RemoveCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        int kinds = (names.isEmpty() ? 0 : 1) + (prefix == null ? 0 : 1) + (all ? 1 : 0);
        if (kinds != 1 || prefix != null && prefix.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "rm needs one of these: a KEY or several, --prefix with a text, or --all");
        }
        return names.isEmpty() ? removeAll(client) : callEach(client, names, "removed", key -> new NodeRequest("DELETE", keys.path("/v1/entries/", key)));
    }

    private int removeAll(ClusterClient client) {
        NodeRequest call = new NodeRequest("DELETE", "/v1/entries")
                .encodedQuery("prefix", keys.queryValue(prefix == null ? "" : prefix));
        String document = client.document(all ? call.query("all", "true") : call);
        if (json()) {
            out().json(document);
        } else {
            long removed = ClusterClient.json(document).whole("removed");
            out().line("removed " + removed + (removed == 1 ? " key" : " keys"));
        }
        return ExitStatus.DONE;
    }
}
