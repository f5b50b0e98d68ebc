package io.grapevine.strong;

import io.microraft.MembershipChangeMode;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the voters of the group as they should be, one change at a time. A node joins as a learner once it has the state, and is promoted when it has
 * acknowledged the log. Runs on the leader.
 */
final class Autopilot {

    /** How many voters the nodes choose if the config names none. */
    static final int CHOSEN_VOTERS = 3;

    private final StrongSettings settings;
    private final Group group;
    private final Voter self;
    private final RaftMember raft;
    private final Peers peers;

    Autopilot(StrongSettings settings, Group group, Voter self, RaftMember raft, Peers peers) {
        this.settings = settings;
        this.group = group;
        this.self = self;
        this.raft = raft;
        this.peers = peers;
    }

    /** Begins the next change, if one is due. Returns whether there is a learner, whose progress has to be watched. */
    boolean run() {
        if (!raft.isSettled()) {
            return true;
        }
        List<Voter> voters = raft.voters();
        List<Voter> members = raft.members();
        Voter learner = members.stream().filter(member -> !voters.contains(member)).findFirst().orElse(null);
        if (learner != null) {
            Status status = peers.of(learner);
            if (status == null || status.isLeaving()) {
                raft.change(learner, MembershipChangeMode.REMOVE_MEMBER);
            } else if (raft.matchIndex(learner) >= raft.membersIndex()) {
                raft.change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
            }
            return true;
        }
        // A leader that removed the only other voter would commit that, and all later records, by itself.
        Voter obsolete = voters.size() <= Math.min(2, settings.requiredVoters()) ? null
                : voters.stream().filter(voter -> !voter.equals(self) && isObsolete(voter, voters)).findFirst().orElse(null);
        Voter recruit = obsolete == null ? recruit(voters) : null;
        if (obsolete != null) {
            raft.change(obsolete, MembershipChangeMode.REMOVE_MEMBER);
        } else if (recruit != null) {
            raft.change(recruit, MembershipChangeMode.ADD_LEARNER);
        }
        return obsolete != null || recruit != null;
    }

    private boolean isObsolete(Voter voter, List<Voter> voters) {
        if (peers.isReplaced(voter)) {
            return true;
        }
        if (!settings.voters().isEmpty()) {
            return !settings.mayVote(voter.name()) && voters.stream().map(Voter::name).toList().containsAll(settings.voters());
        }
        Status status = peers.of(voter);
        // A dead voter stays until another node has taken its place: without it, the two others would count as a cluster of their own.
        return status != null && status.isLeaving() || peers.hasLeft(peers.runOf(voter)) || voters.size() > CHOSEN_VOTERS && peers.isDead(peers.runOf(voter));
    }

    /** A node that should vote and has the state; null if there is none. */
    private @Nullable Voter recruit(List<Voter> voters) {
        if (settings.voters().isEmpty() && voters.stream().filter(voter -> !peers.isDead(peers.runOf(voter))).count() >= CHOSEN_VOTERS) {
            return null;
        }
        List<String> names = voters.stream().map(Voter::name).toList();
        return peers.all().stream().filter(status -> status.follows(group) && !status.isLeaving()).map(Status::self)
                .filter(node -> settings.mayVote(node.name()) && !names.contains(node.name())).min(Comparator.comparing(Voter::name)).orElse(null);
    }

    /** The voter that can take over the lead soonest; null if there is none. */
    @Nullable Voter successor() {
        return raft.voters().stream().filter(voter -> {
            Status status = peers.of(voter);
            return !voter.equals(self) && status != null && status.follows(group) && !status.isLeaving() && status.diskProblem().isEmpty();
        }).max(Comparator.comparingLong(raft::matchIndex)).orElse(null);
    }
}
