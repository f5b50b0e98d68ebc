package io.grapevine.caspaxos;

import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.AtomicMessage.Accepted;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.Prepare;
import io.grapevine.caspaxos.AtomicMessage.Promise;
import io.grapevine.caspaxos.AtomicMessage.ReadSealed;
import io.grapevine.caspaxos.AtomicMessage.Refused;
import io.grapevine.caspaxos.AtomicMessage.Request;
import io.grapevine.caspaxos.AtomicMessage.VoteRequest;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a voter: what it promised and accepted (the acceptor of CASPaxos, arXiv 1802.07000).
 *
 * <p>It votes only in the newest set of voters that it has heard of. Once a majority of a set has heard of
 * the next one, the set is sealed: nothing more can be decided there.
 */
final class Acceptor {

    /** What was promised and accepted for one register in one set of voters. */
    private static final class Slot {
        Ballot promised = Ballot.NONE;
        Ballot accepted = Ballot.NONE;
        @Nullable Decision decision;

        Answer prepare(long request, Ballot ballot) {
            if (ballot.compareTo(promised) < 0 && !ballot.equals(Ballot.NONE)) {
                return new Refused(request, promised);
            }
            promised = ballot.equals(Ballot.NONE) ? promised : ballot;
            return new Promise(request, accepted, decision);
        }

        Answer accept(long request, Ballot ballot, Decision wanted) {
            if (ballot.compareTo(promised) < 0) {
                return new Refused(request, promised);
            }
            promised = ballot;
            accepted = ballot;
            decision = wanted;
            return new Accepted(request);
        }
    }

    private final Voter self;
    private final KnownVoters known;
    /** The votes in the newest set, and in the one before it until all registers were carried over. */
    private final TreeMap<VoterSet, TreeMap<Integer, Slot>> votes = new TreeMap<>();
    private boolean hasSealed;

    Acceptor(Voter self, KnownVoters known) {
        this.self = self;
        this.known = known;
    }

    Answer onRequest(Request request) {
        return request instanceof VoteRequest vote ? onVote(vote) : newestVoters(request);
    }

    /** Whether it was asked to accept a sealed register. */
    boolean hasSealed() {
        return hasSealed;
    }

    private Answer onVote(VoteRequest request) {
        VoterSet set = request.set();
        known.learn(set, false);
        forgetOldVotes();
        if (!known.isNewest(set)) {
            return newestVoters(request);
        }
        if (request instanceof ReadSealed) {
            return set.previousVoters().contains(self) && !known.isComplete() ? readSealed(request) : newestVoters(request);
        }
        if (!set.has(self)) {
            return newestVoters(request);
        }
        hasSealed |= request instanceof Accept wanted && wanted.decision() instanceof Register register && register.isSealed();
        Slot slot = votes.computeIfAbsent(set, any -> new TreeMap<>()).computeIfAbsent(request.register(), any -> new Slot());
        return request instanceof Accept accept ? slot.accept(accept.request(), accept.ballot(), accept.decision())
                : slot.prepare(request.request(), ((Prepare) request).ballot());
    }

    private Answer readSealed(VoteRequest request) {
        VoterSet previous = votes.lowerKey(request.set());
        TreeMap<Integer, Slot> slots = previous == null ? null : votes.get(previous);
        Slot slot = slots == null ? null : slots.get(request.register());
        return slot == null ? new Promise(request.request(), Ballot.NONE, null)
                : new Promise(request.request(), slot.accepted, slot.decision);
    }

    /** A set is followed by another only when all registers were carried over to it. So the votes before the previous set are not needed. */
    private void forgetOldVotes() {
        VoterSet newest = known.newest();
        while (newest != null && !votes.isEmpty() && votes.firstKey().isBefore(newest)) {
            VoterSet oldest = votes.firstKey();
            if (!known.isComplete() && oldest.era() == newest.era() && oldest.number() == newest.number() - 1) {
                return;
            }
            votes.remove(oldest);
        }
    }

    private NewestVoters newestVoters(Request request) {
        return new NewestVoters(request.request(), known.newest(), known.isComplete());
    }
}
