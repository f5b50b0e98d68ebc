package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks what lists add to the laws of {@link TypedValueLaws}: their order, and the length of positions. */
final class ListValueLaws {

    private static final int HISTORIES = Integer.getInteger("histories", 50);
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", TestSize.seed(0));
    private static final int STEPS = 80;
    private static final int[] DIGITS = {0, 1, 0x7f, 0x80, 0xc0, 0xff};

    private final SplittableRandom random = new SplittableRandom(1);
    private final Origin origin = Origin.random(random);
    private long clock = 1;

    private Write write() {
        return new Write(origin, ++clock, true);
    }

    @Test
    void allNodesShowWhatWasPushedAndNotRemovedInOneOrder() throws InvalidValueException {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            assertThat(ListHistory.run(seed, STEPS)).as("seed %d", seed).isNull();
        }
    }

    @Test
    void numbersAndPositionsHaveTheSameOrder() {
        List<Long> numbers = new ArrayList<>();
        for (int bits = 0; bits < 55; bits++) {
            for (long near = -2; near <= 2; near++) {
                numbers.add((1L << bits) + near);
                numbers.add(-(1L << bits) - near);
                numbers.add((1L << bits) + near + 64);
            }
            numbers.add(random.nextLong(1L << bits));
        }
        numbers.sort(null);
        for (int i = 0; i < numbers.size(); i++) {
            byte[] position = Position.of(numbers.get(i), write());
            assertThat(Position.number(position)).isEqualTo(numbers.get(i));
            if (i > 0 && !numbers.get(i - 1).equals(numbers.get(i))) {
                assertThat(Arrays.compareUnsigned(Position.of(numbers.get(i - 1), write()), position)).isNegative();
            }
        }
    }

    @Test
    void anyBytesHaveRoomBetweenThemAndBesideThem() {
        for (int i = 0; i < 100_000; i++) {
            byte[] left = bytes();
            byte[] right = bytes();
            int compared = Arrays.compareUnsigned(left, right);
            if (compared < 0) {
                byte[] between = Position.run(Gap.between(left, right, 1 + random.nextInt(16), random.nextBoolean()), Position.mark(write()), 1, 1).get(0);
                assertThat(Arrays.compareUnsigned(left, between)).isNegative();
                assertThat(Arrays.compareUnsigned(between, right)).isNegative();
            }
            assertThat(Arrays.compareUnsigned(left, Position.of(Position.number(left) + 1, write()))).isNegative();
            assertThat(Arrays.compareUnsigned(left, Position.of(Position.number(left) - 1, write()))).isPositive();
        }
    }

    /** Few different digits, so that many positions begin alike. */
    private byte[] bytes() {
        byte[] bytes = new byte[1 + random.nextInt(5)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) DIGITS[random.nextInt(DIGITS.length)];
        }
        // No list has so many elements that a position begins with 0 or 255.
        bytes[0] = (byte) DIGITS[1 + random.nextInt(DIGITS.length - 2)];
        bytes[bytes.length - 1] |= 1;
        return bytes;
    }

    @Test
    void positionsStayShort() {
        ListValue queue = ListValue.EMPTY;
        for (int i = 0; i < 20_000; i++) {
            queue = queue.addLast(write(), List.of(new byte[0]));
            queue = queue.size() > 10 ? queue.remove(write(), 0, 1) : queue;
        }
        assertThat(longest(queue)).isEqualTo(9);
        // As when somebody writes a text, and always before or behind the same element.
        for (int mode = 0; mode < 3; mode++) {
            ListValue list = queue;
            for (int i = 0; i < 1_000; i++) {
                list = list.insert(write(), mode == 0 ? 5 + i : mode == 1 ? 5 : list.size() - 5, new byte[0]);
            }
            assertThat(longest(list)).as("mode %d", mode).isLessThan(30);
        }
        ListValue anywhere = queue;
        for (int i = 0; i < 5_000; i++) {
            anywhere = anywhere.insert(write(), 1 + random.nextInt(anywhere.size() - 1), new byte[0]);
        }
        assertThat(longest(anywhere)).isLessThan(32);
    }

    private static int longest(ListValue list) {
        int[] longest = new int[1];
        list.fields().visit(0, list.size(), field -> longest[0] = Math.max(longest[0], field.name().length));
        return longest[0];
    }
}
