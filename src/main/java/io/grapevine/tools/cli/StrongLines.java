package io.grapevine.tools.cli;

import java.util.ArrayList;
import java.util.List;

/** Formats the field {@code strong} of {@code GET /v1/cluster} for people. */
final class StrongLines {

    private StrongLines() {}

    /** Empty if the cluster has no strong keys, or the node is of a release that does not report on them. */
    static List<String> of(Json strong) {
        if (strong.get("summary").isNull()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("", TerminalText.line(strong.text("summary")) + "."));
        boolean hasLeader = !strong.get("leader").isNull();
        if (hasLeader && !strong.get("problem").isNull()) {
            lines.add((strong.isTrue("conflict") ? "Action needed: " : "Note: ") + TerminalText.line(strong.text("problem")) + ".");
        }
        List<Json> voters = strong.get("voterStates").items();
        if (voters.size() > 1 || !voters.isEmpty() && !strong.text("state").equals("healthy")) {
            Table table = new Table("VOTER", "ROLE", "STATE");
            for (Json voter : voters) {
                boolean isLeader = hasLeader && voter.text("name").equals(strong.text("leader"));
                table.row(voter.text("name"), isLeader ? "leader (term " + strong.whole("term") + ")" : "", state(voter));
            }
            lines.addAll(table.takeLines());
        }
        return lines;
    }

    private static String state(Json voter) {
        long records = voter.whole("lagRecords");
        return switch (voter.text("state")) {
            case "in-step" -> "in sync";
            case "lagging" -> "lagging by " + Units.count(records, "record") + ", " + Units.seconds(voter.number("lagSeconds"));
            case "disk-failing" -> "disk failing: " + voter.text("diskProblem");
            default -> voter.text("state");
        };
    }
}
