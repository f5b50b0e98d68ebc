package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checker accepts what a single server could have answered, and rejects the rest. Times are in milliseconds. */
final class CommandHistoryTest {

    @Test
    void acceptsEitherOrderOfOverlappingOperations() {
        assertThat(check(op(0, 9, "SET k a", "+OK"), op(1, 2, "GET k", "nil"), op(3, 4, "GET k", "a"))).isNull();
        assertThat(check(op(0, 9, "INCR k", ":2"), op(1, 8, "INCR k", ":1"))).isNull();
    }

    @Test
    void rejectsAStaleReadAndNamesIt() {
        assertThat(check(op(0, 1, "SET k a", "+OK"), op(2, 3, "SET k b", "+OK"), op(4, 5, "GET k", "a"))).contains("{k=[b]}", "GET k -> a");
    }

    @Test
    void rejectsAReadThatGoesBackDuringOneWrite() {
        assertThat(check(op(0, 9, "SET k a", "+OK"), op(1, 2, "GET k", "a"), op(3, 4, "GET k", "nil"))).isNotNull();
    }

    @Test
    void rejectsAnIncrementThatIsLostOrRunsTwice() {
        assertThat(check(op(0, 5, "INCR k", ":1"), op(1, 6, "INCR k", ":1"))).isNotNull();
        assertThat(check(op(0, 1, "INCR k", ":1"), op(2, 3, "INCR k", ":3"))).isNotNull();
    }

    @Test
    void letsAnUnknownOperationTakeEffectOnceOrNeverButNotBeforeItsStart() {
        assertThat(check(op(0, 1, "INCR k", null), op(2, 3, "GET k", "nil"))).isNull();
        assertThat(check(op(0, 1, "INCR k", "-UNKNOWN"), op(2, 3, "GET k", "nil"), op(4, 5, "GET k", "1"))).isNull();
        assertThat(check(op(0, 1, "INCR k", null), op(2, 3, "GET k", "2"))).isNotNull();
        assertThat(check(op(0, 1, "GET k", "1"), op(2, 3, "INCR k", null))).isNotNull();
        assertThat(check(op(0, 1, "INCR k", null), op(2, 3, "GET k", "1"), op(4, 5, "GET k", "nil"))).isNotNull();
    }

    @Test
    void rejectsAnEffectOfARefusedCommand() {
        assertThat(check(op(0, 1, "INCR k", "-TRYAGAIN no leader"), op(2, 3, "GET k", "nil"))).isNull();
        assertThat(check(op(0, 1, "INCR k", "-TRYAGAIN no leader"), op(2, 3, "GET k", "1"))).isNotNull();
    }

    @Test
    void rejectsOtherErrors() {
        assertThat(check(op(0, 1, "INCR k", "-ERR internal error"))).isNotNull();
    }

    @Test
    void rejectsAJobThatIsLostRepeatedOrOutOfOrder() {
        Operation push = op(0, 1, "RPUSH q a b", ":2");
        assertThat(check(push, op(2, 3, "LMOVE q t LEFT RIGHT", "a"), op(4, 5, "BLPOP q 1", "[q, b]"), op(6, 7, "LRANGE t 0 -1", "[a]"))).isNull();
        assertThat(check(push, op(2, 5, "LPOP q", "a"), op(3, 6, "LPOP q", "a"))).isNotNull();
        assertThat(check(push, op(2, 3, "LPOP q", "b"))).isNotNull();
        assertThat(check(push, op(2, 3, "LMOVE q t LEFT RIGHT", "a"), op(4, 5, "LLEN t", ":0"))).isNotNull();
        assertThat(check(push, op(2, 3, "BLPOP q 1", "nil"))).isNotNull();
    }

    @Test
    void hindsightLetsAnUnknownPopTakeAnElementThatWasMoved() {
        Operation pop = op(4, 5, "LPOP t", null);
        ListHindsight hindsight = new ListHindsight(
                List.of(op(0, 1, "RPUSH q a", ":1"), op(2, 3, "LMOVE q t LEFT RIGHT", "a"), pop, op(6, 7, "LRANGE t 0 -1", "[]")));
        assertThat(hindsight.allows(new Model(Map.of("t", List.of("a")), Long.MAX_VALUE), pop)).isTrue();
    }

    @Test
    void rejectsHalfOfAScript() {
        assertThat(check(op(0, 9, "TRANSFER a b 5", "[:-5, :5]"), op(1, 2, "MGET a b", "[-5, 5]"))).isNull();
        assertThat(check(op(0, 9, "TRANSFER a b 5", "[:-5, :5]"), op(1, 2, "MGET a b", "[-5, nil]"))).isNotNull();
    }

    @Test
    void rejectsATransactionThatIgnoresAChangeOfAWatchedKey() {
        assertThat(check(op(0, 1, "SET k a", "+OK"), op(2, 3, "CAS k a b", "[+OK]"), op(4, 5, "CAS k a c", "nil"))).isNull();
        assertThat(check(op(0, 1, "SET k a", "+OK"), op(2, 3, "CAS k a b", "[+OK]"), op(4, 5, "CAS k a c", "[+OK]"))).isNotNull();
        assertThat(check(op(0, 1, "CAS k nil a", "nil"), op(2, 3, "GET k", "a"))).isNotNull();
    }

    @Test
    void rejectsASecondHolderBeforeTheTtlIsOver() {
        Operation first = op(0, 1, "LOCK l a 100", "+OK");
        assertThat(check(first, op(100, 101, "LOCK l b 100", "+OK"))).isNull();
        assertThat(check(first, op(10, 11, "UNLOCK l a", ":1"), op(20, 21, "LOCK l b 100", "+OK"))).isNull();
        assertThat(check(first, op(90, 91, "LOCK l b 100", "+OK"))).isNotNull();
        assertThat(check(first, op(50, 51, "EXTEND l a 100", ":1"), op(120, 121, "LOCK l b 100", "+OK"))).isNotNull();
    }

    @Test
    void rejectsALockThatReturnsAfterItsExpiry() {
        assertThat(check(op(0, 1, "LOCK l a 100", "+OK"), op(110, 111, "GET l", "nil"), op(120, 121, "GET l", "a"))).isNotNull();
    }

    @Test
    void rejectsAPipelineThatRunsOutOfOrder() {
        Operation first = op(0, 9, "INCR k", ":2");
        Operation second = op(0, 9, "INCR k", ":1");
        assertThat(check(first, second)).isNull();
        second.predecessor = first;
        assertThat(check(first, second)).isNotNull();
    }

    @Test
    void decidesALongHistoryWithManyUnknownOperations() {
        List<Operation> history = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            history.add(op(0, 1, "INCR k", null));
        }
        for (int i = 1; i <= 500; i++) {
            history.add(op(2L * i, 2L * i + 5, "INCR k", ":" + (i + i / 100)));
        }
        assertThat(CommandHistory.violation(history)).isNull();
        history.add(op(2_000, 2_001, "GET k", "511"));
        assertThat(CommandHistory.violation(history)).isNotNull();
    }

    private static @Nullable String check(Operation... history) {
        return CommandHistory.violation(List.of(history));
    }

    private static Operation op(long startMillis, long endMillis, String command, @Nullable String reply) {
        Operation operation = new Operation("group", (Object[]) command.split(" ", -1));
        operation.startNanos = startMillis * MILLI;
        operation.endNanos = endMillis * MILLI;
        operation.reply = reply;
        return operation;
    }
}
