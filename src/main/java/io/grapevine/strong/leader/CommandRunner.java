package io.grapevine.strong.leader;

import org.jspecify.annotations.Nullable;

/** Runs the commands of clients on the leader. Called under the node's lock, where it may write strong keys. */
public interface CommandRunner {

    /** One request while it runs. Each method may be called only under the node's lock. */
    interface Execution {

        /**
         * Ends the request. The client gets the replies when all that the commands have read and written is committed.
         *
         * @param hasWritten whether it has changed something, so that it must not run again
         */
        void complete(byte[] replies, boolean hasWritten);

        /**
         * Checks the deadline and the idempotency key again, for a request that has waited since it began.
         *
         * @return false if that has ended the request, which must then do nothing
         */
        default boolean admit() {
            return true;
        }

        /** Whether the replies are kept for a minute if the request writes, so that they must not contain a value. */
        default boolean hasIdempotencyKey() {
            return false;
        }

        /**
         * Runs a command. Its messages and its writes to merged keys are held back until its record commits.
         *
         * @return false if the command has written more than so many bytes, and was undone
         */
        boolean runCommand(Runnable command, long maxBytes);

        /** Returns what undoes all that the running command does from now on. */
        Runnable setSavepoint();

        /** Ends a request that cannot be decoded, before any part of it has run. Its sender does not send it again. */
        void refuse(Exception cause);

        /**
         * Reports that the command waits for a change. Whoever makes that change calls {@link #complete} in the same step.
         *
         * @param millis how long it waits; 0 for no limit
         * @param onTimeout completes the request when that time is over
         * @param onCancel makes sure that the command takes nothing any more
         */
        void block(long millis, Runnable onTimeout, Runnable onCancel);
    }

    /** @param commands as passed to {@code StrongService.submit}, on any node */
    void run(byte[] commands, Execution execution);

    /**
     * Runs commands that only read, on a follower that has applied every acknowledged write.
     *
     * @return the replies; null if only the leader can give them
     */
    default byte @Nullable [] readAsFollower(byte[] commands) {
        return null;
    }

    /** Completes the blocked requests whose keys have changed without a command, such as by expiry. */
    void serveBlocked();
}
