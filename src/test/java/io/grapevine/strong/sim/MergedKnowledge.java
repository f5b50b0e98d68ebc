package io.grapevine.strong.sim;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All steps of the {@link MergedClients}, and which of them each node has to know by what clients were told. */
final class MergedKnowledge {

    private final List<MergedStep> history = new ArrayList<>();
    private final Map<NodeProcess, BitSet> byNode = new HashMap<>();

    int nextNumber() {
        return history.size();
    }

    MergedStep step(int number) {
        return history.get(number);
    }

    void add(MergedStep step, NodeProcess node) {
        history.add(step);
        of(node).set(step.number);
    }

    /** The steps that this run of a node surely knows. The caller may add to them. */
    BitSet of(NodeProcess node) {
        return byNode.computeIfAbsent(node, started -> new BitSet());
    }

    /** A new set of the steps that at least one of these nodes knows. */
    BitSet ofAny(List<NodeProcess> nodes) {
        BitSet all = new BitSet();
        nodes.forEach(node -> all.or(of(node)));
        return all;
    }

    /** These nodes have been connected until they had the same state, so each knows what any of them knew. */
    void onEqual(List<NodeProcess> nodes) {
        BitSet all = ofAny(nodes);
        nodes.forEach(node -> of(node).or(all));
    }

    /** As {@link #onEqual}, for all nodes that have any data. What they do not know now is lost for good. */
    void onAllEqual(List<NodeProcess> nodes) {
        nodes.forEach(node -> of(node).set(0, history.size()));
    }

    /** A node has crashed that was not replicating the times of its removals, or had no time to. */
    void onRecordsLost(NodeProcess node) {
        history.stream()
                .filter(step -> step.run == node && !step.hasConverged())
                .forEach(step -> step.isRecorded = false);
    }

    /** The steps that none of the survivors surely knows may be lost in a crash. Returns whether there are any. */
    boolean onCrash(NodeProcess node, List<NodeProcess> survivors) {
        return onCrash(List.of(node), List.of(ofAny(survivors)));
    }

    /** As the other method, for the steps that survive in each of several places, such as disks. */
    boolean onCrash(List<NodeProcess> crashed, Collection<BitSet> surviving) {
        BitSet lost = ofAny(crashed);
        surviving.forEach(lost::andNot);
        lost.stream().forEach(number -> step(number).isCertain = false);
        return !lost.isEmpty();
    }
}
