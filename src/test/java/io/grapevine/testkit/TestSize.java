package io.grapevine.testkit;

/**
 * Chooses how many seeds, rounds or nodes an expensive test uses. {@code mvn verify} and CI take the short form, and {@code -Dgrapevine.long} the long one.
 * Both forms make the same assertions.
 */
public final class TestSize {

    private static final boolean LONG = !System.getProperty("grapevine.long", "false").equals("false");

    private TestSize() {}

    public static int of(int shortForm, int longForm) {
        return LONG ? longForm : shortForm;
    }

    /** Limits a parameter of a test, but not in long runs. */
    public static int atMost(int shortLimit, int longForm) {
        return of(Math.min(shortLimit, longForm), longForm);
    }
}
