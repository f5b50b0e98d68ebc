package io.grapevine.tools.cli;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "redis",
        headerHeading = "Example: grapevine redis HSET user/42 name Ann%n%n",
        description = {"Runs a Redis command.", "Put options before the command."},
        sortOptions = false)
final class RedisCommand extends NodeCommand {

    /** The longest that a node lets a command wait. */
    private static final int MAX_WAIT_MILLIS = 30_000;

    @Option(names = {"-n", "--database"}, paramLabel = "N", description = "the database; default 0")
    private int database;

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "its name and its arguments")
    private List<String> command = List.of();

    RedisCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        String body = command.stream().map(Json::quote).collect(Collectors.joining(",", "[", "]"));
        NodeRequest call = new NodeRequest("POST", "/v1/redis/" + database).header("Content-Type", "application/json").body(body.getBytes(StandardCharsets.UTF_8))
                .waits(MAX_WAIT_MILLIS);
        String answer = client.document(call);
        if (json()) {
            out().json(answer);
        } else if (!answer.equals("{\"result\":[]}")) {
            print(ClusterClient.json(answer).get("result"));
        }
        return ExitStatus.DONE;
    }

    /** Each element of a list has a line of its own. */
    private void print(Json result) {
        if (!result.items().isEmpty()) {
            result.items().forEach(this::print);
        } else if (result.isNull()) {
            out().line(out().isTerminal() ? "(nil)" : "");
        } else {
            out().raw((out().isTerminal() ? TerminalText.lines(result.text()) : result.text()) + "\n");
        }
    }
}
