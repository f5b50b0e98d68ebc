package io.grapevine.tools.trial;

/** No trial can begin. */
public final class NoTrialException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean isRefused;

    /** @param isRefused whether a node has answered that it does not do this; otherwise none has answered */
    NoTrialException(String message, boolean isRefused) {
        super(message);
        this.isRefused = isRefused;
    }

    public boolean isRefused() {
        return isRefused;
    }
}
