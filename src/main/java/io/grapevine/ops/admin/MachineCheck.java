package io.grapevine.ops.admin;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds a machine that runs a majority of the voters or members. A cluster on a single machine is left alone. */
final class MachineCheck {

    private MachineCheck() {}

    /**
     * @param nodesByMachine the nodes that know their machine
     * @param voters null while the cluster has no Raft log
     */
    static void examine(
            Map<String, List<String>> nodesByMachine,
            int memberCount,
            @Nullable List<String> voters,
            List<Finding> findings) {
        if (nodesByMachine.size() < 2) {
            return;
        }
        nodesByMachine.forEach((machine, nodes) -> {
            List<String> voting = nodes.stream()
                    .filter(node -> voters != null && voters.contains(node))
                    .toList();
            if (voters != null && voters.size() > 1 && 2 * voting.size() > voters.size()) {
                findings.add(finding(voting, machine, "voters, so its loss stops strong keys and locks."));
            } else if (2 * nodes.size() > memberCount) {
                findings.add(finding(nodes, machine, "nodes, so its loss stops all requests that need a majority."));
            }
        });
    }

    private static Finding finding(List<String> nodes, String machine, String consequence) {
        return new Finding(
                Check.SHARED_MACHINE,
                nodes,
                "The machine " + machine + " runs a majority of the " + consequence,
                "Spread these nodes over more machines. On Kubernetes, delete one of the pods while a machine is free;"
                        + " the component 'apart' keeps them apart.");
    }
}
