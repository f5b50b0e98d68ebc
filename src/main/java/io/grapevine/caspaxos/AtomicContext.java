package io.grapevine.caspaxos;

import io.grapevine.base.Origin;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What the parts of {@link AtomicKeys} share: the live nodes, the known voters, and the messages to send. */
final class AtomicContext {

    /** The most messages that wait to be polled. One input causes far fewer; more are dropped, and sent again later. */
    static final int MAX_MESSAGES = 16_384;

    final AtomicSettings settings;
    final Voter self;
    final RandomGenerator random;
    final ClusterClock clock;
    final KnownVoters known = new KnownVoters();
    final OpenRequests requests;
    final RoundTrips roundTrips;
    /** The nodes that may vote and are alive, by name. */
    private final TreeMap<String, Voter> live = new TreeMap<>();
    private final ArrayDeque<Outgoing> outgoing = new ArrayDeque<>();
    private final ArrayDeque<AtomicMessage> toSelf = new ArrayDeque<>();
    private long highestRound;

    AtomicContext(AtomicSettings settings, Voter self, RandomGenerator random, ClusterClock clock) {
        this.settings = settings;
        this.self = self;
        this.random = random;
        this.clock = clock;
        requests = new OpenRequests(random.nextLong());
        roundTrips = new RoundTrips(settings.resendNanos());
        onPeer(self);
    }

    void onPeer(Voter peer) {
        if (settings.voters().contains(peer.name())) {
            live.put(peer.name(), peer);
        }
    }

    void onPeerGone(Origin origin) {
        live.values().removeIf(peer -> peer.origin().equals(origin));
    }

    /** The nodes that may vote and are alive, this one included, sorted by name. */
    List<Voter> live() {
        return new ArrayList<>(live.values());
    }

    /** How many voters of a set are alive. */
    int liveCount(VoterSet set) {
        return (int) set.voters().stream().filter(this::isLive).count();
    }

    /** Whether this run of a node that may vote is alive. */
    boolean isLive(Voter voter) {
        return voter.equals(live.get(voter.name()));
    }

    /** How many voters of a set are gone because their nodes were restarted. */
    int replacedCount(VoterSet set) {
        return (int) set.voters().stream().filter(voter -> live.containsKey(voter.name()) && !voter.equals(live.get(voter.name()))).count();
    }

    /** Whether a majority of the newest voters is alive. */
    boolean canDecide() {
        VoterSet set = known.newest();
        return set != null && liveCount(set) >= set.majority();
    }

    /** A ballot above all that this node has issued or heard of. */
    Ballot nextBallot() {
        return new Ballot(++highestRound, self.origin());
    }

    void onBallot(Ballot ballot) {
        highestRound = Math.max(highestRound, ballot.round());
    }

    void send(Voter to, AtomicMessage message) {
        if (to.equals(self)) {
            toSelf.add(message);
        } else if (outgoing.size() < MAX_MESSAGES) {
            outgoing.add(new Outgoing(to, message));
        }
    }

    /** Tells all nodes that may vote about the newest set of voters. */
    void announceVoters() {
        for (Voter peer : live.values()) {
            if (!peer.equals(self)) {
                send(peer, new NewestVoters(0, known.newest(), known.isComplete()));
            }
        }
    }

    @Nullable AtomicMessage pollToSelf() {
        return toSelf.poll();
    }

    @Nullable Outgoing pollOutgoing() {
        return outgoing.poll();
    }
}
