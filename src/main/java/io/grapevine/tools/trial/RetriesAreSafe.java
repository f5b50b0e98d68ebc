package io.grapevine.tools.trial;

/** A write past its {@code Grapevine-Deadline} changes nothing, and one with an {@code Idempotency-Key} happens once. */
final class RetriesAreSafe extends Judge {

    private final Troubles troubles;

    RetriesAreSafe(Troubles troubles) {
        super("a write is not made after its deadline, and a retry does not repeat it");
        this.troubles = troubles;
    }

    /**
     * Judges a write whose deadline had passed before it was sent. No trouble is an excuse.
     *
     * @param status of its response
     * @param isShown whether its node has shown its value afterwards
     */
    void onLateWrite(String key, TestedNode node, int status, boolean isShown) {
        checked();
        if (status < 300 || isShown) {
            fault(key + ": " + node + " has answered a write past its deadline with " + status
                    + (isShown ? ", and has applied it" : ""));
        }
    }

    /**
     * Judges a response to a write that was sent several times with one key.
     *
     * @param expected what its first attempt has got, or has to get
     * @param beganNanos when the first write to the key was sent
     */
    void onResponse(String key, TestedNode node, String expected, String got, long beganNanos, long endedNanos) {
        checked();
        if (!got.equals(expected)) {
            troubles.askLater(() -> {
                if (!troubles.canLose(key, beganNanos, endedNanos) && !troubles.wasFull(beganNanos, endedNanos)) {
                    fault(key + ": " + node + " has answered a write with an Idempotency-Key with " + got
                            + " instead of " + expected);
                }
            });
        }
    }
}
