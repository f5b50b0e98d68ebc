package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.node.strong.EvictionRule;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cached pages overflow the strong keys amid random faults, under {@code volatile-lru}. No write gets {@code OOM}, no key without a ttl is evicted, the protected
 * keys of the workload stay linearizable, and all nodes end with the same entries.
 */
@Slow
final class StrongEvictionLaws {

    private static final String PREFIX = "cache:";
    private static final String PAGE = "p".repeat(50_000);

    private final List<Operation> pages = new ArrayList<>();
    private final List<Operation> jobs = new ArrayList<>();
    private boolean isStopped;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestSize.of(2, 100)).map(seed -> TestSize.seed((int) seed));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void evictsOnlyWhatItMayUnderFaults(long seed) {
        Stories.simulate(seed, 3, true, run -> {
            run.cluster.eviction = new EvictionRule(EvictionRule.Policy.WITH_TTL, List.of(Workload.STRONG_PREFIX));
            run.cluster.machines.forEach(machine -> machine.prefixes = List.of(Workload.STRONG_PREFIX, PREFIX));
            run.start();
            write(run);
            run.simulator.run(5 * SECOND);
            new Nemesis(run, true).causeFaults(5);
            isStopped = true;
            run.settle(run.workload);

            run.checkLinearizable(operation -> !operation.group.equals(Workload.UNCHECKED));
            assertThat(pages).noneMatch(page -> String.valueOf(page.reply).contains("OOM"));
            assertThat(pages.stream().filter(page -> "+OK".equals(page.reply)).count() * PAGE.length()).isGreaterThan(run.cluster.cacheBytes);
            assertThat(StrongEntries.of(run.leader().driver().map()).isFull()).isFalse();
            List<String> written = jobs.stream().filter(job -> "+OK".equals(job.reply)).map(job -> job.command.get(1)).toList();
            assertThat(Stories.call(run, 1, "EXISTS " + String.join(" ", written))).isEqualTo(":" + written.size());
        });
    }

    private void write(Run run) {
        List<NodeProcess> ready = run.cluster.processes().stream().filter(NodeProcess::isReady).toList();
        if (!isStopped && !ready.isEmpty()) {
            Operation page = new Operation(Workload.UNCHECKED, "SET", PREFIX + "page:" + pages.size(), PAGE, "EX", 3_600);
            Operation job = new Operation(Workload.UNCHECKED, "SET", PREFIX + "job:" + jobs.size() % 200, "job");
            pages.add(page);
            jobs.add(job);
            ClientConnection connection = new ClientConnection(run.simulator, "pages", run.simulator.pick(ready));
            connection.send(List.of(page, job), connection::close);
        }
        if (!isStopped) {
            run.simulator.after(60 * MILLI, () -> write(run));
        }
    }
}
