package io.grapevine.strong.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs random clusters with strong keys under the faults of each {@link Plan}.
 *
 * <p>{@code -Dgrapevine.strong.seeds=10000} runs so many seeds, beginning at {@code -Dgrapevine.strong.first}. {@code -Dgrapevine.strong.seed=7} runs one seed,
 * and prints its whole trace; {@code -Dgrapevine.strong.raftLog=INFO} adds the log of MicroRaft to it. {@code -Dgrapevine.strong.plans=POWER_CUTS,DISK_LOSS} skips
 * the seeds of other plans.
 */
final class StrongLaws {

    private static final @Nullable Long ONLY_SEED = Long.getLong("grapevine.strong.seed");
    private static final long FIRST_SEED = Long.getLong("grapevine.strong.first", TestSize.seed(1));
    private static final int SEED_COUNT = Integer.getInteger("grapevine.strong.seeds", TestSize.of(12, 36, 1_000));
    private static final @Nullable String ONLY_PLANS = System.getProperty("grapevine.strong.plans");

    @Test
    void strongKeysKeepTheirPromisesUnderFaults() {
        if (ONLY_SEED != null) {
            Result result = StrongSimulation.run(ONLY_SEED);
            result.trace().format(true).forEach(System.out::println);
            check(result);
            return;
        }
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed++) {
            if (ONLY_PLANS == null || List.of(ONLY_PLANS.split(",", -1)).contains(Plan.of(seed).name())) {
                check(StrongSimulation.run(seed));
            }
        }
    }

    @Test
    @Slow
    void plansThatTheRangeOfSeedsLeavesOutGetOneSeed() {
        Set<Plan> covered = EnumSet.noneOf(Plan.class);
        LongStream.range(FIRST_SEED, FIRST_SEED + SEED_COUNT).forEach(seed -> covered.add(Plan.of(seed)));
        LongStream.range(FIRST_SEED, FIRST_SEED + 100).filter(seed -> covered.add(Plan.of(seed))).forEach(seed -> check(StrongSimulation.run(seed)));
        assertThat(covered).containsExactly(Plan.values());
    }

    @Test
    @Slow
    void answeredWritesSurvivePowerCuts() {
        LongStream.iterate(1, seed -> seed + 1).filter(seed -> Plan.of(seed) == Plan.POWER_CUTS || Plan.of(seed) == Plan.DISK_LOSS).limit(5)
                .forEach(seed -> check(StrongSimulation.run(seed)));
    }

    /** In the first, an empty group answers while all seeds restart without disks. The second has a history that is hard to search. */
    @ParameterizedTest
    @ValueSource(longs = {8013, 9970})
    @EnabledIfSystemProperty(named = "grapevine.long", matches = "|true")
    void theJudgesDecideRareHistories(long seed) {
        check(StrongSimulation.run(seed));
    }

    /** A restarted voter needs records that the leader has released, while clients write long values. */
    @Test
    void aVoterThatFetchesTheStateCatchesUpUnderLoad() {
        check(StrongSimulation.run(9_300_399));
    }

    /** The leader crashes between its answer to a read barrier and the record that the follower needs for the read. */
    @Test
    void aFollowerReadOutlastsAFailover() {
        check(StrongSimulation.run(9_600_251));
    }

    @Test
    @Slow
    void theOperatorResolvesAConflictThatASurvivorNoticesLate() {
        check(StrongSimulation.run(9_600_388));
    }

    @Test
    @Slow
    void theSameSeedGivesTheSameRun() {
        long hash = StrongSimulation.run(2).trace().hash();
        assertThat(StrongSimulation.run(1).trace().hash()).isNotEqualTo(hash);
        assertThat(StrongSimulation.run(2).trace().hash()).isEqualTo(hash);
    }

    private static void check(Result result) {
        if (result.violation() != null) {
            throw new AssertionError(result.report());
        }
    }
}
