package io.grapevine.caspaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import org.junit.jupiter.api.Test;

/**
 * The registers are linearizable in random histories, and what is handed over is their last state: {@code -Dgrapevine.atomic.histories=100000} runs that many, from the seed {@code
 * -Dgrapevine.atomic.first}.
 */
final class CasPaxosLaws {

    private static final int HISTORIES = Integer.getInteger("grapevine.atomic.histories", TestSize.of(100, 300));
    private static final long FIRST = Long.getLong("grapevine.atomic.first", 1);

    @Test
    void randomHistoriesAreLinearizable() {
        long answered = 0;
        long unknown = 0;
        long restarts = 0;
        long changes = 0;
        for (long seed = FIRST; seed < FIRST + HISTORIES; seed++) {
            RandomHistory.Result result = RandomHistory.run(seed);
            assertThat(result.violation()).as("seed %d", seed).isNull();
            answered += result.answered();
            unknown += result.unknown();
            restarts += result.restarts();
            changes += result.voterChanges();
        }
        System.out.printf("%d histories: %d operations answered, %d unknown, %d restarts, %d changes of voters%n", HISTORIES, answered,
                unknown, restarts, changes);
        assertThat(answered).isGreaterThan(10L * HISTORIES);
        assertThat(changes).isGreaterThan(HISTORIES / 2);
    }
}
