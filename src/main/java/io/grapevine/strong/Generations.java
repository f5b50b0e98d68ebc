package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.protocol.MemberRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a new Raft group is founded, and by whom.
 *
 * <p>A new group is an unclean election, so it needs evidence that no other group can answer: a majority of the old voters has lost its log, and every node that
 * could be a voter is here to compare its state. Those are the named voters, or else all known members and seeds. Only a cluster that favors availability, or has two
 * nodes and no named voters, takes the silence of a voter for evidence. Without evidence, an operator has to force the new group.
 */
final class Generations {

    /** After the loss of a leader, so long passes before an election has failed, and all nodes have told each other their positions. */
    static final long COMPARISON_NANOS = 3_000_000_000L;

    /**
     * Whether this node is to found a group now.
     *
     * @param obstacle why no node can found one, in words for people; empty if one can, or an election is to be expected
     */
    record Decision(boolean founds, String obstacle) {

        static Decision waitFor(String obstacle) {
            return new Decision(false, obstacle);
        }
    }

    private final StrongSettings settings;
    private final Peers peers;
    /** The greatest status is that of the founder. Among equally advanced nodes, it is one that is likely to remain a voter, whatever this node's config names. */
    private final Comparator<Status> fitness;

    Generations(StrongSettings settings, Peers peers) {
        this.settings = settings;
        this.peers = peers;
        this.fitness = Comparator.comparing(Status::position).thenComparing(peers::isNamedVoter)
                .thenComparing(status -> status.self().isDurable()).thenComparing(status -> status.self().name(), Comparator.reverseOrder());
    }

    // ---- founding by evidence

    /** To be asked while the group of this node has no leader. */
    Decision decide(Now now, Status own) {
        if (!peers.outdated().isEmpty()) {
            return Decision.waitFor(outdatedNodes());
        }
        Status otherLeader = anyLeader();
        if (otherLeader != null) {
            return Decision.waitFor(own.view() == null || canElect(own.view()) ? ""
                    : otherLeader.self().name() + " leads a group that was founded without the voters that this node knows");
        }
        if (!peers.knowsAllReleases()) {
            return Decision.waitFor("");
        }
        List<Status.View> views = mostAdvancedViews();
        for (Status.View view : views) {
            if (!hasLostMajority(view)) {
                return Decision.waitFor(canElect(view) ? "" : absence(absentVoters(view)));
            }
        }
        Set<String> missing = missingNodes(now, views);
        if (!missing.isEmpty()) {
            return Decision.waitFor(absence(missing));
        }
        Status founder = Collections.max(peers.all(), fitness);
        return new Decision(founder.self().equals(own.self()) && own.hasEntries(), "");
    }

    /** Whether a group can never elect a leader again, or the cluster has chosen not to wait for that. */
    boolean hasLostMajority(Status.View view) {
        return view.voters().stream().filter(voter -> !isLost(voter, view)).count() <= view.voters().size() / 2;
    }

    private boolean isLost(Voter voter, Status.View view) {
        return peers.isReplaced(voter) || !voter.isDurable() && peers.hasLeft(voter) || isSilenceEnough(voter, view) && peers.isDead(voter);
    }

    private boolean isSilenceEnough(Voter voter, Status.View view) {
        // Gossip has just begun on a node that has restored its group from a disk, so it takes all others for dead.
        return isPair(view) || settings.favorsAvailability() && (peers.hasSeenServing(view.group()) || peers.silentNanos(voter.name()) > Seats.REPLACEMENT_DELAY_NANOS);
    }

    /** Whether this is a cluster of two nodes. After a power cut, the first nodes that are up cannot tell that from the number of members. */
    private boolean isPair(Status.View view) {
        return settings.isPair(Math.max(peers.clusterSize(), Math.max(view.voters().size(), view.members().size()))) && peers.hasSeenServing(view.group());
    }

    private boolean canElect(Status.View view) {
        return view.voters().stream().filter(voter -> peers.of(voter) != null).count() > view.voters().size() / 2;
    }

    private List<String> absentVoters(Status.View view) {
        return view.voters().stream().filter(voter -> peers.of(voter) == null && !isLost(voter, view)).map(Voter::name).toList();
    }

