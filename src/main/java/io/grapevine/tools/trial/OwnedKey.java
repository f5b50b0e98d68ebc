package io.grapevine.tools.trial;

import org.jspecify.annotations.Nullable;

/**
 * A key that one client alone writes, so it knows what every node has to show. For its thread.
 *
 * <p>When a command on it had no answer, or not the right one, nobody knows what may still happen to it. The client then goes on with another key.
 */
final class OwnedKey {

    private final String name;
    private long version;
    private boolean isLost;
    /** Who answered the last write, and when; null before the first one. */
    private @Nullable TestedNode writer;
    private long writtenNanos;

    OwnedKey(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Counts a write that is about to be sent. */
    long next() {
        return ++version;
    }

    long version() {
        return version;
    }

    void onWritten(Call call) {
        writer = call.node();
        writtenNanos = call.beganNanos();
    }

    void lose() {
        isLost = true;
    }

    boolean isLost() {
        return isLost;
    }

    @Nullable TestedNode writer() {
        return writer;
    }

    long writtenNanos() {
        return writtenNanos;
    }
}
