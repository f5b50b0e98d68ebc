package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The steps on one merged key, and their order as far as clients can tell it. */
final class MergedHistory {

    /** Right wall clocks differ by up to 200 ms and drift, so they order the steps that are this far apart. */
    private static final long CLOCK_ERROR_NANOS = SECOND / 4;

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

    /**
     * Whether one step comes before the other. Requests that do not overlap have their real order if the first one has
     * waited for all nodes. Across a partition, only right clocks can tell that order.
     */
    boolean isEarlier(MergedStep one, MergedStep other) {
        return other.knew(one)
                || one.isSynchronous && one.precedes(other)
                || areClocksRight && one.nanos + CLOCK_ERROR_NANOS < other.nanos;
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
