package io.grapevine.mutants;

import io.grapevine.caspaxos.RandomHistory;

/** Stories of atomic keys. */
final class AtomicStories {

    private AtomicStories() {}

    /** One random history. */
    static void history(long seed) {
        Violated.throwIfAny(RandomHistory.run(seed).violation());
    }
}
