package io.grapevine.tools.cli;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ls", headerHeading = "Example: grapevine ls user/%n%n",
        description = {"Lists keys, or those that begin with a prefix.", "Keys are sorted by their bytes."}, sortOptions = false)
final class ListCommand extends NodeCommand {

    private static final int PAGE = 1_000;

    @Parameters(paramLabel = "PREFIX", arity = "0..1")
    private String prefix = "";

    @Option(names = "--limit", paramLabel = "N", description = "stops after N keys")
    private @Nullable Long limit;

    @Option(names = "--keys", description = "prints the keys alone, one on each line")
    private boolean keysOnly;

    @Option(names = "--values", description = "also prints the values")
    private boolean hasValues;

    private final Table table = new Table(">SIZE", ">TTL", "TYPE", "KEY");
    private final Table withValues = new Table(">TTL", "KEY", "VALUE");

    ListCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        long left = limit == null ? Long.MAX_VALUE : limit;
        if (left < 1) {
            throw new CommandFailure(ExitStatus.USAGE, "--limit: found " + left + "; allowed: 1 or more");
        }
        String after = null;
        while (left > 0) {
            NodeRequest call = new NodeRequest("GET", "/v1/entries").query("prefix", prefix).query("limit", Long.toString(Math.min(PAGE, left)));
            if (hasValues) {
                call.query("values", "true");
            }
            if (after != null) {
                call.query("after", after);
            }
            Answer answer = client.send(call);
            if (answer.status() != 200) {
                throw ClusterClient.refusal(answer);
            }
            warnIfStale(answer);
            Json page = ClusterClient.json(ClusterClient.text(answer));
            List<Json> entries = page.get("entries").items();
            print(entries, after == null);
            left -= entries.size();
            if (page.get("next").isNull()) {
                break;
            }
            after = page.text("next");
        }
        return ExitStatus.DONE;
    }

    private void print(List<Json> entries, boolean isFirstPage) {
        if (entries.isEmpty()) {
            if (isFirstPage && out().isTerminal() && !json()) {
                say(prefix.isEmpty() ? "there are no keys" : "no key begins with " + prefix
                        + (prefix.contains("*") ? ". For patterns: grapevine redis KEYS '" + prefix + "'" : ""));
            }
            return;
        }
        for (Json entry : entries) {
            String key = key(entry);
            if (json()) {
                out().json(entry.text());
            } else if (keysOnly) {
                out().line(key);
            } else if (hasValues) {
                withValues.row(ttl(entry), key, value(entry));
            } else {
                table.row(size(entry), ttl(entry), entry.text("contentType"), key);
            }
        }
        if (!json() && !keysOnly) {
            print(hasValues ? withValues : table);
        }
        out().flush();
    }

    static String key(Json entry) {
        return entry.text(entry.get("encodedKey").isNull() ? "key" : "encodedKey");
    }

    /** The text of a value, or its size if it is binary. */
    static String value(Json entry) {
        return entry.get("value").isNull() ? "(" + size(entry) + ")" : entry.text("value");
    }

    static String size(Json entry) {
        return entry.get("size").isNull() ? "" : Units.bytes(entry.number("size"));
    }

    static String ttl(Json entry) {
        return entry.get("ttl").isNull() ? "-" : Units.seconds(entry.number("ttl"));
    }
}
