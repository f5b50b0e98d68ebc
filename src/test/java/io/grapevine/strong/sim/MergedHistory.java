package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The steps on one merged key, and their order as far as clients can tell it. */
final class MergedHistory {

    /** While all wall clocks are right, they order concurrent steps that are this far apart. */
    private static final long CLOCK_ERROR_NANOS = SECOND;

    private final List<MergedStep> steps = new ArrayList<>();
    private final boolean areClocksRight;

    MergedHistory(boolean areClocksRight) {
        this.areClocksRight = areClocksRight;
    }

    /** Rule 1: a step begins a value, or belongs to the values that its node showed. */
    void add(MergedStep step) {
        if (step.begins()) {
            step.beginnings.add(step);
        } else {
            writesOf(step.seen).forEach(write -> step.beginnings.addAll(write.beginnings));
        }
        steps.add(step);
    }

    /** Whether one step comes before the other: its node knew it, or the clocks are right and it was made earlier. */
    boolean isEarlier(MergedStep one, MergedStep other) {
        return other.knew(one) || areClocksRight && one.nanos + CLOCK_ERROR_NANOS < other.nanos;
    }

    List<MergedStep> steps() {
        return steps;
    }

    List<MergedStep> writesOf(BitSet elements) {
        return select(step -> elements.get(step.number) && step.writesElement());
    }

    List<MergedStep> select(Predicate<MergedStep> which) {
        return steps.stream().filter(which).toList();
    }

    boolean any(Predicate<MergedStep> which) {
        return find(which) != null;
    }

    @Nullable
    MergedStep find(Predicate<MergedStep> which) {
        for (MergedStep step : steps) {
            if (which.test(step)) {
                return step;
            }
        }
        return null;
    }
}
