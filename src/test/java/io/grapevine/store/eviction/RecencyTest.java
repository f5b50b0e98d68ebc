package io.grapevine.store.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RecencyTest {

    /** In so many ticks the count halves once. */
    private static final int PERIOD = 256;

    @Test
    void moreUsesCountMore() {
        int once = Recency.used(Recency.LOWEST, 0);
        assertThat(Recency.order(Recency.used(once, 1), 2)).isGreaterThan(Recency.order(once, 2));
        assertThat(Recency.uses(Recency.used(once, 1), 2)).isEqualTo(2);
    }

    @Test
    void fewRecentUsesCountMoreThanManyOldOnes() {
        int crowd = Recency.LOWEST;
        for (int i = 0; i < 5_000; i++) {
            crowd = Recency.used(crowd, 0);
        }
        int later = 12 * PERIOD;
        int few = Recency.used(Recency.used(Recency.LOWEST, later), later);
        assertThat(Recency.order(crowd, PERIOD)).isGreaterThan(Recency.order(few, PERIOD));
        assertThat(Recency.order(crowd, later)).isLessThan(Recency.order(few, later));
    }

    @Test
    void ofThoseThatAreUsedAlikeTheLatestIsFirst() {
        int now = 40 * PERIOD;
        assertThat(Recency.order(Recency.used(Recency.LOWEST, 9 * PERIOD), now)).isGreaterThan(Recency.order(Recency.used(Recency.LOWEST, 8 * PERIOD), now));
    }

    @Test
    void toleratesAThreadThatHasNotHeardOfTheLatestTick() {
        int word = Recency.used(Recency.LOWEST, 3 * PERIOD);
        assertThat(Recency.order(word, 3 * PERIOD - 1)).isEqualTo(Recency.order(word, 3 * PERIOD));
        assertThat(Recency.age(word, 3 * PERIOD - 1)).isZero();
    }

    @Test
    void worksAtAnyTick() {
        for (int tick : new int[] {0, -1, 1 << 18, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            int word = Recency.used(Recency.LOWEST, tick);
            assertThat(Recency.uses(word, tick)).isOne();
            assertThat(Recency.age(word, tick + 5 * PERIOD)).isEqualTo(5 * PERIOD);
            assertThat(Recency.order(word, tick + 20 * PERIOD)).isLessThan(Recency.order(word, tick));
        }
    }
}
