package io.grapevine.caspaxos;

import org.jspecify.annotations.Nullable;

/** The newest set of voters that a node has heard of. All sets that it hears of were decided. */
final class KnownVoters {

    private @Nullable VoterSet newest;
    private boolean complete;

    /**
     * Takes in what another node, or this one, knows.
     *
     * @param isComplete whether all registers were carried over to the set. The first set has nothing to carry over.
     */
    void learn(@Nullable VoterSet set, boolean isComplete) {
        if (set == null || newest != null && set.isBefore(newest)) {
            return;
        }
        complete = set.equals(newest) && complete || isComplete || set.number() == 0;
        newest = set;
    }

    @Nullable VoterSet newest() {
        return newest;
    }

    boolean isComplete() {
        return complete;
    }

    /** Whether this is the newest set. */
    boolean isNewest(VoterSet set) {
        return set.equals(newest);
    }
}
