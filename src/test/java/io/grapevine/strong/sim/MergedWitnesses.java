package io.grapevine.strong.sim;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The runs of nodes that have seen a step end elements of one key. A witness has executed the step, or has shown these
 * elements at that moment, and none of them after it knew the step.
 */
final class MergedWitnesses {

    private final Map<MergedStep, Set<Object>> holders = new HashMap<>();
    private final Map<MergedStep, Set<Object>> witnesses = new HashMap<>();

    /** @param shownByRun what the nodes show just before the step */
    void add(MergedStep step, Map<Object, BitSet> shownByRun) {
        witnesses.put(step, new HashSet<>(Set.of(step.run)));
        if (step.seen.stream().anyMatch(step::removes)) {
            Set<Object> runs = new HashSet<>(shownByRun.keySet());
            runs.removeIf(run -> !step.seen.equals(shownByRun.get(run)));
            holders.put(step, runs);
        }
    }

    void onShown(Object run, BitSet shown, BitSet known) {
        holders.forEach((step, runs) -> {
            if (step.isIn(known) && shown.stream().noneMatch(step::removes) && runs.remove(run)) {
                of(step).add(run);
            }
        });
    }

    Set<Object> of(MergedStep step) {
        return witnesses.getOrDefault(step, Set.of());
    }
}
