package io.grapevine.replication.common;

/** The counters of replication. They only grow. */
public final class ReplicationCounters {

    public long deltasSent;
    public long deltasResent;
    public long changesDropped;
    public long changesGivenUp;
    public long changesNotSynced;
    public long ownChanges;
    public long exchangesStarted;
    public long exchangesDone;
    public long exchangesBrokenOff;
    public long dotsRepaired;
    public long bootstraps;
    long messagesDropped;

    public ReplicationCounters() {}

    /** Datagrams with changes that were sent. */
    public long deltasSent() {
        return deltasSent;
    }

    /** Datagrams that were not acknowledged in time, and whose changes were queued again. */
    public long deltasResent() {
        return deltasResent;
    }

    /** Changes that were dropped because a queue was full; exchanges bring them. */
    public long changesDropped() {
        return changesDropped;
    }

    /** Changes that were given up after many tries; exchanges bring them. */
    public long changesGivenUp() {
        return changesGivenUp;
    }

    /** Changes for which no answer waited, although it should have: the peer was late with others. */
    public long changesNotSynced() {
        return changesNotSynced;
    }

    /** Grows whenever this node makes a change that the peers need, or has a reply wait for one. */
    public long ownChanges() {
        return ownChanges;
    }

    public long exchangesStarted() {
        return exchangesStarted;
    }

    public long exchangesDone() {
        return exchangesDone;
    }

    public long exchangesBrokenOff() {
        return exchangesBrokenOff;
    }

    /** Entries and removals that came by exchanges. */
    public long dotsRepaired() {
        return dotsRepaired;
    }

    /** Completed bootstraps. */
    public long bootstraps() {
        return bootstraps;
    }

    /** Messages that were dropped because the output queue was full. */
    public long messagesDropped() {
        return messagesDropped;
    }
}
