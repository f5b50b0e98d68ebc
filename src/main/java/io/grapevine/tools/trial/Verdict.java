package io.grapevine.tools.trial;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a promise held.
 *
 * @param promise its name, which programs read in the JSON report
 * @param checks how often it was looked at; 0 if the cluster does not have what it is about
 * @param faults how often it was broken
 * @param texts the first faults: what was asked where and when, and what came
 * @param firstFault when the first fault was noticed, for finding it in the logs of the nodes; null if the promise held
 */
public record Verdict(String promise, long checks, long faults, List<String> texts, @Nullable Instant firstFault) {

    public Verdict {
        texts = List.copyOf(texts);
    }
}
