package io.grapevine.tools.trial;

/** A removal that was answered does not cancel a write that was sent afterwards, whatever the nodes' clocks show. */
final class LaterWritesStay extends Judge {

    private final Troubles troubles;

    LaterWritesStay(Troubles troubles) {
        super("a removal does not cancel a later write");
        this.troubles = troubles;
    }

    void onSighting(Sighting sighting) {
        checked();
        if (sighting.lacksElements()) {
            sighting.unlessExcusedOrFull(troubles, () -> fault(sighting.toString()));
        }
    }
}
