package io.grapevine.blobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.blobs.SimulatedReads.Fault;
import io.grapevine.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a node avoids those that served it badly, and for how long. */
class HolderScoresTest {

    private static final int READS = 2_500;
    private static final double SOUND_MILLIS = new SimulatedReads(1, Fault.NONE).p99Millis(READS);

    @Slow
    @ParameterizedTest
    @EnumSource(value = Fault.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void oneBadNodeOfNineHardlySlowsReads(Fault fault) {
        double millis = new SimulatedReads(2, fault).p99Millis(READS);
        System.out.printf("p99 of reads: %.1f ms with a %s node of nine, %.1f ms with none%n", millis, fault, SOUND_MILLIS);
        assertThat(millis).isLessThan(1.2 * SOUND_MILLIS);
    }

    /** Otherwise the test above would show nothing. */
    @Test
    void aSlowNodeSlowsReadersThatForget() {
        SimulatedReads reads = new SimulatedReads(3, Fault.SLOW);
        reads.forgets = true;
        double millis = reads.p99Millis(500);
        System.out.printf("p99 of reads: %.1f ms with a slow node of nine, if nothing is remembered%n", millis);
        assertThat(millis).isGreaterThan(3 * SOUND_MILLIS);
    }

    @Test
    void aNodeThatBecameQuickIsAskedAgain() {
        SimulatedReads reads = new SimulatedReads(4, Fault.SLOW);
        IntStream.range(0, 500).forEach(i -> reads.read());
        assertThat(reads.asked.get("node-8")).as("asked by three reads, and now and then beside one").isLessThan(50);
        reads.fault = Fault.NONE;
        IntStream.range(0, 1_000).forEach(i -> reads.read());
        reads.asked.clear();
        IntStream.range(0, 1_000).forEach(i -> reads.read());
        assertThat(reads.asked.get("node-8")).isGreaterThan(400);
    }

    /** Each read is compared with what was written. */
    @Test
    void aGoodScoreProvesNothing() {
        SimulatedReads reads = new SimulatedReads(6, Fault.NONE);
        IntStream.range(0, 50).forEach(i -> reads.read());
        reads.fault = Fault.LYING;
        IntStream.range(0, 200).forEach(i -> reads.read());
    }

    /** As a browser does that leaves a video. */
    @Test
    void aReadThatIsGivenUpAsksNobodyElse() {
        assertThat(new SimulatedReads(5, Fault.NONE).giveUp()).isEqualTo(1);
    }

    @Test
    void newColumnsGoToOthersOfTheSameZone() {
        List<Keeper> members = IntStream.range(0, 6)
                .mapToObj(i -> new Keeper("node-" + i, new Origin(0, i), new Address("127.0.0.1", 1), "zone-" + i % 2, true, i == 0)).toList();
        HolderScores scores = new HolderScores();
        assertThat(scores.replaceBad(members, 4)).isEqualTo(members);
        scores.onWrongBytes(members.get(1).origin());
        List<Keeper> expected = new ArrayList<>(members);
        expected.set(1, members.get(5));
        expected.set(5, members.get(1));
        assertThat(scores.replaceBad(members, 4)).isEqualTo(expected);
        scores.onWrongBytes(members.get(5).origin());
        assertThat(scores.replaceBad(members, 4)).as("the zone has no better one").isEqualTo(members);
        assertThat(scores.replaceBad(members, 6)).isEqualTo(members);
    }
}
