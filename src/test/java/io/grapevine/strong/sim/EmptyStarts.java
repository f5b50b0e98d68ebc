package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes the two documented limits of majorities: empty nodes found a new cluster, and a node that restarts empty
 * beside an outdated peer inherits that peer's members.
 *
 * <p>Each process writes a marker key just before it ends. An empty node has met an up-to-date peer once it shows the
 * marker of its previous process or, if its name is new, the marker of the cluster.
 */
final class EmptyStarts {

    private final Map<Machine, String> lastMarkers = new HashMap<>();
    /** The machines that have met an up-to-date peer, and have kept their memory or their disk since. */
    private final Set<Machine> informed = new HashSet<>();

    private String clusterMarker = "marker-0";
    private int markerCount;

    /** The running nodes form one healthy cluster, which knows all that there is to know. */
    void onRecovered(List<Machine> running) {
        informed.addAll(running);
        lastMarkers.clear();
        clusterMarker = writeMarker(running.get(0));
    }

    void beforeEnd(Machine machine) {
        if (isInformed(machine)) {
            lastMarkers.put(machine, writeMarker(machine));
        }
    }

    void onEmptied(Machine machine) {
        informed.remove(machine);
    }

    boolean isInformed(Machine machine) {
        if (!informed.contains(machine)
                && machine.isReady()
                && at(machine).shows(lastMarkers.getOrDefault(machine, clusterMarker))) {
            informed.add(machine);
        }
        return informed.contains(machine);
    }

    /** Whether a running node has started empty, and no node of its side can tell it what it has to know. */
    boolean lacksSource(Machine machine, List<Machine> side) {
        String marker = lastMarkers.getOrDefault(machine, clusterMarker);
        return !isInformed(machine) && side.stream().noneMatch(peer -> at(peer).shows(marker));
    }

    private String writeMarker(Machine machine) {
        String marker = "marker-" + ++markerCount;
        at(machine).put(marker);
        return marker;
    }
}
