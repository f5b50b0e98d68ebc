package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the laws of {@link History} in random histories, and that leaving out a rule breaks them in some history.
 *
 * <p>{@code -Dhistories=100000 -DfirstSeed=5000} runs more histories, from another seed.
 */
final class OrMapLaws {

    private static final int HISTORIES = Integer.getInteger("histories", TestSize.of(200, 2_500, 50_000));
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", TestSize.seed(0));
    private static final int STEPS = 120;
    private static final int HISTORIES_UNTIL_BROKEN = 3_000;

    @Test
    void everyHistoryKeepsTheLaws() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            assertThat(History.run(seed, STEPS, EnumSet.noneOf(LeftOut.class))).as("seed %d", seed).isNull();
        }
    }

    /** An exchange that also sends the entries which became live during it needs no further protection of live keys. */
    @Test
    void sendingNewEntriesMakesReplacementsUnnecessary() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES / 2; seed++) {
            String broken = History.run(seed, STEPS, EnumSet.of(LeftOut.COVER, LeftOut.LATE));
            assertThat(broken).as("seed %d", seed).isNull();
        }
    }

    @Slow
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"COVER", "CLOSE", "LATE", "STREAM"})
    void someHistoryBreaksALawWithoutTheRule(LeftOut rule) {
        assertThat(firstBroken(EnumSet.of(rule))).as("without %s", rule).isNotNull();
    }

    @Test
    void keysGoMissingWithoutReplacementsAndNewEntries() {
        assertThat(firstBroken(EnumSet.of(LeftOut.COVER, LeftOut.CLOSE))).contains("is briefly missing");
    }

    @Test
    void entriesDieIfAStreamReportsTheDotsSeenAtItsEnd() {
        assertThat(firstBroken(EnumSet.of(LeftOut.STREAM, LeftOut.CLOSE))).contains("died without a cause");
    }

    private static @Nullable String firstBroken(Set<LeftOut> leftOut) {
        for (int seed = 0; seed < HISTORIES_UNTIL_BROKEN; seed++) {
            String broken = History.run(seed, STEPS, leftOut);
            if (broken != null) {
                return broken;
            }
        }
        return null;
    }
}
