package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.strong.sim.MergedStep.Kind;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rule 4 of the {@link MergedModel}: a value has the TTL of the latest request that set one. A write that keeps the TTL
 * sets nothing, also if there is none. Where clients cannot tell which request was the latest, each candidate is right.
 */
final class MergedTtls {

    /** What TTLs may be off by: 0.1 % of a run for the rates of clocks, and the time for which a message travels. */
    private static final long TOLERANCE_NANOS = SECOND;

    private final MergedHistory history;

    /** For each step that keeps the TTL, the steps that may have set it. */
    private final Map<MergedStep, BitSet> kept = new HashMap<>();

    private long extraLifeNanos;

    MergedTtls(MergedHistory history) {
        this.history = history;
    }

    void onAdded(MergedStep step) {
        if (!step.setsTtl() && step.kind != Kind.REMOVE) {
            BitSet setters = new BitSet();
            for (MergedStep write : history.writesOf(step.seen)) {
                candidates(write, step.past).forEach(setter -> setters.set(setter.number));
            }
            kept.put(step, setters);
        }
    }

    /** Only the wall clock tells a node for how long it was down. If that was wrong, entries live so much longer. */
    void allowExtraLife(long nanos) {
        extraLifeNanos += nanos;
    }

    // ---- bounds

    /** Includes the TTLs of a hash field. */
    long earliestExpiry(MergedStep write, BitSet known) {
        long earliest = candidates(write, known).stream()
                .mapToLong(step -> step.deadlineNanos)
                .min()
                .orElseThrow();
        for (MergedStep step : history.select(step -> step.element == write.number)) {
            earliest = Math.min(earliest, step.elementDeadlineNanos);
        }
        return earliest - TOLERANCE_NANOS;
    }

    long latestExpiry(MergedStep write, BitSet known) {
        return withTolerance(candidates(write, known).stream()
                .mapToLong(step -> step.deadlineNanos)
                .max()
                .orElseThrow());
    }

    long withTolerance(long deadlineNanos) {
        return deadlineNanos == MergedStep.NEVER ? deadlineNanos : deadlineNanos + TOLERANCE_NANOS + extraLifeNanos;
    }

    boolean allows(MergedStep write, BitSet known, long deadlineNanos) {
        return candidates(write, known).stream()
                .anyMatch(step -> deadlineNanos >= step.deadlineNanos - TOLERANCE_NANOS
                        && deadlineNanos <= withTolerance(step.deadlineNanos));
    }

    /** Whether all nodes agreed on the TTL of an element when another value began, and none has renewed it since. */
    boolean isUndisputed(MergedStep write, MergedStep beginning) {
        return extraLifeNanos == 0
                && candidates(write, beginning.past).stream()
                        .filter(step -> !step.beginnings.contains(beginning) || step.covers(write.number))
                        .allMatch(step -> step.deadlineNanos < beginning.nanos + TOLERANCE_NANOS
                                && (step == write || step.convergedNanos < beginning.nanos));
    }

    /** Whether the value that a change has left may have expired before it met the concurrent changes. */
    boolean mayHaveExpiredApart(MergedStep change) {
        return history.any(step ->
                step.setsTtl() && step.deadlineNanos < change.convergedNanos && step.convergedNanos > change.nanos);
    }

    String describe(MergedStep write, BitSet known) {
        return "#" + write.number + " has the TTL of one of "
                + candidates(write, known).stream()
                        .map(step -> "#" + step.number)
                        .toList();
    }

    // ---- which request has set the TTL

    /** The steps whose TTL an element may have, on a node that knows at least these steps. */
    private List<MergedStep> candidates(MergedStep write, BitSet known) {
        List<MergedStep> uses = history.select(step -> step.covers(write.number));
        List<MergedStep> setters =
                history.select(step -> step.setsTtl() && uses.stream().anyMatch(use -> mayApply(step, use)));
        return setters.stream()
                .filter(earlier ->
                        setters.stream().noneMatch(later -> later.isIn(known) && replaces(later, earlier, write)))
                .toList();
    }

    /** Whether a TTL may apply to the value that a step has written or touched. */
    private boolean mayApply(MergedStep setter, MergedStep use) {
        BitSet keptByUse = kept.get(use);
        if (setter == use || keptByUse != null && keptByUse.get(setter.number)) {
            return true;
        }
        // A touch is for its whole value, also for an element that had expired on its node and was renewed elsewhere.
        if (setter.kind == Kind.TOUCH
                && setter.knew(use)
                && !use.beginnings.isEmpty()
                && setter.beginnings.containsAll(use.beginnings)) {
            return true;
        }
        return setter.isConcurrentWith(use)
                && use.beginnings.stream()
                        .anyMatch(beginning -> setter.beginnings.contains(beginning)
                                // Exception B: such a PUT keeps the TTL that its node knew, or that of a concurrent
                                // request.
                                || beginning.kind == Kind.PUT_KEEPING_TTL
                                // Exception C: values that merge keep their own TTLs, or share one.
                                || setter.beginnings.stream().anyMatch(beginning::mergesWith)
                                // One server could have run the touch after the write.
                                || setter.kind == Kind.TOUCH && !history.isEarlier(setter, beginning));
    }

    /** Whether an element surely does not have the earlier TTL, on a node that knows the later one. */
    private boolean replaces(MergedStep later, MergedStep earlier, MergedStep write) {
        boolean isOfSameValue = !earlier.beginnings.isEmpty() && later.beginnings.containsAll(earlier.beginnings);
        if (!later.knew(earlier) && !(isOfSameValue && history.isEarlier(earlier, later))) {
            return false;
        }
        // The later TTL had reached all nodes before this change, so the TTL that the change keeps accounts for it.
        if (later.convergedNanos < write.nanos
                && kept.getOrDefault(write, new BitSet()).get(earlier.number)) {
            return false;
        }
        // Exceptions C and E: a change that merges two values keeps the TTL that the key showed, which may be either.
        if (!isOfSameValue
                && later.deadlineNanos < earlier.deadlineNanos
                && history.any(change -> change.changesValue()
                        && change.covers(write.number)
                        && !later.knew(change)
                        && change.beginnings.containsAll(later.beginnings)
                        && kept.getOrDefault(change, new BitSet()).get(earlier.number))) {
            return false;
        }
        boolean isRenewal = later.deadlineNanos >= earlier.deadlineNanos;
        // A node that misses a shorter TTL until it has run out, and goes on using the value, keeps the value alive.
        boolean hasReachedAll =
                later.hasConverged() && (isRenewal || later.convergedNanos < later.deadlineNanos - TOLERANCE_NANOS);
        if (later.covers(write.number)) {
            return isRenewal
                    || hasReachedAll
                    || later.knew(earlier)
                            && !history.any(change -> change.changesValue()
                                    && change.covers(write.number)
                                    && change.isConcurrentWith(later));
        }
        // The TTL also holds for a concurrent change of its value, unless nothing is left of what it was set for.
        // Exception E: an element that outlives the removal of its collection may keep the TTL that its node knew.
        boolean outlivesRemoval = write.type.isCollection()
                && !write.knew(later)
                && history.any(step -> step.kind == Kind.REMOVE && step.isConcurrentWith(write));
        return hasReachedAll
                && !outlivesRemoval
                && later.beginnings.containsAll(write.beginnings)
                && later.seen.stream()
                        .anyMatch(element -> !history.any(step -> step.removes(element) || step.element == element));
    }
}
