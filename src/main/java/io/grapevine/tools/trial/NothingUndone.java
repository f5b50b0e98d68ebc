package io.grapevine.tools.trial;

/** What was answered is still there when all is quiet. */
final class NothingUndone extends Judge {

    /** So long others have to get a write, if they do not have trouble. */
    static final long SPREAD_NANOS = 1_000_000_000L;

    private final Troubles troubles;

    NothingUndone(Troubles troubles) {
        super("what was answered is not undone");
        this.troubles = troubles;
    }

    /**
     * Judges what a node shows at the end.
     *
     * @param got empty for nothing
     */
    void onSeen(Remaining left, TestedNode node, String got) {
        checked();
        TestedNode writer = left.key().writer();
        if (got.equals(left.expected()) || writer == null) {
            return;
        }
        long written = left.key().writtenNanos();
        // A node that is killed takes with it what no other one could hear of.
        if (!troubles.canLose(left.key().name(), written, written + SPREAD_NANOS) && !troubles.wasFull(written, System.nanoTime())) {
            fault(left.key().name() + ": at the end, " + node + " shows " + Reply.shown(got) + " instead of " + Reply.shown(left.expected()) + ", which " + writer
                    + " had acknowledged");
        }
    }
}
