package io.grapevine.strong;

import java.util.List;

/**
 * The conflicting histories of strong keys, as one node sees them. It is the report of {@code grapevine voters choose}.
 *
 * @param refusal why the named node cannot be chosen; empty if it can
 * @param histories empty if there is no conflict
 * @param needsQuorum whether the kept history serves only with a quorum of its voters, and not in a new generation
 */
public record Choice(String refusal, List<History> histories, boolean needsQuorum) {

    public Choice(String refusal, List<History> histories) {
        this(refusal, histories, true);
    }

    /**
     * One of the histories.
     *
     * @param nodes the reachable nodes that have it
     * @param foundedMillis when its present generation was founded, by the founder's wall clock
     * @param writeCount about how many changes of keys it has had
     * @param hasQuorum whether a majority of its voters is reachable
     * @param isKept whether it is that of the named node
     */
    public record History(List<String> nodes, long generation, long foundedMillis, long writeCount, boolean hasQuorum, boolean isKept) {}

    public boolean isRefused() {
        return !refusal.isEmpty();
    }
}
