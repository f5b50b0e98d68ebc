package io.grapevine.tools.commands;

import io.grapevine.tools.sim.Scenario;
import io.grapevine.tools.sim.Simulation;
import io.grapevine.tools.sim.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The simulation runs that have ended, in the order of their seeds, up to the first one that broke a guarantee.
 *
 * @param violated the run that broke a guarantee; null if all held
 */
record SimulationRuns(List<EndedRun> ended, @Nullable EndedRun violated) {

    /** A scenario and the result of its run. */
    record EndedRun(Scenario scenario, SimulationResult outcome) {}

    /** Runs the simulations in parallel, as many at once as there are processors. */
    static SimulationRuns of(List<SeedRun> asked, SimulationProgress progress) throws InterruptedException {
        int threads = Math.min(asked.size(), Runtime.getRuntime().availableProcessors());
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        AtomicBoolean over = new AtomicBoolean();
        try {
            List<Future<@Nullable EndedRun>> futures = new ArrayList<>();
            for (SeedRun run : asked) {
                futures.add(pool.submit(() -> over.get() ? null : run(run, progress)));
            }
            List<EndedRun> ended = new ArrayList<>();
            for (Future<@Nullable EndedRun> future : futures) {
                EndedRun next = future.get();
                if (next == null) {
                    throw new IllegalStateException("a run was skipped before a guarantee was broken");
                }
                ended.add(next);
                if (next.outcome.violation() != null) {
                    over.set(true);
                    return new SimulationRuns(ended, next);
                }
            }
            return new SimulationRuns(ended, null);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            over.set(true);
            pool.shutdownNow();
        }
    }

    private static EndedRun run(SeedRun run, SimulationProgress progress) {
        EndedRun ended = new EndedRun(run.scenario(),
                Simulation.run(run.scenario(), run.seed(), nanos -> progress.onTime(run.seed(), nanos)));
        progress.onEnded();
        return ended;
    }
}
