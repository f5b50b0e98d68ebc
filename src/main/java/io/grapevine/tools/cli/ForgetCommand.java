package io.grapevine.tools.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "forget", headerHeading = "Example: grapevine forget node-3%n%n",
        description = {"Removes a node that is gone for good.",
            "All members stop counting it at once, and a voter loses its vote."
                    + " If the node comes back, it joins like a new one."})
final class ForgetCommand extends NodeCommand {

    /** The node calls all members twice and then waits for the leader, up to 10 s each time. */
    private static final int WAIT_MILLIS = 35_000;

    @Parameters(paramLabel = "NAME", description = "the name of a node that is dead or has left")
    private String name = "";

    @Option(names = "--force", description = "goes on although more than half of the members are down")
    private boolean isForced;

    ForgetCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        String document = client.document(new NodeRequest("POST", "/v1/cluster/forget").query("name", name).query("force", isForced)
                .waits(WAIT_MILLIS));
        Json result = ClusterClient.json(document);
        if (json()) {
            out().json(document);
        } else {
            out().line(name + " was forgotten by " + String.join(", ", result.texts("forgottenBy")) + ".");
            if (!result.text("note").isEmpty()) {
                out().line(result.text("note"));
            }
        }
        if (!result.texts("unreached").isEmpty()) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, "these nodes did not answer or run an earlier release, and still count " + name + ": "
                    + String.join(", ", result.texts("unreached")));
        }
        return ExitStatus.DONE;
    }
}
