package io.grapevine.tools.cli;

/** Ends a command with a message for the user and an exit status. */
final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;

    CommandFailure(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The output goes to a program such as {@code head}, which has read enough. */
    static CommandFailure outputClosed() {
        return new CommandFailure(ExitStatus.DONE, "");
    }

    int status() {
        return status;
    }

    /** The message; empty if nothing is to be said. */
    String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
