package io.grapevine.tools.trial;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a trial has found.
 *
 * @param seed repeats what the clients did
 * @param nanos how long clients sent commands
 * @param answered commands
 * @param excused how often clients saw what is allowed only because a node did not answer, or did not reach others
 * @param unservedNanos for how long no node served anybody, in all
 * @param longestUnservedNanos the longest such time
 * @param silentNanos for how long each node did not answer
 * @param problems what could not be reached at the start, and was left out
 * @param notRemoved the beginnings of keys that could not be removed; empty if nothing is left
 */
public record TrialResult(long seed, long nanos, long answered, List<Verdict> verdicts, long excused, long unservedNanos, long longestUnservedNanos, Map<String, Long> silentNanos,
        List<String> problems, List<String> notRemoved) {

    public TrialResult {
        verdicts = List.copyOf(verdicts);
        silentNanos = new TreeMap<>(silentNanos);
        problems = List.copyOf(problems);
        notRemoved = List.copyOf(notRemoved);
    }

    public long faults() {
        return verdicts.stream().mapToLong(Verdict::faults).sum();
    }
}
