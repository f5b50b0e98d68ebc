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
            sighting.unlessExcusedOrFull(troubles, () -> fault(sighting.toString()));
        }
    }
}
