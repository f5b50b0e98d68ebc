package io.grapevine.replication;

import io.grapevine.base.Address;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.replication.receive.PullClient;
import io.grapevine.replication.receive.PullListener;
import io.grapevine.replication.send.PeerRecord;
import io.grapevine.replication.send.PeerState;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks members what they know of one dot, for {@code GET /v1/explain}. It sends the same requests as {@code EntryFetcher}, and
 * changes nothing with the answers.
 *
 * <p>Callers hold the node's lock.
 */
public final class DotQuery {

    /** The most members that are asked, chosen at random: each may answer with a datagram. */
    public static final int MAX_ASKED = 128;

    /** What a member knows of the dot. */
    public enum Answer {
        LIVE,
        DEAD,
        /** The member does not know the dot. That never means dead. */
        UNKNOWN,
        /** No answer has come yet. */
        UNANSWERED
    }

    /** The answer of one member. */
    public record MemberAnswer(Origin origin, String name, Answer answer) {}

    private final Dot dot;
    private final PullClient pulls;
    private final int notAskedCount;
    private final List<PeerQuery> all = new ArrayList<>();

    DotQuery(Dot dot, List<PeerState> peerTable, int peerCount, PullClient pulls) {
        this.dot = dot;
        this.pulls = pulls;
        notAskedCount = peerCount - peerTable.size();
        for (PeerState peerState : peerTable) {
            all.add(new PeerQuery(peerState.peer()));
        }
        askAgain();
    }

    /** Asks the members again that have not answered yet. */
    public void askAgain() {
        for (PeerQuery asked : all) {
            if (asked.answer == Answer.UNANSWERED) {
                asked.ask();
            }
        }
    }

    /** Whether all members that were asked have answered. */
    public boolean isDone() {
        return all.stream().noneMatch(asked -> asked.answer == Answer.UNANSWERED);
    }

    public List<MemberAnswer> answers() {
        return all.stream().map(asked -> new MemberAnswer(asked.peer.origin(), asked.peer.name(), asked.answer)).toList();
    }

    /** How many peers were not asked. */
    public int notAskedCount() {
        return notAskedCount;
    }

    void forget() {
        all.forEach(PeerQuery::forget);
    }

    private final class PeerQuery implements PullListener {
        final PeerRecord peer;
        Answer answer = Answer.UNANSWERED;
        private final List<Integer> requests = new ArrayList<>();

        PeerQuery(PeerRecord peer) {
            this.peer = peer;
        }

        void ask() {
            requests.add(pulls.ask(peer.address(), List.of(new Dots(dot.origin(), LongRangeSet.of(dot.number()))), this));
        }

        void forget() {
            requests.forEach(pulls::forget);
        }

        @Override
        public void onAnswer(Now now, Address from, PullAnswer said) {
            if (said.live().stream().anyMatch(version -> version.dot().equals(dot)) || names(said.large())) {
                answer = Answer.LIVE;
            } else if (names(said.dead())) {
                answer = Answer.DEAD;
            } else if (names(said.unknown())) {
                answer = Answer.UNKNOWN;
            }
        }

        private boolean names(List<Dots> dots) {
            return dots.stream().anyMatch(of -> of.origin().equals(dot.origin()) && of.numbers().contains(dot.number()));
        }

        @Override
        public void onStreamEnd(Now now, boolean whole) {
            throw new IllegalStateException("a dot query uses no streams");
        }
    }
}
