package io.grapevine.tools.cli;

/** What a command tells the script that runs it. */
final class ExitStatus {

    static final int DONE = 0;
    /** Something on this machine: a file cannot be read or written. */
    static final int FAILED = 1;
    /** The command line or a setting is wrong. */
    static final int USAGE = 2;
    static final int NOT_FOUND = 3;
    /** The node answered that it does not do this. */
    static final int REFUSED = 4;
    /** No node answered, or it could not do its work at the moment. */
    static final int NO_ANSWER = 5;

    /** {@code verify} has found an entry that was changed. */
    static final int CHANGED = 6;

    /** {@code trial} has seen that a promise was broken. */
    static final int BROKEN = 7;
    /** {@code doctor} has found a problem. */
    static final int UNHEALTHY = 8;

    private ExitStatus() {}
}
