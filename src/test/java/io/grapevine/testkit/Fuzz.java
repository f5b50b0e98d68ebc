package io.grapevine.testkit;

import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Runs a series of seeded random cases. A case depends only on the seed and its index, so it can be repeated alone.
 *
 * <p>{@code grapevine.fuzz.count} sets the number of cases, {@code grapevine.fuzz.seed} the seed, and {@code grapevine.fuzz.first} the
 * first index. A failure reports its cause, all three, and the input in hexadecimal digits.
 */
public final class Fuzz {

    /** A case that takes longer than this counts as endless. */
    private static final long ENDLESS_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int ENDLESS_STATUS = 86;
    private static final int MAX_HEX_BYTES = 4_096;
    private static final int MAX_CAUSE_LENGTH = 200;

    private final String law;
    private final long count;
    private final long seed = Long.getLong("grapevine.fuzz.seed", TestSize.seed(1));
    private final long first = Long.getLong("grapevine.fuzz.first", 0);
    private volatile byte[] input = new byte[0];
    private volatile long caseBeganNanos;
    private volatile long index;
    private volatile boolean over;

    /** Runs one or more consecutive cases. What it throws fails the series. */
    @FunctionalInterface
    public interface Case {
        /** @param index the index of the first case */
        void run(long index, RandomGenerator random) throws Exception;
    }

    /**
     * @param law the test class and its method, in the form that {@code -Dtest=} takes
     * @param ciCount the number of cases, unless {@code grapevine.fuzz.count} is set
     */
    public Fuzz(String law, long ciCount) {
        this.law = law;
        this.count = Long.getLong("grapevine.fuzz.count", ciCount);
    }

    public long count() {
        return count;
    }

    /** Records the next input, for the report of a failure. */
    public byte[] recordInput(byte[] bytes) {
        input = bytes;
        return bytes;
    }

    /** Runs the series in steps of {@code stride} cases, for cases that build on each other. */
    public void run(int stride, Case some) {
        Thread watch = new Thread(this::watch, "fuzz-watch");
        watch.setDaemon(true);
        caseBeganNanos = System.nanoTime();
        watch.start();
        try {
            for (long i = first - first % stride; i < first + count; i += stride) {
                index = i;
                caseBeganNanos = System.nanoTime();
                some.run(i, new SplittableRandom(seed * 0x9e3779b97f4a7c15L + i));
            }
        } catch (Exception | Error e) {
            throw new AssertionError(cause(e) + "; " + report(stride), e);
        } finally {
            over = true;
        }
    }

    /** The innermost cause in a few words, because a summary of many tests shows only the beginning of the message. */
    static String cause(Throwable failure) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        String text = innermost instanceof AssertionError && innermost.getMessage() != null ? innermost.getMessage() : innermost.toString();
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_CAUSE_LENGTH ? line : line.substring(0, MAX_CAUSE_LENGTH) + "…";
    }

    private String report(int stride) {
        byte[] bytes = input;
        int shown = Math.min(bytes.length, MAX_HEX_BYTES);
        return "case " + index + " of seed " + seed + "; to repeat it: mvn -o test -Dtest=" + law + " -Dgrapevine.fuzz.seed=" + seed
                + " -Dgrapevine.fuzz.first=" + index + " -Dgrapevine.fuzz.count=" + stride + "; the last input, "
                + bytes.length + " bytes: " + HexFormat.of().formatHex(bytes, 0, shown);
    }

    /** Ends the process if a case does not end, because nothing else can stop it. */
    private void watch() {
        while (!over) {
            if (System.nanoTime() - caseBeganNanos > ENDLESS_NANOS) {
                System.err.println("endless: " + report(1));
                Runtime.getRuntime().halt(ENDLESS_STATUS);
            }
            try {
                Thread.sleep(1_000);
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
