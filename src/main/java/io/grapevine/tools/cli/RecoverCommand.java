package io.grapevine.tools.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "recover",
        headerHeading = "Example: grapevine recover --confirm%n%n",
        description = {
            "Continues without a majority that is lost for good.",
            "It brings back merged keys, strong keys and locks, with all that the surviving nodes have."
                    + " Without --confirm, it only says what may be lost. With a majority, it changes nothing.",
            "If an earlier recovery has left conflicting histories of strong keys, it keeps that of the node at which"
                    + " you run it."
        })
final class RecoverCommand extends NodeCommand {

    /** The node calls all members twice, for up to 10 s each time, and then waits up to 30 s until it serves. */
    private static final int WAIT_MILLIS = 55_000;

    @Option(names = "--confirm", description = "gives up the missing nodes, or the other histories")
    private boolean isConfirmed;

    RecoverCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        NodeRequest request = new NodeRequest("POST", "/v1/cluster/recover")
                .query("confirm", isConfirmed)
                .waits(WAIT_MILLIS);
        return report(client.document(request), this::printResult);
    }

    private void printResult(Json result) {
        if (!result.isTrue("needed")) {
            out().line("The cluster has a majority, so nothing was changed.");
            return;
        }
        if (result.isTrue("conflict") && result.texts("lost").isEmpty()) {
            printChoice(result);
            return;
        }
        out().line("Surviving: " + list(result, "survivors"));
        out().line((result.isTrue("recovered") ? "Given up: " : "To be given up: ") + list(result, "lost"));
        result.texts("risks").forEach(risk -> out().line(TerminalText.line(risk)));
        if (result.isTrue("recovered")) {
            out().line("The cluster serves again. Add nodes until there are three, and update gossip.seeds if it"
                    + " names the lost ones.");
            out().line("If the lost nodes come back with their disks, start them only while a surviving node runs."
                    + " On their own, they would serve their old data as current.");
        } else {
            out().line("Nothing was changed. Ask the missing nodes first, because they may still serve, and start them"
                    + " if you can. If not, make sure that they are off, and run 'grapevine recover --confirm'.");
        }
    }

    private void printChoice(Json result) {
        result.texts("risks").forEach(risk -> out().line(TerminalText.line(risk)));
        if (result.isTrue("recovered")) {
            out().line("The conflict has ended, and strong keys are served again. 'grapevine doctor' says where the"
                    + " other writes are.");
        } else {
            out().line("Nothing was changed. Run 'grapevine recover --confirm' on a node of the history to keep.");
        }
    }

    private static String list(Json result, String field) {
        String names = String.join(", ", result.texts(field));
        return names.isEmpty() ? "none" : TerminalText.line(names);
    }
}
