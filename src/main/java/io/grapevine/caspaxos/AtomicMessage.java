package io.grapevine.caspaxos;

import org.jspecify.annotations.Nullable;

/**
 * A message between the nodes that keep atomic keys. Messages may be lost, repeated, and arrive late and in any order.
 *
 * <p>A message to a voter goes to the address of its run. If another run is there by then, it answers for itself.
 */
sealed interface AtomicMessage {

    /** Names the request, also in its answer. A node begins at a random number, so that answers to its former run match nothing. */
    long request();

    /** A message that is answered. */
    sealed interface Request extends AtomicMessage {}

    /** A request to the voters of a set, of which it tells the receiver. */
    sealed interface VoteRequest extends Request {
        VoterSet set();

        /** The register, or {@link #NEXT_SET}. */
        int register();
    }

    /** Takes the place of a register's number: the vote on the next set of voters. */
    int NEXT_SET = Register.COUNT;

    /** Asks for the newest set of voters. Answered with {@link NewestVoters}. */
    record VotersQuery(long request) implements Request {}

    /** Asks for a promise to accept nothing below a ballot, and what was accepted. {@link Ballot#NONE} asks for no promise. */
    record Prepare(long request, VoterSet set, int register, Ballot ballot) implements VoteRequest {}

    /** Asks a voter to accept a decision. */
    record Accept(long request, VoterSet set, int register, Ballot ballot, Decision decision) implements VoteRequest {}

    /** Asks a voter of the previous set what it accepted there. From then on it accepts nothing in that set. */
    record ReadSealed(long request, VoterSet set, int register) implements VoteRequest {}

    /** As {@link Prepare}, for the first set of voters. Only the previous release sends it, and this one refuses it. */
    record PrepareFirst(long request, Ballot ballot) implements Request {}

    /** As {@link Accept}, for the first set of voters. */
    record AcceptFirst(long request, Ballot ballot, VoterSet set) implements Request {}

    /** An answer to a request. */
    sealed interface Answer extends AtomicMessage {}

    /**
     * Tells what a voter accepted, and promises what was asked.
     *
     * @param accepted the ballot of the decision; {@link Ballot#NONE} if there is none
     */
    record Promise(long request, Ballot accepted, @Nullable Decision decision) implements Answer {}

    record Accepted(long request) implements Answer {}

    /** The voter has made a promise to a higher ballot. */
    record Refused(long request, Ballot promised) implements Answer {}

    /**
     * The newest set of voters that the sender knows: the answer of a node that does not vote in the set that was named. It is also sent
     * without a request.
     *
     * @param complete whether all registers were carried over to it
     */
    record NewestVoters(long request, @Nullable VoterSet set, boolean complete) implements Answer {}
}
