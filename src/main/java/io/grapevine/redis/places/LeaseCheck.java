package io.grapevine.redis.places;

import io.grapevine.primary.Primaries;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.UncheckedCommandException;

/**
 * Runs before each write of one step, and lets it write all or nothing. The process may have stood still since the step began, so it refuses the first write if the lease
 * has ended, and then all others. A step that has written is never stopped: half of it would stay if the lease is renewed. A new primary refuses the whole step.
 *
 * <p>Made and used under the node's lock.
 */
final class LeaseCheck implements Runnable {

    private final Primaries primaries;
    private final int prefix;
    private final long lastBefore;
    private boolean hasRefused;

    LeaseCheck(Primaries primaries, int prefix) {
        this.primaries = primaries;
        this.prefix = prefix;
        this.lastBefore = primaries.lastWrite();
    }

    @Override
    public void run() {
        if (hasRefused || primaries.lastWrite() == lastBefore && !primaries.mayFinish(prefix)) {
            hasRefused = true;
            throw new UncheckedCommandException(new CommandException(OneWriter.LEFT));
        }
    }
}
