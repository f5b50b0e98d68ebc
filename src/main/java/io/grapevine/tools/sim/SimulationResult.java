package io.grapevine.tools.sim;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param traceHash equal for two runs in which the same happened
 * @param violation the invariant that was violated; null if none was
 * @param lastEvents the events before the violation, one per line; empty without a violation
 */
public record SimulationResult(
        long seed,
        int nodes,
        long traceHash,
        @Nullable Violation violation,
        List<String> lastEvents,
        RunStats figures) {}
