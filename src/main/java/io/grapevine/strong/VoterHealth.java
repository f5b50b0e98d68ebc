package io.grapevine.strong;

/**
 * How one voter is doing, as some node sees it.
 *
 * @param lagRecords how many entries of the leader's log it lacks; 0 unless it has the state, and a leader is known
 * @param lagNanos for how long it has lacked the oldest of them
 * @param diskProblem empty unless the state is {@link State#DISK_FAILING}
 */
public record VoterHealth(String name, State state, long lagRecords, long lagNanos, String diskProblem) {

    /** Only a voter that is in step counts towards the failures that the group tolerates. */
    public enum State {
        IN_STEP("in-step", "is in sync"),
        /** It has lacked an entry of the log for more than a second. */
        LAGGING("lagging", "is lagging"),
        /** It is fetching the strong keys, or writing them to its disk. */
        LOADING("loading", "is loading"),
        /** It is running, but the leader has not made it a voter yet. */
        JOINING("joining", "does not vote yet"),
        /** Its disk does not take the log, so it acknowledges nothing. */
        DISK_FAILING("disk-failing", "cannot write to its disk"),
        /** It has been silent for more than a second. */
        MISSING("missing", "is missing");

        private final String label;
        private final String phrase;

        State(String label, String phrase) {
            this.label = label;
            this.phrase = phrase;
        }

        /** Its name in JSON. */
        public String label() {
            return label;
        }
    }

    static VoterHealth of(String name, State state) {
        return new VoterHealth(name, state, 0, 0, "");
    }

    public boolean isHealthy() {
        return state == State.IN_STEP;
    }

    /** Such as "node-3 is missing". */
    String describe() {
        return name + " " + state.phrase;
    }
}
