package io.grapevine.cli;

import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "voters", headerHeading = "Example: grapevine voters recover%n%n",
        description = {"Recovers strong keys after the quorum is lost.", "Without --confirm, it only says which voters are missing and what may be lost."},
        sortOptions = false)
final class VotersCommand extends NodeCommand {

    /** The node waits up to 15 s for the new leader. */
    private static final int WAIT_MILLIS = 20_000;

    @Parameters(paramLabel = "ACTION", description = "recover")
    private String action = "";

    @Option(names = "--confirm", description = "removes the missing voters, and starts a new generation")
    private boolean isConfirmed;

    VotersCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        if (!action.equals("recover")) {
            throw new CommandFailure(ExitStatus.USAGE, "ACTION is '" + action + "'; allowed: recover");
        }
        String document = client.document(new NodeRequest("POST", "/v1/voters/recover").query("confirm", String.valueOf(isConfirmed)).waits(WAIT_MILLIS));
        if (json()) {
            out().json(document);
        } else {
            print(ClusterClient.json(document));
        }
        return ExitStatus.DONE;
    }

    private void print(Json report) {
        String missing = report.get("missing").items().stream().map(Json::text).collect(Collectors.joining(", "));
        out().line("Missing: " + (missing.isEmpty() ? "none" : missing));
        Table table = new Table("NODE", "GENERATION", "TERM", "INDEX");
        for (Json copy : report.get("copies").items()) {
            table.row(copy.text("node"), String.valueOf(copy.whole("generation")), String.valueOf(copy.whole("term")), String.valueOf(copy.whole("index")));
        }
        print(table);
        out().line(report.text("founder") + " has the most advanced state. " + report.text("risk"));
        out().line(report.isTrue("recovered") ? report.text("founder") + " has founded generation " + report.whole("generation") + ". Strong keys are served again."
                : "Nothing was changed. Start the missing nodes if you can. If not, make sure that they are off, and repeat this command with --confirm.");
    }
}
