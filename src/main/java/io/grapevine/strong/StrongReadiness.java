package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.strong.group.Peers;
import io.grapevine.strong.group.Seats;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Position;
import io.grapevine.strong.wire.Status;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the readiness of a node that has started until it has the strong keys, and votes if it is a voter. A rolling restart waits for readiness, so it never
 * takes away a majority. Merged keys do not wait for long if there is no leader. Once ready, a node never waits again.
 */
final class StrongReadiness {

    /** While a leader is taking the node in. The time for loading the state does not count. */
    private static final long LED_NANOS = 60_000_000_000L;
    /** While there is a group without a leader, or one is about to be founded. */
    private static final long LEADERLESS_NANOS = 20_000_000_000L;
    /** While no group is known, as at the first start of a cluster. */
    private static final long NO_GROUP_NANOS = 3_000_000_000L;

    private final EngineHost host;
    private final StrongSettings settings;
    private final StrongState state;
    private final Peers peers;
    private final Replica replica;
    private boolean isReady;
    private boolean isExempt;
    private long sinceNanos;
    /** The end of the log when this node first heard of a leader. A voter that has restored its log votes at once, but has to catch up first. */
    private @Nullable Position wanted;

    StrongReadiness(EngineHost host, StrongSettings settings, StrongState state, Peers peers, Replica replica) {
        this.host = host;
        this.settings = settings;
        this.state = state;
        this.peers = peers;
        this.replica = replica;
    }

    boolean isReady() {
        return isReady;
    }

    /** The log begins to run on a node whose config does not ask for it. The first atomic operation must not take a running cluster out of service. */
    void onWake(Node node, Now now) {
        boolean areOthersNamed = !node.hasAtomicKeys() && peers.living().stream().anyMatch(member -> member.can(MemberTraits.ATOMIC_KEYS));
        isExempt = node.readiness(now).ready() || areOthersNamed;
    }

    /** Whether the node waits for {@link #check}. One that does not vote need not wait for atomic keys. */
    boolean holdsNodeBack() {
        return !isExempt && settings.mayVote(host.name()) || mayHavePrefixes();
    }

    /** False if the log runs only for atomic keys and locks. */
    boolean mayHavePrefixes() {
        return !state.entries().reserved().isEmpty()
                || peers.living().stream().anyMatch(member -> member.can(MemberTraits.STRONG_KEYS));
    }

    /** Why the node is not ready; null if it is. */
    @Nullable String check(Status own) {
        if (isReady) {
            return null;
        }
        Status leader = peers.leaderOf(replica.group());
        Status.View view = leader == null ? null : leader.view();
        long nanos = host.clock().nanos();
        if (!own.hasEntries() || view != null && !replica.hasState()) {
            sinceNanos = nanos;
            return "it is fetching the strong keys";
        }
        if (leader != null && (wanted == null || wanted.generation() != leader.position().generation())) {
            wanted = leader.position();
        }
        String reason = view == null ? "strong keys have no leader yet"
                : replica.votes() && own.self().isDurable() && wanted != null && own.diskProblem().isEmpty() && !replica.hasStored(wanted)
                        ? "it is catching up with the log of strong keys"
                : !replica.votes() && shouldVote(own.self(), view) ? "it is joining the voters of strong keys"
                : view.problem().isEmpty() && !state.prefixes().activeTexts().containsAll(own.prefixes()) ? "its strong prefixes are not in force yet"
                : !state.atomic().isReadyIn(view.group()) ? "the log is taking over the atomic keys"
                : null;
        long limitNanos = view != null ? LED_NANOS
                : hasAllNamedVoters() || peers.all().stream().anyMatch(status -> status.view() != null) ? LEADERLESS_NANOS : NO_GROUP_NANOS;
        isReady = reason == null || nanos - sinceNanos > limitNanos;
        if (isReady && reason != null && limitNanos != NO_GROUP_NANOS && !isExempt) {
            host.report(NodeEvent.Level.WARN, "voter-late", "ready for merged keys, although " + reason
                    + ". Do not restart another voter until this is resolved");
        }
        return isReady ? null : reason;
    }

    /** They are then about to found a group. */
    private boolean hasAllNamedVoters() {
        List<String> named = settings.voters();
        return !named.isEmpty() && peers.living().stream().map(MemberRecord::name).toList().containsAll(named);
    }

    /** The leader may have another config, so its voters tell whether a seat is open: an even number lacks the one whose old identity it has removed. */
    private boolean shouldVote(Voter self, Status.View view) {
        int count = view.voters().size();
        return view.voters().stream().anyMatch(voter -> voter.name().equals(self.name()))
                || settings.mayVote(self.name()) && count < Seats.count(settings) && (count == 1 || count % 2 == 0);
    }
}
