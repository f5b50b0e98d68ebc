package io.grapevine.tools.cli;

import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "latency", headerHeading = "Example: grapevine latency%n%n",
        description = {"Shows the rate and latency of HTTP requests and Redis commands.",
                 "The figures are those of the whole cluster in the last minute."},
        footer = {"", "Latency is measured inside the nodes, so it does not include the network between a client and its node."})
final class LatencyCommand extends TrafficCommand {

    LatencyCommand(CommandContext context) {
        super(context);
    }

    @Override
    NodeRequest request() {
        return new NodeRequest("GET", "/v1/traffic/commands");
    }

    @Override
    void print(Json report) {
        List<Json> commands = report.get("commands").items();
        Table table = new Table("COMMAND", ">CALLS/S", ">ERRORS/S", ">MEAN", ">P50", ">P99", ">P99.9");
        for (Json command : commands) {
            table.row(command.text("name"), rate(command, "callsPerSecond"), rate(command, "errorsPerSecond"), Units.latency(command.number("meanSeconds")),
                    Units.latency(command.number("p50Seconds")), Units.latency(command.number("p99Seconds")), Units.latency(command.number("p999Seconds")));
        }
        print(table, commands, "No command or request has run in the last minute.");
    }
}
