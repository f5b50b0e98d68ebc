package io.grapevine.caspaxos;

import io.grapevine.base.Origin;

/**
 * The number of an attempt to have something accepted. No two attempts share one: a proposer never uses a round twice.
 *
 * @param round 1 or higher
 */
record Ballot(long round, Origin proposer) implements Comparable<Ballot> {

    /** Below all others. To prepare it asks what was accepted, without a promise. */
    public static final Ballot NONE = new Ballot(0, new Origin(0, 0));

    @Override
    public int compareTo(Ballot other) {
        return round != other.round ? Long.compare(round, other.round) : proposer.compareTo(other.proposer);
    }
}
