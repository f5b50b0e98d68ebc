package io.grapevine.strong;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which group a node follows if there are several. The states of two groups are never merged.
 *
 * <p>A group that an operator has given up always loses. One that is restarting or has no leader loses to a later generation. Of two groups that both answer, the
 * one with more voters stays.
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
        return view != null && peers.hasSeenServing(view.group()) || clock.nanos() > MEETING_NANOS
                || own.hasEntries() && peers.living().stream().allMatch(member -> peers.of(member.origin()) != null);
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
        Status.View other = others.stream().filter(Status.View::isLeader).max(rank).orElse(null);
        return other != null && (own == null || givesWay(own, other)) ? other.group() : null;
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
