package io.grapevine.node.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that the judge of atomic keys accepts right histories, and rejects wrong ones. */
final class AtomicHistoryTest {

    private static final Bytes KEY = Bytes.of("k");

    private final List<Observed> history = new ArrayList<>();

    private void done(long began, long ended, Operation operation, @Nullable AtomicEntry entry) {
        history.add(new Observed(operation, began, ended, Outcome.of(Status.DONE, entry)));
    }

    private void ended(long began, long ended, Operation operation, Status status, @Nullable AtomicEntry entry) {
        history.add(new Observed(operation, began, ended, Outcome.of(status, entry)));
    }

    private void lost(long began, Operation operation) {
        history.add(new Observed(operation, began, began, Outcome.UNKNOWN));
    }

    private void lock(long began, long ended, Operation operation, Status status, @Nullable LockEntry lock) {
        history.add(new Observed(operation, began, ended, Outcome.of(status, lock)));
    }

    private static AtomicEntry entry(long version, String value) {
        return new AtomicEntry(version, Bytes.of(value), Bytes.EMPTY);
    }

    private static Put put(String value, Condition condition) {
        return new Put(KEY, Bytes.of(value), condition);
    }

    private static LockEntry held(long token, long renewal) {
        return new LockEntry(token, 1_000, renewal, Bytes.EMPTY);
    }

    private void isRight() {
        assertThat(AtomicHistory.violation(history)).isNull();
    }

    private void isWrong() {
        assertThat(AtomicHistory.violation(history)).startsWith("not linearizable");
    }

    @Test
    void acceptsOperationsOneAfterTheOther() {
        ended(0, 1, new Get(KEY), Status.NOT_FOUND, null);
        done(2, 3, put("a", Condition.ABSENT), entry(5, "a"));
        ended(4, 5, put("b", Condition.ABSENT), Status.CONDITION_FAILED, entry(5, "a"));
        done(6, 7, put("1", Condition.version(5)), entry(6, "1"));
        done(8, 9, new Add(KEY, 2), entry(7, "3"));
        history.add(new Observed(new Remove(KEY, Condition.ANY), 10, 11, Outcome.DONE));
        ended(12, 13, new Get(KEY), Status.NOT_FOUND, null);
        isRight();
    }

