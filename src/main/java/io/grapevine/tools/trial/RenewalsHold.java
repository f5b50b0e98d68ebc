package io.grapevine.tools.trial;

/** A node keeps an entry that its clients renew in time, even if the entry expires on a node that misses the renewals. */
final class RenewalsHold extends Judge {

    static final long TTL_MILLIS = 3_000;
    /** A little less than the TTL, because a node's clock may be fast. */
    private static final long SURELY_LIVE_NANOS = (TTL_MILLIS - 100) * 1_000_000;

    private final Troubles troubles;

    RenewalsHold(Troubles troubles) {
        super("an entry that is renewed in time does not expire");
        this.troubles = troubles;
    }

    /**
     * Judges the answer to a renewal. Trouble of other nodes, or of the network, is no excuse.
     *
     * @param previous the last write or renewal of the key that the same node has confirmed
     */
    void onRenewal(String key, Call previous, Call call, boolean wasFound) {
        long passedNanos = call.endedNanos() - previous.beganNanos();
        if (passedNanos >= SURELY_LIVE_NANOS) {
            return;
        }
        checked();
        if (!wasFound) {
            troubles.askLater(call.node(), call.node(), previous.beganNanos(), call.endedNanos(), () -> {
                // An eviction behind a partition arrives when that heals, which can be much later.
                if (!troubles.wasFullBefore(System.nanoTime())) {
                    fault(key + ": " + call.node() + " no longer had it " + passedNanos / 1_000_000 + " ms after " + call.client()
                            + " had given it a TTL of " + TTL_MILLIS + " ms there");
                }
            });
        }
    }

    /** Judges what a node shows of a value of any type, before its last TTL can have run out. */
    void onSighting(Sighting sighting) {
        if (sighting.expected().isEmpty()) {
            return;
        }
        checked();
        if (sighting.lacksElements()) {
            sighting.unlessExcused(troubles, () -> {
                if (!troubles.wasFullBefore(System.nanoTime())) {
                    fault(sighting.toString());
                }
            });
        }
    }
}
