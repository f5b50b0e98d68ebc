package io.grapevine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Copies are never too old in random histories: {@code -Dgrapevine.source.histories=1000} runs that many, from the seed {@code -Dgrapevine.source.first}. */
final class SourceLaws {

    private static final int HISTORIES = Integer.getInteger("grapevine.source.histories", 15);
    private static final long FIRST = Long.getLong("grapevine.source.first", TestSize.seed(1));

    @Test
    void noReadIsOlderThanMaxLag() {
        check(false);
    }

    @Test
    void noReadIsOlderThanMaxLagWhileServersAndLoadersFail() {
        check(true);
    }

    private static void check(boolean faults) {
        int reads = 0;
        int hits = 0;
        int loads = 0;
        for (long seed = FIRST; seed < FIRST + HISTORIES; seed++) {
            SimulatedSources sources = new SimulatedSources(seed);
            sources.run(Duration.ofSeconds(30), faults);
            assertThat(sources.violation).as("seed %d", seed).isNull();
            reads += sources.reads;
            hits += sources.hits;
            loads += sources.loads;
        }
        System.out.printf("%d histories: %d reads, %d from memory, %d from the server%n", HISTORIES, reads, hits, loads);
        assertThat(hits).isGreaterThan(reads / 3);
        assertThat(loads).isLessThan(reads / 4);
    }
}
