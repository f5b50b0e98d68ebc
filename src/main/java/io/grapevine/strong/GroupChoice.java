package io.grapevine.strong;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which group a node follows if there are several. The states of two groups are never merged.
 *
 * <p>A group that an operator has given up always loses. Nodes that restart without a disk cannot tell that from a first start, so they may begin a second lineage;
 * of two lineages, the one with more writes stays, even if it has no leader. Otherwise a group that is restarting or has no leader loses to a later generation, and
 * of two groups that both answer, the one with more voters stays.
 */
final class GroupChoice {

    /** How long a node that has restored its group looks for a later generation, if it cannot meet all members. */
    private static final long MEETING_NANOS = 10_000_000_000L;

    private final StrongSettings settings;
    private final Peers peers;
    private final Generations generations;
    private final AwakeClock clock;
    private final Comparator<Status.View> rank;

    GroupChoice(StrongContext context, Generations generations) {
        this.settings = context.settings();
        this.peers = context.peers();
        this.generations = generations;
        this.clock = context.clock();
        this.rank = Comparator.comparing(this::isEstablished).thenComparingInt(view -> view.voters().size()).thenComparing(Status.View::group, Group.ORDER);
    }

    /**
     * Whether this node may begin to answer as the leader of its group. Voters that return with their disks can elect a leader sooner than they learn that the
     * cluster has gone on without them, so that leader waits until it has heard from the members.
     */
    boolean mayServe(Status own) {
        Status.View view = own.view();
        if (view == null || peers.hasSeenServing(view.group()) || clock.nanos() > MEETING_NANOS) {
            return view != null;
        }
        // If all nodes here have restarted, a missing voter may be the survivor from which an operator has recovered the cluster.
        boolean hasMetVoters = hasWitness(view.group()) || view.voters().stream().allMatch(voter -> peers.named(voter.name()) != null);
        return hasMetVoters && own.hasEntries() && peers.living().stream().allMatch(member -> peers.of(member.origin()) != null);
    }

    /**
     * The group that this node should follow instead of its own; null if there is none.
     *
     * @param own null if it has no group
     */
    @Nullable Group better(Status.@Nullable View own) {
        List<Status.View> others = peers.all().stream().map(Status::view).filter(Objects::nonNull)
                .filter(view -> own == null || !view.group().equals(own.group()) && !own.group().supersedes(view.group())).toList();
        Group successor = others.stream().map(Status.View::group).filter(group -> own != null && group.supersedes(own.group())).max(Group.ORDER).orElse(null);
        if (successor != null) {
            return successor;
        }
        Group heavier = others.stream().map(Status.View::group).filter(group -> own != null && outweighs(group, own.group()))
                .max(Comparator.comparingLong(this::writeCount).thenComparing(Group.ORDER)).orElse(null);
        if (heavier != null) {
            return heavier;
        }
        Status.View other = others.stream().filter(view -> view.isLeader() && (own == null || !outweighs(own.group(), view.group()))).max(rank).orElse(null);
        return other != null && (own == null || givesWay(own, other)) ? other.group() : null;
    }

    /**
     * Whether a group of another lineage has to give way because it has fewer writes. Counts only rise, and a node knows its own, so the node with the highest count
     * never gives way for this reason.
     *
     * <p>A lineage that is known only from disks may be that of a cluster which an operator has emptied since. It outweighs only a lineage without any write.
     */
    private boolean outweighs(Group one, Group other) {
        return one.lineage() != other.lineage() && !other.isForced() && writeCount(one) > writeCount(other)
                && (writeCount(other) == 0 || hasWitness(one));
    }

    private boolean hasWitness(Group group) {
        return lineageOf(group).anyMatch(Status::isWitness);
    }

    private long writeCount(Group group) {
        return lineageOf(group).mapToLong(Status::writeCount).max().orElse(0);
    }

    /** The statuses of the nodes that are in any generation of a group's lineage. */
    private Stream<Status> lineageOf(Group group) {
        return peers.all().stream().filter(status -> status.view() != null && status.view().group().lineage() == group.lineage());
    }

    /** No two groups give way to each other. */
    private boolean givesWay(Status.View own, Status.View other) {
        Status leader = peers.leaderOf(own.group());
        Status.View led = leader == null ? null : leader.view();
        boolean isServing = other.role() == Status.Role.SERVING;
        boolean isLater = other.group().generation() > own.group().generation();
        // An operator may have forced a generation on nodes that knew nothing of this one.
        boolean hasTakenOver = isServing && (isLater || other.group().isForced());
        if (led == null) {
            // Voters that may still return outweigh a group that a node has founded because it knew of no others.
            return isLater || hasTakenOver || !isEstablished(own) || isEstablished(other) && generations.hasLostMajority(own);
        }
        boolean outranks = rank.compare(other, led) > 0;
        return peers.hasSeenServing(own.group()) ? isServing && outranks : hasTakenOver || outranks;
    }

    /** Whether a group has enough voters to have answered clients. */
    private boolean isEstablished(Status.View view) {
        return view.voters().size() >= settings.requiredVoters(view.group());
    }
}
