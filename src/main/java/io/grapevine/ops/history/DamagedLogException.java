package io.grapevine.ops.history;

/** The files of a log are not what was written. */
final class DamagedLogException extends Exception {

    private static final long serialVersionUID = 1;

    DamagedLogException(String message) {
        super(message);
    }
}
