package io.grapevine.tools.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "doctor", headerHeading = "Example: grapevine doctor --ignore evictions%n%n",
        description = {"Checks the cluster for problems.",
            "It asks all nodes, and says what is wrong and what to do. The exit status is 0 for a healthy cluster, and 8 if there is a problem."})
final class DoctorCommand extends NodeCommand {

    /** The node waits up to 10 s for the other members. */
    private static final int WAIT_MILLIS = 15_000;

    @Option(names = "--ignore", paramLabel = "CODE", split = ",", description = "leaves out the problems with these codes, such as evictions")
    private List<String> ignored = new ArrayList<>();

    DoctorCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) {
        NodeRequest request = new NodeRequest("GET", "/v1/doctor").waits(WAIT_MILLIS);
        ignored.forEach(code -> request.query("ignore", code));
        Answer answer = client.send(request);
        if (answer.status() != 200) {
            CommandFailure refusal = ClusterClient.refusal(answer);
            throw answer.status() == 400 ? new CommandFailure(ExitStatus.USAGE, refusal.text()) : refusal;
        }
        String document = ClusterClient.text(answer);
        Json diagnosis = ClusterClient.json(document);
        List<Json> findings = diagnosis.get("findings").items();
        if (json()) {
            out().json(document);
        } else {
            findings.forEach(this::print);
            out().line("Checked " + Units.count(diagnosis.whole("nodes"), "node") + ", and found "
                    + (findings.isEmpty() ? "no problems" : Units.count(findings.size(), "problem")) + ".");
            RosterLines.summary(diagnosis.get("roster")).forEach(out()::line);
            for (Json memory : diagnosis.get("memory").items()) {
                out().line("Memory (" + String.join(", ", memory.texts("nodes")) + "): " + memory.text("shares") + ".");
            }
        }
        return findings.isEmpty() ? ExitStatus.DONE : ExitStatus.UNHEALTHY;
    }

    private void print(Json finding) {
        List<String> nodes = finding.texts("nodes");
        out().line(finding.text("code") + (nodes.isEmpty() ? "" : " (" + String.join(", ", nodes) + ")") + ": " + finding.text("problem"));
        out().line("  " + finding.text("advice"));
    }
}