    @Test
    void onlyALockWhoseClientGotNoAnswerMayVanish() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        lock(4, 5, new GetLock(KEY), Status.NOT_FOUND, null);
        isWrong();
        lost(2, new Acquire(KEY, 1_000, Bytes.EMPTY));
        isRight();
    }

    @Test
    void aNodeMayReleaseAnUndeliveredGrantThatOthersHaveSeen() {
        lost(0, new Acquire(KEY, 1_000, Bytes.EMPTY));
        lock(2, 3, new GetLock(KEY), Status.DONE, held(5, 0));
        lock(4, 5, new GetLock(KEY), Status.NOT_FOUND, null);
        assertThat(AtomicHistory.violation(AtomicHistory.withUndeliveredGrantsReleased(history))).isNull();
        history.set(0, new Observed(new Acquire(KEY, 1_000, Bytes.EMPTY), 0, 1, Outcome.of(Status.DONE, held(5, 5))));
        assertThat(AtomicHistory.violation(AtomicHistory.withUndeliveredGrantsReleased(history))).startsWith("not linearizable");
    }

    @Test
    void rejectsTwoGrantsToOneRequest() {
        lock(0, 9, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(6, 6));
        lock(2, 3, new GetLock(KEY), Status.DONE, held(5, 0));
        history.add(new Observed(new Release(KEY, 5), 4, 5, Outcome.DONE));
        assertThat(AtomicHistory.violation(AtomicHistory.withUndeliveredGrantsReleased(history))).startsWith("not linearizable");
    }

    @Test
    void acceptsConcurrentOperationsInAnyOrder() {
        done(0, 10, put("a", Condition.ANY), entry(5, "a"));
        done(0, 10, put("b", Condition.ANY), entry(4, "b"));
        done(1, 2, new Get(KEY), entry(4, "b"));
        done(11, 12, new Get(KEY), entry(5, "a"));
        isRight();
    }

    @Test
    void rejectsAReadOfWhatWasOverwritten() {
        done(0, 1, put("a", Condition.ANY), entry(1, "a"));
        done(2, 3, put("b", Condition.ANY), entry(2, "b"));
        done(4, 5, new Get(KEY), entry(1, "a"));
        isWrong();
    }

    @Test
    void rejectsReadsThatGoBack() {
        done(0, 1, put("a", Condition.ANY), entry(1, "a"));
        done(2, 20, put("b", Condition.ANY), entry(2, "b"));
        done(3, 4, new Get(KEY), entry(2, "b"));
        done(5, 6, new Get(KEY), entry(1, "a"));
        isWrong();
    }

    @Test
    void rejectsTwoCreators() {
        done(0, 9, put("a", Condition.ABSENT), entry(1, "a"));
        done(0, 9, put("b", Condition.ABSENT), entry(2, "b"));
        isWrong();
    }

    @Test
    void rejectsTwoWritesOverOneVersion() {
        done(0, 1, put("a", Condition.ANY), entry(1, "a"));
        done(2, 9, put("b", Condition.version(1)), entry(2, "b"));
        done(2, 9, put("c", Condition.version(1)), entry(3, "c"));
        isWrong();
    }

    @Test
    void rejectsALostAddition() {
        done(0, 9, new Add(KEY, 1), entry(1, "1"));
        done(0, 9, new Add(KEY, 1), entry(2, "1"));
        isWrong();
    }

    @Test
    void rejectsAFailureWithoutReason() {
        done(0, 1, put("a", Condition.ANY), entry(1, "a"));
        ended(2, 3, put("b", Condition.version(1)), Status.CONDITION_FAILED, entry(1, "a"));
        isWrong();
    }

    @Test
    void rejectsVersionsThatFall() {
        done(0, 1, put("a", Condition.ANY), entry(2, "a"));
        done(2, 3, put("b", Condition.ANY), entry(1, "b"));
        isWrong();
    }

    @Test
    void anOperationWithoutAnAnswerMayBeDoneLateOrNever() {
        done(0, 1, new Add(KEY, 1), entry(1, "1"));
        lost(2, new Add(KEY, 10));
        lost(2, new Add(KEY, 100));
        done(3, 4, new Get(KEY), entry(1, "1"));
        done(5, 6, new Get(KEY), entry(7, "11"));
        done(7, 8, put("x", Condition.version(7)), entry(8, "x"));
        isRight();
    }

    @Test
    void anOperationWithoutAnAnswerIsDoneOnceAtMost() {
        lost(0, new Add(KEY, 10));
        done(1, 2, new Get(KEY), entry(1, "10"));
        done(3, 4, new Get(KEY), entry(2, "20"));
        isWrong();
    }

    @Test
    void anOperationWithoutAnAnswerIsNotDoneBeforeItBegan() {
        done(0, 1, new Get(KEY), entry(1, "10"));
        lost(2, new Add(KEY, 10));
        isWrong();
    }

    @Test
    void aRefusedOperationIsNeverDone() {
        history.add(new Observed(put("a", Condition.ANY), 0, 1, Outcome.UNAVAILABLE));
        done(2, 3, new Get(KEY), entry(1, "a"));
        isWrong();
    }

    @Test
    void acceptsALockThatGoesFromHandToHand() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        lock(2, 3, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.CONDITION_FAILED, held(5, 5));
        lock(4, 5, new Renew(KEY, 5, 1_000), Status.DONE, held(5, 6));
        history.add(new Observed(new Release(KEY, 5), 6, 7, Outcome.DONE));
        lost(8, new Acquire(KEY, 1_000, Bytes.EMPTY));
        lock(9, 10, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.CONDITION_FAILED, held(8, 8));
        lock(11, 12, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(9, 9));
        lock(13, 14, new Renew(KEY, 8, 1_000), Status.NOT_FOUND, held(9, 9));
        isRight();
    }

    @Test
    void rejectsATokenThatFalls() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        history.add(new Observed(new Release(KEY, 5), 2, 3, Outcome.DONE));
        lock(4, 5, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(4, 4));
        isWrong();
    }

    @Test
    void rejectsARenewalOfALockThatSomebodyElseTook() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        lock(2, 3, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(6, 6));
        lock(4, 5, new Renew(KEY, 5, 1_000), Status.DONE, held(5, 7));
        isWrong();
    }

    // ---- answers over HTTP, which leave something out

    @Test
    void acceptsRefusalsThatDoNotShowTheValueOrTheHolder() {
        done(0, 1, put("a", Condition.ANY), entry(5, "a"));
        ended(2, 3, put("b", Condition.ABSENT), Status.CONDITION_FAILED, new AtomicEntry(5, Observed.HIDDEN, Bytes.EMPTY));
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        lock(2, 3, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.CONDITION_FAILED, Observed.HIDDEN_LOCK);
        lock(4, 5, new Renew(KEY, 5, 1_000), Status.DONE, held(5, 0));
        lock(6, 7, new GetLock(KEY), Status.DONE, held(5, 0));
        lock(8, 9, new Release(KEY, 4), Status.NOT_FOUND, Observed.HIDDEN_LOCK);
        isRight();
    }

    @Test
    void rejectsARefusalThatShowsAnotherVersion() {
        done(0, 1, put("a", Condition.ANY), entry(5, "a"));
        ended(2, 3, put("b", Condition.ABSENT), Status.CONDITION_FAILED, new AtomicEntry(4, Observed.HIDDEN, Bytes.EMPTY));
        isWrong();
    }

    @Test
    void rejectsARefusalOfALockThatNobodyHolds() {
        lock(2, 3, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.CONDITION_FAILED, Observed.HIDDEN_LOCK);
        isWrong();
    }

    @Test
    void rejectsARefusalOfTheHolder() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        lock(2, 3, new Renew(KEY, 5, 1_000), Status.NOT_FOUND, Observed.HIDDEN_LOCK);
        isWrong();
    }

    @Test
    void rejectsAHolderWhoseLockWasReleased() {
        lock(0, 1, new Acquire(KEY, 1_000, Bytes.EMPTY), Status.DONE, held(5, 5));
        history.add(new Observed(new Release(KEY, 5), 2, 3, Outcome.DONE));
        lock(4, 5, new GetLock(KEY), Status.DONE, held(5, 0));
        isWrong();
    }
}
