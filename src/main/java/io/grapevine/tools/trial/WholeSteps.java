package io.grapevine.tools.trial;

/** Scripts and transactions are one step for the clients of a node. */
final class WholeSteps extends Judge {

    private final Troubles troubles;

    WholeSteps(Troubles troubles) {
        super("a script or transaction is one step for the clients of its node");
        this.troubles = troubles;
    }

    /** @param isWhole whether all that the client saw belongs to one moment */
    void onSeen(Call call, boolean isWhole, String saw) {
        checked();
        if (!isWhole) {
            unlessInTrouble(call, () -> report(call, saw));
        }
    }

    /** A client saw one of two keys that are written together. Once the cache has been full, the other one may have been evicted. */
    void onOneMissing(Call call, String saw) {
        checked();
        unlessInTrouble(call, () -> {
            if (!troubles.wasFullBefore(call.endedNanos())) {
                report(call, saw);
            }
        });
    }

    /** A node that has just started has what others told it, key by key. */
    private void unlessInTrouble(Call call, Runnable judge) {
        troubles.askLater(call.node(), call.node(), call.beganNanos(), call.endedNanos(), judge);
    }

    private void report(Call call, String saw) {
        fault(call.client() + " sent " + call.command() + " to " + call.node() + " and saw " + saw);
    }
}
