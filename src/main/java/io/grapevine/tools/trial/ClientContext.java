package io.grapevine.tools.trial;

import java.util.List;

/**
 * What the workloads of a client know.
 *
 * @param number of the client, from 0 on
 * @param keys what the trial may use in this cluster
 * @param shared keys that all clients change
 */
record ClientContext(int number, KeySpaces keys, List<SharedKeys> shared, Judges judges, LostKeys lost, Libraries libraries) {

    ClientContext {
        shared = List.copyOf(shared);
    }

    /** Part of all that it writes, so that its answers are recognized. */
    String name() {
        return "c" + number;
    }
}
