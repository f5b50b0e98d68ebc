package io.grapevine.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import org.junit.jupiter.api.Test;

/**
 * A prefix with one writer is like one server in random histories: {@code -Dgrapevine.primary.histories=1000} runs that many, from the seed
 * {@code -Dgrapevine.primary.first}.
 */
@Slow
final class PrimaryLaws {

    private static final int HISTORIES = Integer.getInteger("grapevine.primary.histories", 12);
    private static final long FIRST = Long.getLong("grapevine.primary.first", 45);

    @Test
    void noJobIsTakenTwiceAndNoNumberReturnedTwice() {
        int answered = 0;
        int takeovers = 0;
        for (long seed = FIRST; seed < FIRST + HISTORIES; seed++) {
            PrimaryHistory.Result result = PrimaryHistory.run(seed);
            assertThat(result.violation()).as("seed %d", seed).isNull();
            answered += result.answered();
            takeovers += result.takeovers();
        }
        System.out.printf("%d histories: %d commands answered, %d primaries%n", HISTORIES, answered, takeovers);
        assertThat(answered).isGreaterThan(20 * HISTORIES);
        assertThat(takeovers).isGreaterThan(2 * HISTORIES);
    }
}
