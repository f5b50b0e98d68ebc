package io.grapevine.compare;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The sessions of a cache, numbered in the order of their deadlines. Servers load the first {@link #count} of them from
 * a snapshot, and clients begin the others. Thread-safe.
 */
final class Sessions {

    static final Duration TTL = Duration.ofMinutes(30);
    /** Random letters, so that Redis cannot compress its snapshot. */
    static final String VALUE =
            new Random(1).ints(100, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());

    private static final long BURST_MILLIS = 1_000;
    /** An odd factor, which gives each number a key of its own, in no particular order. */
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    private final int count;
    private final int burstCount;
    private final long firstDeadlineMillis;
    private final AtomicInteger begunCount = new AtomicInteger();

    private Sessions(int count, int burstCount, Duration untilFirstDeadline) {
        this.count = count;
        this.burstCount = burstCount;
        this.firstDeadlineMillis = System.currentTimeMillis() + untilFirstDeadline.toMillis();
    }

    /** The sessions expire at a constant rate, over one TTL. */
    static Sessions steady(int count, Duration untilFirstDeadline) {
        return new Sessions(count, 0, untilFirstDeadline);
    }

    /** Two thirds of the sessions expire within a second, and the others one TTL later. */
    static Sessions withBurst(int count, Duration untilFirstDeadline) {
        return new Sessions(count, count / 3 * 2, untilFirstDeadline);
    }

    static String key(int number) {
        return "session:" + HexFormat.of().toHexDigits(number * SCATTER);
    }

    int count() {
        return count;
    }

    int burstCount() {
        return burstCount;
    }

    /** In Unix time, unless a client renews the session. */
    long deadlineMillis(int number) {
        if (burstCount == 0) {
            return firstDeadlineMillis + number * TTL.toMillis() / count;
        }
        return firstDeadlineMillis + (number < burstCount ? number * BURST_MILLIS / burstCount : TTL.toMillis());
    }

    /** How many deadlines will have passed after this time, which may be negative. */
    int expiredCount(Duration fromNow) {
        long millis = System.currentTimeMillis() + fromNow.toMillis();
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (deadlineMillis(middle) <= millis) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the number of a new session. */
    int begin() {
        return count + begunCount.getAndIncrement();
    }

    int begunCount() {
        return begunCount.get();
    }

    /** The numbers in the order of their logins. Renewals have made that independent of their deadlines. */
    int[] inOrderOfLogin() {
        Random random = new Random(count);
        int[] numbers = new int[count];
        for (int number = 0; number < count; number++) {
            int place = random.nextInt(number + 1);
            numbers[number] = numbers[place];
            numbers[place] = number;
        }
        return numbers;
    }
}
