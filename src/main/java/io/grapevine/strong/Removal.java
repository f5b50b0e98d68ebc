package io.grapevine.strong;

/**
 * How far {@code grapevine voters remove} has come.
 *
 * @param reason why it is pending or refused; empty if it is done
 */
public record Removal(State state, String reason) {

    public static final Removal DONE = new Removal(State.DONE, "");

    public enum State {
        /** None of the nodes votes, and that is committed. */
        DONE,
        /** The change is under way, or waits for a leader. */
        PENDING,
        /** Nothing was changed, and repeating the command will not help. */
        REFUSED
    }

    static Removal pending(String reason) {
        return new Removal(State.PENDING, reason);
    }

    static Removal refused(String reason) {
        return new Removal(State.REFUSED, reason);
    }
}
