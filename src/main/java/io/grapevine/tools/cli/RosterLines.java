package io.grapevine.tools.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes the roster for {@code cluster} and {@code doctor}. A node of an earlier release reports none. */
final class RosterLines {

    private static final int MAX_NAMED = 16;

    private RosterLines() {}

    /** Who counts, who is absent, and what the absences cost. */
    static List<String> summary(Json roster) {
        List<String> lines = new ArrayList<>();
        List<Json> counting = those(roster, "counts");
        if (!counting.isEmpty()) {
            lines.add("Counted for a majority: " + list(counting, RosterLines::vote) + "."
                    + (roster.isTrue("majority") ? "" : " This node has no majority."));
        }
        List<Json> absent = those(roster, "absent");
        if (!absent.isEmpty()) {
            lines.add("Absent: " + list(absent, RosterLines::absence) + ". This node keeps "
                    + Units.bytes(roster.number("retainedBytes")) + " of expired values for absent members.");
        }
        return lines;
    }

    /** The commands for members that the cluster does not remove by itself. */
    static List<String> advice(Json roster) {
        if (!roster.get("outage").isNull()) {
            return List.of(TerminalText.line(roster.text("outage")));
        }
        return roster.get("names").items().stream()
                .filter(row -> !row.get("command").isNull())
                .limit(MAX_NAMED)
                .map(row -> "If " + row.text("name") + " is gone for good, and not just cut off, run '"
                        + row.text("command") + "'.")
                .toList();
    }

    private static List<Json> those(Json roster, String flag) {
        return roster.get("names").items().stream()
                .filter(row -> row.isTrue(flag))
                .toList();
    }

    private static String vote(Json row) {
        if (!row.isTrue("reachable")) {
            return " (unreachable)";
        }
        return row.isTrue("votes") ? "" : " (" + row.text(row.text("seat").equals("in") ? "run" : "seat") + ")";
    }

    private static String absence(Json row) {
        if (row.text("presence").equals("disconnected")) {
            return " (disconnected)";
        }
        return row.text("run").equals("stopped") ? " (stopped)" : "";
    }

    private static String list(List<Json> rows, Function<Json, String> note) {
        return rows.stream()
                        .limit(MAX_NAMED)
                        .map(row -> row.text("name") + note.apply(row))
                        .collect(Collectors.joining(", "))
                + (rows.size() > MAX_NAMED ? " and " + (rows.size() - MAX_NAMED) + " more" : "");
    }
}
