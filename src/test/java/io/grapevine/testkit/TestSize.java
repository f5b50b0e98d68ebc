package io.grapevine.testkit;

import java.util.stream.IntStream;

/**
 * Chooses how many seeds, rounds or nodes an expensive test uses. {@code mvn verify} takes the short form,
 * {@code -Dgrapevine.ci} the form for CI, and {@code -Dgrapevine.long} the long one. All forms make the same
 * assertions.
 */
public final class TestSize {

    private static final boolean CI = isSet("grapevine.ci");
    private static final boolean LONG = isSet("grapevine.long");
    private static final int SEED_OFFSET = Integer.getInteger("grapevine.seedOffset", 0);

    private TestSize() {}

    /** For a test whose short form is enough for CI. */
    public static int of(int shortForm, int longForm) {
        return of(shortForm, shortForm, longForm);
    }

    public static int of(int shortForm, int ciForm, int longForm) {
        return LONG ? longForm : CI ? ciForm : shortForm;
    }

    /** Limits a parameter of a test, but not in long runs. */
    public static int atMost(int shortLimit, int longForm) {
        return of(Math.min(shortLimit, longForm), longForm);
    }

    /**
     * Adds {@code -Dgrapevine.seedOffset} to a seed. Each nightly run has another offset, so this is for laws that hold
     * for every seed, and not for tests that need the events of a certain one.
     */
    public static int seed(int seed) {
        return SEED_OFFSET + seed;
    }

    /** So many consecutive seeds, each as by {@link #seed}. */
    public static int[] seeds(int first, int count) {
        return IntStream.range(seed(first), seed(first) + count).toArray();
    }

    private static boolean isSet(String property) {
        return !System.getProperty(property, "false").equals("false");
    }
}
