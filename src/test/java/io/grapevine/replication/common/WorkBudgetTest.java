package io.grapevine.replication.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkBudgetTest {

    private static final long MILLI_NANOS = 1_000_000;
    private static final long SECOND_NANOS = 1_000 * MILLI_NANOS;

    private final WorkBudget budget = new WorkBudget();
    private long nanos;

    WorkBudgetTest() {
        budget.setClock(() -> nanos);
    }

    @ParameterizedTest
    @ValueSource(longs = {250_000, MILLI_NANOS, 5 * MILLI_NANOS})
    void massExpiryTakesAQuarterOfTheTimeHoweverSlowTheMachineIs(long sliceNanos) {
        long workedNanos = 0;
        while (nanos < SECOND_NANOS) {
            expireOneSlice(sliceNanos);
            workedNanos += sliceNanos;
            assertThat(budget.left(new Now(budget.nextNanos() - 1, 0))).isZero();
            nanos = budget.nextNanos();
        }
        assertThat(workedNanos).isEqualTo(nanos / 4);
    }

    @Test
    void pauseOfTheProcessDoesNotPostponeTheNextSliceForLong() {
        expireOneSlice(10 * SECOND_NANOS);
        assertThat(budget.nextNanos() - nanos).isLessThan(50 * MILLI_NANOS);
    }

    @Test
    void repairDoesNotPause() {
        Now began = new Now(nanos, 0);
        nanos += 5 * MILLI_NANOS;
        budget.spend(began, WorkBudget.WORK_PER_SLICE);
        budget.spendOnExpiry(began, 0);
        assertThat(budget.left(new Now(nanos, 0))).isEqualTo(WorkBudget.WORK_PER_SLICE);
    }

    private void expireOneSlice(long sliceNanos) {
        Now began = new Now(nanos, 0);
        int count = budget.left(began) / WorkBudget.EXPIRY_WORK;
        nanos += sliceNanos;
        budget.spendOnExpiry(began, count);
    }
}
