package io.grapevine.ops.admin;

import io.grapevine.roster.Row;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the layouts of seats in which one failure ends a majority, or loses writes. */
final class LayoutCheck {

    private LayoutCheck() {}

    static void examine(List<Row> rows, List<Finding> findings) {
        List<Row> seats = rows.stream().filter(Row::counts).toList();
        if (seats.size() == 2) {
            findings.add(finding(
                    seats,
                    "The majority needs both nodes, so a crash of one leaves the other stale.",
                    "Add a third node."));
            return;
        }
        Map<String, List<Row>> regions = seats.stream()
                .collect(Collectors.groupingBy(row -> row.status().region(), TreeMap::new, Collectors.toList()));
        if (regions.containsKey("")) {
            return;
        }
        regions.forEach((region, members) -> {
            if (members.size() == 1 && regions.size() > 1) {
                findings.add(new Finding(
                        Check.LONE_REGION,
                        List.of(members.get(0).name()),
                        "The node has the only seat of its region, so its writes wait for no other seat, and it can"
                                + " miss the writes of the others without a stale mark.",
                        "If the nodes are close together, remove gossip.region. Otherwise run three nodes in each"
                                + " region. If this one has no clients, use '--ignore lone-region'."));
            } else if (members.size() == 2) {
                findings.add(finding(
                        members,
                        "The majority of the region " + region
                                + " needs both nodes, so a crash of one leaves the other stale.",
                        "Add a third node to that region."));
            }
        });
        if (regions.size() == 2 && regions.values().stream().allMatch(members -> 2 * members.size() == seats.size())) {
            findings.add(finding(
                    List.of(),
                    "The regions " + String.join(" and ", regions.keySet())
                            + " have equally many seats, so a partition between them leaves all nodes stale.",
                    "Add a node in a third region."));
        }
    }

    private static Finding finding(List<Row> seats, String problem, String advice) {
        return new Finding(Check.FRAGILE_MAJORITY, seats.stream().map(Row::name).toList(), problem, advice);
    }
}
