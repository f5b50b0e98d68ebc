package io.grapevine.app.meters;

import io.grapevine.ops.admin.RaftGroup;
import io.grapevine.ops.metrics.NodeMetrics;
import java.util.List;
import java.util.Map;

/** Registers the metrics that show how nodes and voters are spread over machines. */
public final class MachineMetrics {

    private MachineMetrics() {}

    public static void bind(NodeMetrics metrics, String nodeName, String machine, RaftGroup group) {
        metrics.gauges(
                "grapevine.machine.nodes",
                "Always 1. Its sum by machine (GRAPEVINE_MACHINE) is the number of nodes there.",
                "machine",
                () -> Map.of(machine, 1.0));
        metrics.gauges(
                "grapevine.machine.voters",
                "1 if this node is a voter. Its sum by machine is the number of voters there.",
                "machine",
                () -> {
                    List<String> voters = group.voters();
                    return Map.of(machine, voters != null && voters.contains(nodeName) ? 1.0 : 0.0);
                });
    }
}
