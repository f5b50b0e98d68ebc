package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.roster.RosterView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a starting node may be ready without having met a ready one ("Readiness" in docs/CONCEPTS.md).
 *
 * <p>A node that finds nobody may be the first of its cluster, or one that was restarted while the network is down. The second must not be ready: a rolling
 * restart would go on to the next node, until nobody holds the entries. So the nodes that have found each other have to be more than those that are missing,
 * or as many as the config expects. A silent seed on this machine is missing too, unless a {@linkplain SeedProbes probe} finds that nothing runs there.
 *
 * <p>A node that has saved a roster knows its cluster better than the seeds do, which may name nodes that are lost for
 * good. If that roster gives it a majority, it needs no seeds.
 */
final class StartQuorum {

    private static final String WAITS = "starting: waiting to sync with the other nodes";
    private static final int MAX_NAMED = 5;
    private static final long ANSWERING_NANOS = 3_000_000_000L;
    /** The peers of an earlier run ping its address at least once a second. */
    private static final long LISTEN_NANOS = 1_500_000_000L;

    private final Membership membership;
    private final RosterView roster;
    private final boolean hasFixedPort;
    private final SeedProbes probes;
    private final long joinTimeoutNanos;
    /** 0: more than are missing. */
    private final int expected;
    /** Whether there should be other nodes, even if the seeds list none: DNS may not know them yet. */
    private final boolean expectsPeers;
    private long startedNanos;
    private boolean over;
    private boolean missed;
    /** Since when enough nodes are here. When a cut ends, others may answer a moment later than the first. */
    private long enoughNanos;
    private List<Address> missing = List.of();
    private int unresolvedCount;
    private int hereCount;
    private String text = "";
    private boolean told;
    /** Whether only {@link #expectsPeers} holds the node back. */
    private boolean awaitsPeers;
    private boolean hasLoggedAwaitedPeers;
    private boolean isRecovered;
    private long listensUntilNanos = Deadlines.NEVER;
    private boolean awaitsFormerPeers;

    StartQuorum(NodeSettings settings, Membership membership, RosterView roster, SeedProbes probes, Now now) {
        this.membership = membership;
        this.roster = roster;
        this.hasFixedPort = settings.roster().hasFixedPort();
        this.probes = probes;
        this.joinTimeoutNanos = settings.joinTimeoutNanos();
        this.expected = settings.bootstrapExpect();
        this.expectsPeers = settings.roster().expectsPeers();
        this.startedNanos = now.nanos();
        this.enoughNanos = now.nanos();
    }

    /** The node begins to look for others. */
    void onStart(Now now) {
        startedNanos = now.nanos();
        told = false;
        listensUntilNanos = Deadlines.NEVER;
    }

    /** An operator has given up the missing nodes. */
    void onRecovered() {
        isRecovered = true;
    }

    /** Whether the node has been ready since its start. */
    boolean wasReady() {
        return over;
    }

    /** The node is ready. From now on it holds what its cluster held, and may go on alone. */
    void onReady() {
        over = true;
        missed = false;
        missing = List.of();
    }

