package io.grapevine.redis.scripts;

/** A script has passed a limit, so its writes have to be undone. The message is the error for the client. */
final class ScriptAbortedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ScriptAbortedException(String line) {
        super(line, null, false, false);
    }
}
