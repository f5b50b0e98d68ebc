package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.PrefixChanger.allExcept;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keys move between the log and the map any number of times, and none is lost or comes back.
 * {@code -Dgrapevine.prefixes.seeds} sets the number of seeds.
 */
@Slow
final class PrefixChangeLaws {

    static LongStream seeds() {
        int count = Integer.getInteger("grapevine.prefixes.seeds", TestSize.of(8, 24, 600));
        return IntStream.rangeClosed(1, count).map(TestSize::seed).asLongStream();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keysOutliveRandomChanges(long seed) {
        int size = seed % 3 == 0 ? 3 : 4;
        Stories.simulate(seed, size, size > SimulatedCluster.VOTER_COUNT, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = seed % 2 == 0);
            new PrefixChanger(run).changeAtRandom(seed % 4 >= 2);
        });
    }

    /** A leader whose clock has stood still would answer under its lease, although the prefix may have ended since. */
    @Test
    void aNodeEndsAWithheldEntryOnlyAfterANewCommit() {
        Stories.simulate(3, false, run -> {
            Stories.start(run);
            NodeProcess leader = run.leader();
            OrMap map = leader.driver().map();
            StrongEntries entries = StrongEntries.of(map);
            Stories.call(run, 1, "SET " + Workload.STRONG_PREFIX + "lease 1");
            List<Machine> others = run.cluster.machines.stream().filter(other -> other != leader.machine()).toList();
            run.faults.partition(others, EnumSet.allOf(Network.Protocol.class), 200 * Simulator.MILLI);

            Dot dot = new Dot(new Origin(1, 1), 1);
            byte[] block = StrongEntries.block(map.key(new byte[] {'k'}), "text/plain", new byte[0]);
            leader.driver().run((node, now) -> {
                map.merge(now, VersionedEntry.of(dot, 1, 0, VersionedEntry.FOREVER, block), List.of());
                entries.setPrefixes(new KeyPrefixes(List.of("")), entries.reserved());
                entries.withholdIfStrong(now, Objects.requireNonNull(map.live(map.key(new byte[] {'k'}))));
            });
            run.simulator.run(150 * Simulator.MILLI);
            assertThat(map.dots().state(dot)).isEqualTo(OrMap.State.UNKNOWN);
            run.await("the entry is never ended", () -> map.dots().state(dot) == OrMap.State.DEAD,
                    run.cluster::describe);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void keysOutliveASecondException(long seed) {
        Stories.simulate(seed, 3, false, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = seed % 2 == 0);
            PrefixChanger operator = new PrefixChanger(run);
            operator.start(allExcept(List.of()));
            operator.rollOut(allExcept(List.of("a:")), () -> {});
            operator.rollOut(allExcept(List.of("a:", "b:")), () -> {});
            operator.check();
        });
    }
}