    /** The nodes that may have a more advanced state, or be voters of a group that still answers, and have not told their status. */
    private Set<String> missingNodes(Now now, List<Status.View> views) {
        Set<String> missing = new TreeSet<>(settings.favorsAvailability() ? List.of() : settings.voters());
        peers.living().stream().map(MemberRecord::name).forEach(missing::add);
        if (settings.voters().isEmpty() && !settings.favorsAvailability() && (views.isEmpty() || !views.stream().allMatch(this::isPair))) {
            // The voters may have changed since the views were current, and nodes that have restarted know no voters at all.
            missing.addAll(peers.deadMembers(!views.isEmpty() || !peers.hasLivingMajority()));
            missing.addAll(peers.unknownSeeds(now));
        }
        peers.all().stream().filter(status -> status.hasEntries() || !settings.mayVote(status.self().name())).forEach(status -> missing.remove(status.self().name()));
        views.forEach(view -> missing.addAll(absentVoters(view)));
        return missing;
    }

    private static String absence(Collection<String> names) {
        return "these voters are missing: " + String.join(", ", new TreeSet<>(names));
    }

    private String outdatedNodes() {
        return "these nodes still run an earlier release: " + String.join(", ", peers.outdated());
    }

    private @Nullable Status anyLeader() {
        return peers.all().stream().filter(status -> status.view() != null && status.view().isLeader()).findFirst().orElse(null);
    }

    /** For each group that some node is in, the view of the node whose log knows the latest voters. */
    private List<Status.View> mostAdvancedViews() {
        Map<Group, Status.View> views = new LinkedHashMap<>();
        Comparator<Status> progress = Comparator.<Status, Boolean>comparing(status -> status.view() != null && status.follows(status.view().group()))
                .thenComparing(Status::position);
        for (Status status : peers.all().stream().sorted(progress).toList()) {
            Status.View view = status.view();
            if (view != null) {
                views.put(view.group(), view);
            }
        }
        return List.copyOf(views.values());
    }

    // ---- founding by force

    /** What a forced generation would be founded from. */
    Recovery planRecovery(Now now, long leaderlessNanos) {
        Status leader = anyLeader();
        List<Status.View> views = mostAdvancedViews();
        if (leader != null) {
            return Recovery.refused(leader.self().name() + " leads the strong keys, so there is nothing to recover");
        } else if (!peers.outdated().isEmpty()) {
            return Recovery.refused(outdatedNodes());
        } else if (leaderlessNanos < COMPARISON_NANOS || peers.all().isEmpty()) {
            return Recovery.refused("this node has only just started or lost its leader, and an election may still succeed; try again in a few seconds");
        } else if (views.stream().anyMatch(view -> canElect(view) && hasCandidate(view))) {
            return Recovery.refused("a majority of the voters answers, so they can elect a leader without a loss");
        }
        Set<String> missing = missingNodes(now, views);
        peers.all().forEach(status -> missing.remove(status.self().name()));
        return new Recovery("", nextGeneration(), List.copyOf(missing), peers.all().stream().sorted(fitness.reversed())
                .map(status -> new Recovery.Copy(status.self().name(), status.position().generation(), status.position().term(), status.position().index())).toList());
    }

    private boolean hasCandidate(Status.View view) {
        return view.voters().stream().map(peers::of).anyMatch(status -> status != null && status.follows(view.group()));
    }

    // ---- the new group

    /**
     * The group that this node founds.
     *
     * @param own the group that it has followed, whose lineage goes on; null if there is none
     */
    Group next(Now now, Voter self, @Nullable Group own, boolean isForced) {
        long generation = nextGeneration();
        Group last = peers.all().stream().map(Status::view).filter(Objects::nonNull).map(Status.View::group)
                .filter(group -> own == null || group.lineage() == own.lineage()).max(Group.ORDER).orElse(new Group(generation, now.wallMillis(), self));
        return new Group(generation, now.wallMillis(), self, last.lineage(), isForced ? generation : last.recoveredGeneration());
    }

    private long nextGeneration() {
        return 1 + peers.all().stream().mapToLong(Generations::generation).max().orElse(0);
    }

    private static long generation(Status status) {
        Status.View view = status.view();
        return Math.max(status.position().generation(), view == null ? 0 : view.group().generation());
    }
}