    /**
     * Why the node must not be ready before it has compared itself with a ready one; null if it may.
     *
     * @param unresolved how many seeds have no known address
     */
    @Nullable String judge(Now now, int unresolved) {
        awaitsPeers = false;
        awaitsFormerPeers = false;
        if (over || !membership.connected()) {
            return null;
        }
        listensUntilNanos = Deadlines.earlier(listensUntilNanos, now.nanos() + LISTEN_NANOS);
        List<Address> stalled = probes.probe(now, membership.silentLocalSeeds(now));
        List<MemberRecord> peers = membership.peers();
        if (peers.stream().anyMatch(MemberRecord::ready)) {
            missed = false;
            return WAITS;
        }
        if (isRecovered) {
            missed = false;
            return null;
        }
        List<Address> silent = new ArrayList<>(membership.missingSeeds(now));
        silent.addAll(stalled);
        int missingCount = silent.size() + unresolved;
        int here = peers.size() + 1;
        boolean hasMajority = roster.isRestored() && roster.reachesMajority();
        if (hasMajority || membership.seedsAreKnown() && here >= (expected > 0 ? expected : missingCount + 1)) {
            if (missed) {
                missed = false;
                enoughNanos = now.nanos();
            }
            boolean isAnyMissing = missingCount > 0 || expectsPeers && peers.isEmpty();
            // A seed that is no member gets only the time to answer.
            boolean hasAllMembers = hasMajority && roster.members().size() <= here;
            long waitNanos = hasAllMembers ? Math.min(ANSWERING_NANOS, joinTimeoutNanos) : joinTimeoutNanos;
            if (isAnyMissing && now.nanos() - enoughNanos < waitNanos) {
                awaitsPeers = missingCount == 0 && !hasAllMembers;
                return awaitsPeers ? "starting: " + awaitedPeersText() : WAITS;
            }
            awaitsFormerPeers = mayBeFound(now);
            return awaitsFormerPeers ? "starting: listening for the members of an existing cluster" : null;
        }
        missed = true;
        if (text.isEmpty() || here != hereCount || unresolved != unresolvedCount || !silent.equals(missing)) {
            hereCount = here;
            unresolvedCount = unresolved;
            missing = silent;
            text = text();
        }
        return "starting: " + text;
    }

    /** If all seeds have restarted, they cannot look for the members that run on, so those have to find them. */
    private boolean mayBeFound(Now now) {
        return hasFixedPort && !roster.current().isFounded() && !Deadlines.isDue(now.nanos(), listensUntilNanos);
    }

    /** Whether the node founds a cluster in a moment, unless an existing one finds it. */
    boolean isAboutToFound() {
        return awaitsFormerPeers;
    }

    private String awaitedPeersText() {
        return "no other node found, but the config declares several, so this node waits for up to "
                + Math.max(1, joinTimeoutNanos / 1_000_000_000L) + " s. To run one node, set strong.initialNodes to 1"
                + " (INITIAL_NODES in the Kubernetes manifests), and name no other node in strong.voters";
    }

    private String text() {
        String silent = missing.stream().limit(MAX_NAMED).map(Address::toString).collect(Collectors.joining(", "));
        int more = missing.size() - MAX_NAMED;
        return "no ready node found"
                + (silent.isEmpty() ? "" : "; no answer from " + silent + (more > 0 ? " and " + more + " more" : ""))
                + (membership.seedsAreKnown() ? "" : "; no answer about the addresses of its seeds")
                + (unresolvedCount == 0 ? "" : "; seeds without an address: " + unresolvedCount)
                + (expected == 0 ? "" : "; nodes here: " + hereCount + " of " + expected)
                + ". The others may hold entries, so this node waits for them. If there are none, set gossip.bootstrapExpect to " + hereCount;
    }

    /** Whether nobody else is there, so that there is nobody to fetch entries from. Until others would have answered, there may be some. */
    boolean isAlone(Now now) {
        return missed && now.nanos() - startedNanos >= ANSWERING_NANOS && membership.peers().isEmpty();
    }

    /** Reports once that the node waits for declared peers, and once that it {@link #isOverdue}; otherwise null. */
    @Nullable NodeEvent pollEvent(Now now) {
        if (awaitsPeers && !hasLoggedAwaitedPeers && now.nanos() - startedNanos >= ANSWERING_NANOS) {
            hasLoggedAwaitedPeers = true;
            return new NodeEvent(NodeEvent.Level.INFO, "awaits-peers", "not ready: " + awaitedPeersText());
        }
        if (told || !isOverdue(now)) {
            return null;
        }
        told = true;
        return new NodeEvent(NodeEvent.Level.WARN, "awaits-seeds", "not ready: " + text);
    }

    /** Whether others were missing for as long as the node waits for them. Whoever waits for it to be ready may wait in vain. */
    boolean isOverdue(Now now) {
        return missed && now.nanos() - startedNanos >= joinTimeoutNanos;
    }
}
