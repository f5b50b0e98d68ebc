package io.grapevine.mutants;

import io.grapevine.atomic.NodeHistory;
import io.grapevine.atomic.RandomHistory;

/** Stories of atomic keys. */
final class AtomicStories {

    private AtomicStories() {}

    /** One random history. */
    static void history(long seed) {
        Violated.throwIfAny(RandomHistory.run(seed).violation());
    }

    /** One random history of whole nodes. */
    static void nodes(long seed) {
        Violated.throwIfAny(NodeHistory.run(seed).violation());
    }
}
