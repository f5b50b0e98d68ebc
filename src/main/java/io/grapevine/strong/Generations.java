package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a new Raft group is founded, by whom, and which group a node follows if there are several.
 *
 * <p>A new group is an unclean election, so it needs evidence: a majority of the old voters has lost its log, and all the others are here to compare theirs. Only a
 * cluster that favors availability, or has two nodes and no named voters, takes the silence of a voter for evidence.
 */
final class Generations {

    /** A group that has had no leader for so long gives way to any that has one. */
    private static final long LEADERLESS_NANOS = 3_000_000_000L;

    /**
     * Whether this node is to found a group now.
     *
     * @param generation that of the new group; 0 if this node has to wait
     * @param obstacle why no node can found one, in words for people; empty if one can, or an election is to be expected
     */
    record Decision(long generation, String obstacle) {

        static Decision waitFor(String obstacle) {
            return new Decision(0, obstacle);
        }
    }

    private final StrongSettings settings;
    private final Peers peers;

    Generations(StrongSettings settings, Peers peers) {
        this.settings = settings;
        this.peers = peers;
    }

    // ---- founding

    /** To be asked while this node knows no leader. */
    Decision decide(Status own) {
        List<String> outdated = peers.outdated();
        if (!outdated.isEmpty()) {
            return Decision.waitFor("these nodes still run an earlier release: " + String.join(", ", outdated));
        }
        List<Status> all = peers.all();
        if (!peers.knowsAllReleases() || all.stream().map(Status::view).anyMatch(view -> view != null && view.isLeader())) {
            return Decision.waitFor("");
        }
        Set<String> awaited = new LinkedHashSet<>(settings.favorsAvailability() ? List.of() : settings.voters());
        peers.living().stream().map(MemberRecord::name).filter(settings::mayVote).forEach(awaited::add);
        for (Status.View view : mostAdvancedViews(all)) {
            List<Voter> remaining = view.voters().stream().filter(voter -> !isLost(voter)).toList();
            if (remaining.size() > view.voters().size() / 2) {
                List<String> absent = remaining.stream().filter(voter -> peers.of(voter) == null).map(Voter::name).toList();
                return Decision.waitFor(remaining.size() - absent.size() > view.voters().size() / 2 ? "" : absence(absent));
            }
            remaining.forEach(voter -> awaited.add(voter.name()));
        }
        List<Status> candidates = all.stream().filter(status -> status.hasEntries() && awaited.contains(status.self().name())).toList();
        candidates.forEach(status -> awaited.remove(status.self().name()));
        if (!awaited.isEmpty() || candidates.isEmpty()) {
            return Decision.waitFor(absence(awaited));
        }
        Status founder = Collections.max(candidates,
                Comparator.comparing(Status::position).thenComparing(status -> status.self().name(), Comparator.reverseOrder()));
        return founder.self().equals(own.self()) ? new Decision(1 + all.stream().mapToLong(Generations::generation).max().orElse(0), "") : Decision.waitFor("");
    }

    private static long generation(Status status) {
        Status.View view = status.view();
        return Math.max(status.position().generation(), view == null ? 0 : view.group().generation());
    }

    private static String absence(Collection<String> names) {
        return names.isEmpty() ? "" : "these voters are missing: " + String.join(", ", new TreeSet<>(names));
    }

    /** For each group that some node is in, the view of the node whose log knows the latest voters. */
    private static List<Status.View> mostAdvancedViews(List<Status> all) {
        Map<Group, Status.View> views = new LinkedHashMap<>();
        Comparator<Status> progress = Comparator.<Status, Boolean>comparing(status -> status.view() != null && status.follows(status.view().group()))
                .thenComparing(Status::position);
        for (Status status : all.stream().sorted(progress).toList()) {
            Status.View view = status.view();
            if (view != null) {
                views.put(view.group(), view);
            }
        }
        return List.copyOf(views.values());
    }

    private boolean isLost(Voter voter) {
        boolean isSilenceEnough = settings.goesOnAlone(peers.clusterSize());
        Origin run = peers.runOf(voter);
        return peers.isReplaced(voter) || settings.voters().isEmpty() && peers.hasLeft(run) || isSilenceEnough && peers.isDead(run);
    }

    // ---- choosing

    /**
     * The group that this node should follow instead of its own; null if there is none.
     *
     * @param own null if it has no group
     * @param leaderlessNanos how long it has not heard of a leader of its group
     */
    @Nullable Group better(Status.@Nullable View own, long leaderlessNanos) {
        Status leader = own == null ? null : peers.leaderOf(own.group());
        Status.View current = leader == null ? own : leader.view();
        Comparator<Status.View> rank = Comparator.comparing(this::isEstablished).thenComparingInt(view -> view.voters().size())
                .thenComparing(Status.View::group, Group.ORDER);
        Status.View other = peers.all().stream().map(Status::view)
                .filter(view -> view != null && view.isLeader() && (own == null || !view.group().equals(own.group()))).max(rank).orElse(null);
        if (other == null) {
            return null;
        }
        boolean isBetter = current == null || (leader != null ? rank.compare(other, current) > 0
                : other.group().generation() > current.group().generation() || !isEstablished(current)
                        || isEstablished(other) && leaderlessNanos > LEADERLESS_NANOS);
        return isBetter ? other.group() : null;
    }

    /** Whether a group has enough voters to have answered clients. */
    private boolean isEstablished(Status.View view) {
        return view.voters().size() >= settings.requiredVoters();
    }
}
