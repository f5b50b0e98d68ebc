package io.grapevine.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.grapevine.base.Origin;
import io.grapevine.testkit.Slow;
import io.grapevine.types.RefusedWriteException.Why;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class TypedValueTest {

    private static final Origin ONE = new Origin(1, 1);
    private static final Origin OTHER = new Origin(2, 2);

    private long clock = 1_766_192_400_000L << ValueWriter.COUNTER_BITS;

    @Test
    void incrementsOnTwoNodesAddUp() {
        CounterValue start = CounterValue.of(ONE, clock, bytes("10"));
        CounterValue one = start.add(by(ONE), 5).add(by(ONE), 1);
        CounterValue other = start.add(by(OTHER), -3);
        assertThat(one.text()).asString(UTF_8).isEqualTo("16");
        assertThat(((CounterValue) one.join(other)).text()).asString(UTF_8).isEqualTo("13");
    }

    /** Both nodes make a counter of the same plain value. */
    @Test
    void aPlainValueIsCountedOnce() {
        CounterValue one = CounterValue.of(ONE, 7, bytes("10")).add(by(ONE), 1);
        CounterValue other = CounterValue.of(ONE, 7, bytes("10")).add(by(OTHER), 1);
        assertThat(((CounterValue) one.join(other)).text()).asString(UTF_8).isEqualTo("12");
    }

    @Test
    void decimalsAddUpExactly() {
        CounterValue counter = CounterValue.ZERO;
        for (int i = 0; i < 10; i++) {
            counter = counter.add(by(i % 2 == 0 ? ONE : OTHER), "0.1");
        }
        assertThat(counter.text()).asString(UTF_8).isEqualTo("1");
        assertThat(counter.add(by(ONE), 2).add(by(ONE), "-2.5e0").text()).asString(UTF_8).isEqualTo("0.5");
    }

    @Test
    void refusesWhatIsNoIntegerOrTooLarge() {
        CounterValue most = CounterValue.of(ONE, clock, bytes("9223372036854775807"));
        assertRefused(Why.OVERFLOW, () -> most.add(by(ONE), 1));
        assertThat(most.add(by(ONE), -1).text()).asString(UTF_8).isEqualTo("9223372036854775806");
        assertRefused(Why.NOT_A_NUMBER, () -> CounterValue.of(ONE, clock, bytes("ten")));
        assertRefused(Why.NOT_A_NUMBER, () -> CounterValue.ZERO.add(by(ONE), "0.5").add(by(ONE), 1));
        assertRefused(Why.NOT_A_NUMBER, () -> HashValue.EMPTY.put(by(ONE), bytes("f"), bytes("007")).add(by(ONE), bytes("f"), 1));
        assertRefused(Why.NOT_A_NUMBER, () -> CounterValue.ZERO.add(by(ONE), "1e999999999"));
        assertRefused(Why.NOT_A_NUMBER, () -> CounterValue.ZERO.add(by(ONE), "NaN"));
    }

    /** Two nodes may together add more than either of them could. Nothing is lost, and the counter can be brought back into range. */
    @Test
    void sumsOfTwoNodesMayExceed64Bits() {
        CounterValue start = CounterValue.of(ONE, clock, bytes("9223372036854775806"));
        CounterValue both = (CounterValue) start.add(by(ONE), 1).join(start.add(by(OTHER), 1));
        assertThat(both.text()).asString(UTF_8).isEqualTo("9223372036854775808");
        assertRefused(Why.OVERFLOW, () -> both.add(by(ONE), 1));
        assertThat(both.add(by(ONE), -8).text()).asString(UTF_8).isEqualTo("9223372036854775800");
    }

    @Test
    void aRemoveEndsOnlyWhatItHasSeen() {
        SetValue start = SetValue.EMPTY.add(by(ONE), bytes("a")).add(by(ONE), bytes("b"));
        SetValue removed = start.remove(by(ONE), bytes("a")).remove(by(ONE), bytes("b"));
        SetValue addedAgain = start.add(by(OTHER), bytes("a"));
        assertThat(removed.isEmpty()).isTrue();
        assertThat(elements((SetValue) removed.join(addedAgain))).containsExactly("a");
        assertThat(start.remove(by(ONE), bytes("c"))).isSameAs(start);
    }

    @Test
    void theLaterTextWinsAndOtherFieldsStay() {
        HashValue start = HashValue.EMPTY.put(by(ONE), bytes("color"), bytes("red"));
        HashValue one = start.put(by(ONE), bytes("color"), bytes("blue"));
        HashValue other = start.put(by(OTHER), bytes("color"), bytes("green")).put(by(OTHER), bytes("size"), bytes("7"));
        HashValue both = (HashValue) one.join(other);
        List<String> fields = new ArrayList<>();
        both.visit(0, 9, (field, value) -> fields.add(text(field) + "=" + text(value)));
        assertThat(fields).containsExactly("color=green", "size=7");
        assertThat(both.get(bytes("weight"))).isNull();
    }

    /** The increment on the other node brings the removed text back. What was added since then is not lost. */
    @Test
    void whatIsAddedAfterARemoveCounts() {
        byte[] field = bytes("visits");
        HashValue start = HashValue.EMPTY.put(by(ONE), field, bytes("10"));
        HashValue one = start.remove(by(ONE), field).add(by(ONE), field, 1);
        HashValue other = start.add(by(OTHER), field, 3);
        assertThat(one.get(field)).asString(UTF_8).isEqualTo("1");
        assertThat(((HashValue) one.join(other)).get(field)).asString(UTF_8).isEqualTo("14");
    }

    @Test
    void membersAreOrderedByScore() {
        SortedSetValue board = SortedSetValue.EMPTY;
        for (int i = 0; i < 100; i++) {
            board = board.put(by(ONE), bytes("m" + i), i * 7 % 100);
        }
        assertThat(board.rank(bytes("m1"))).isEqualTo(7);
        board = board.add(by(OTHER), bytes("m1"), 0.5).remove(by(OTHER), bytes("m0"));
        assertThat(board.score(bytes("m1"))).isEqualTo(7.5);
        assertThat(board.rank(bytes("m1"))).isEqualTo(6);
        assertThat(board.rank(bytes("m0"))).isEqualTo(-1);
        assertThat(board.place(7.5, bytes(""))).isEqualTo(6);
        List<String> first = new ArrayList<>();
        board.visit(5, 8, (member, score) -> first.add(text(member) + " " + score));
        assertThat(first).containsExactly("m58 6.0", "m1 7.5", "m44 8.0");
    }

    /** The order that changes have kept up to date is the one that a fresh copy builds. */
    @Test
    void aKeptOrderEqualsANewOne() throws InvalidValueException {
        for (int seed = 0; seed < 500; seed++) {
            for (TypedValue value : new RandomValues(seed).draw(40)) {
                if (value instanceof SortedSetValue sorted) {
                    assertThat(order(sorted)).as("seed %d", seed).isEqualTo(order((SortedSetValue) TypedValue.decode(sorted.encode())));
                }
            }
        }
    }

    @Test
    void manyElementsAreAddedLikeOneByOne() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SetValue start = SetValue.EMPTY;
            for (int i = 0; i < 50; i++) {
                start = start.add(by(random.nextBoolean() ? ONE : OTHER), bytes("" + random.nextInt(100)));
            }
            List<byte[]> added = random.ints(random.nextInt(40), 0, 150).mapToObj(number -> bytes("" + number)).toList();
            Write write = by(ONE);
            SetValue single = start;
            for (byte[] element : added) {
                single = single.add(write, element);
            }
            assertThat(start.addAll(write, added).encode()).as("seed %d", seed).isEqualTo(single.encode());
        }
    }

    @Test
    void membersHaveASecondOrderByName() {
        SortedSetValue set = SortedSetValue.of(List.of(new ScoredMember(bytes("c"), 1), new ScoredMember(bytes("a"), 3), new ScoredMember(bytes("b"), -0.0)));
        assertThat(set.range(0, 9)).extracting(scored -> text(scored.member())).containsExactly("b", "c", "a");
        assertThat(set.lexicalRange(1, 9)).extracting(scored -> text(scored.member()) + scored.score()).containsExactly("b0.0", "c1.0");
        assertThat(List.of(set.lexicalPlace(bytes("")), set.lexicalPlace(bytes("b")), set.lexicalPlace(bytes("bb")))).containsExactly(0, 1, 2);
    }

    @Test
    void infiniteScoresNeverBecomeNaN() {
        SortedSetValue top = SortedSetValue.EMPTY.put(by(ONE), bytes("m"), Double.POSITIVE_INFINITY);
        assertThat(top.add(by(ONE), bytes("m"), -5).score(bytes("m"))).isInfinite();
        assertRefused(Why.NOT_A_NUMBER, () -> top.add(by(ONE), bytes("m"), Double.NEGATIVE_INFINITY));
        assertRefused(Why.NOT_A_NUMBER, () -> top.put(by(ONE), bytes("m"), Double.NaN));
    }

    /** In a cluster that starts 150 nodes a day. One of them runs all the time. */
    @Slow
    @Test
    void countersForgetRunsThatEndedLongAgo() throws InvalidValueException {
        CounterValue counter = CounterValue.ZERO;
        List<CounterValue> copies = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            long now = clock + i * (EndedRuns.DAY / 150);
            counter = counter.add(new Write(new Origin(0, i), now, true, true), 1).add(new Write(ONE, now + 1, true, true), 2);
            if (i % 500 == 499) {
                copies.add(counter);
            }
        }
        assertThat(counter.text()).asString(UTF_8).isEqualTo("18000");
        assertThat(counter.encode().length).isLessThan(60_000);
        for (CounterValue old : copies) {
            CounterValue merged = (CounterValue) TypedValue.decode(old.join(counter).encode());
            assertThat(merged.text()).asString(UTF_8).isEqualTo("18000");
            assertThat(merged.add(new Write(OTHER, counter.timestamp() + 1, true, true), 1).text()).asString(UTF_8).isEqualTo("18001");
        }
    }

    @Slow
    @Test
    void countersTakeAThousandStartsADay() {
        CounterValue counter = CounterValue.ZERO;
        for (int i = 0; i < 6_000; i++) {
            counter = counter.add(new Write(new Origin(0, i), clock + i * (EndedRuns.DAY / 1_000), true, true), 1);
        }
        assertThat(counter.text()).asString(UTF_8).isEqualTo("6000");
    }

    /** A run of an earlier release goes on with its old slot. After its last write, others wait until everybody has it. */
    @Test
    void aSlotThatHasJustChangedIsNotAddedUp() {
        CounterValue start = CounterValue.ZERO;
        for (int i = 0; i < 2 * EndedRuns.MANY; i++) {
            start = start.add(new Write(new Origin(0, i), clock + i, true), 1);
        }
        long later = clock + 8 * EndedRuns.DAY;
        start = addAsBefore(start, later, 10);
        CounterValue one = start.add(new Write(ONE, later + 1, true, true), 100);
        CounterValue other = addAsBefore(start, later + 1, 1_000);
        assertThat(((CounterValue) one.join(other)).text()).asString(UTF_8).isEqualTo("1622");
    }

    private static CounterValue addAsBefore(CounterValue counter, long timestamp, long amount) {
        return new CounterValue(Increments.addInteger(counter.fields(), new Write(new Origin(0, 7), timestamp, true), CounterValue.NAME, amount));
    }

    /** One node adds up, while another one goes on with the copy from before. */
    @Test
    void whatIsCountedWhileAnotherNodeAddsUpStays() {
        CounterValue start = CounterValue.of(ONE, clock, bytes("100"));
        for (int i = 0; i < 2 * EndedRuns.MANY; i++) {
            start = start.add(new Write(new Origin(0, i), clock + 1 + i, true), 1);
        }
        long later = clock + 8 * EndedRuns.DAY;
        CounterValue one = start.add(new Write(ONE, later, true, true), 1_000);
        CounterValue other = start.add(new Write(new Origin(0, 7), later, true), 10_000);
        assertThat(one.fields().writers().size()).isLessThan(4);
        assertThat(((CounterValue) one.join(other)).text()).asString(UTF_8).isEqualTo("11612");
        assertThat(other.join(one).encode()).isEqualTo(one.join(other).encode());
        assertThat(new EncodedEdit().add(one.encode(), 0, ONE, later + 2 * EndedRuns.DAY, CounterValue.NAME, 1)).as("needs a new slot").isNull();
    }

    /** Two nodes may begin to write in the same moment. */
    @Test
    void refusesEncodedWritersOutOfOrder() throws InvalidValueException {
        Writer one = new Writer(clock, 1);
        Writer other = new Writer(clock, 2);
        assertThat(TypedValue.decode(encoded(one, other)).fields().writers().size()).isEqualTo(2);
        assertThatExceptionOfType(InvalidValueException.class).isThrownBy(() -> TypedValue.decode(encoded(other, one))).withMessageContaining("out of order");
    }

    private byte[] encoded(Writer... writers) {
        return TypedValue.of(TypedValue.Type.SET, new Fields(new Writers(writers, new long[] {clock, clock}), null)).encode();
    }

    @Test
    void refusesATimestampBelowOneThatItHasSeen() {
        SetValue set = SetValue.EMPTY.add(new Write(ONE, 9, true), bytes("a"));
        assertThat(set.timestamp()).isEqualTo(9);
        assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> set.add(new Write(OTHER, 8, true), bytes("b")));
    }

    private static void assertRefused(Why why, Runnable write) {
        assertThatExceptionOfType(RefusedWriteException.class).isThrownBy(write::run).matches(refused -> refused.why() == why, "because " + why);
    }

    private static List<String> order(SortedSetValue sorted) {
        List<String> members = new ArrayList<>();
        sorted.visit(0, sorted.size(), (member, score) -> members.add(text(member) + " " + score + " " + sorted.rank(member)));
        return members;
    }

    private static List<String> elements(SetValue set) {
        List<String> elements = new ArrayList<>();
        set.visit(0, set.size(), element -> elements.add(text(element)));
        return elements;
    }

    private Write by(Origin origin) {
        return new Write(origin, ++clock, true);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
