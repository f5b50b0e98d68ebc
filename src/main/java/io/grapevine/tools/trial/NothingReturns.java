package io.grapevine.tools.trial;

/** No element of a value that has expired or was removed shows up again, alone or in a later value of its key. */
final class NothingReturns extends Judge {

    private final Troubles troubles;

    NothingReturns(Troubles troubles) {
        super("what has expired or was removed does not come back");
        this.troubles = troubles;
    }

    void onSighting(Sighting sighting) {
        checked();
        if (sighting.hasOtherElements()) {
            sighting.unlessExcused(troubles, () -> {
                // A full node may drop a value before its removal, and get it again from a node that has missed that.
                if (!troubles.wasFull(sighting.sinceNanos(), sighting.call().endedNanos())) {
                    fault(sighting.toString());
                }
            });
        }
    }
}
