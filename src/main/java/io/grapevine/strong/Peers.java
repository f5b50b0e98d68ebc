package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.node.ClusterMembers;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The last {@link Status} of each node that is in touch with this one, beside what gossip knows of the members. */
final class Peers {

    private record Heard(Status status, long nanos) {}

    private final ClusterMembers members;
    private final AwakeClock clock;
    private final Map<Origin, Heard> heard = new LinkedHashMap<>();
    /** By name, the last status of each node that has restored its identity from a disk. It outlasts a silence, because Raft goes on sending. */
    private final Map<String, Status> restored = new HashMap<>();

    Peers(ClusterMembers members, AwakeClock clock) {
        this.members = members;
        this.clock = clock;
    }

    /** Takes the status of a node, this one included. Returns whether it tells more than that the log has grown. */
    boolean put(Status status) {
        if (!status.origin().equals(status.self().firstRun())) {
            restored.put(status.self().name(), status);
        }
        Heard last = heard.put(status.origin(), new Heard(status, clock.nanos()));
        return last == null || !last.status.self().equals(status.self()) || !Objects.equals(last.status.view(), status.view())
                || last.status.hasEntries() != status.hasEntries() || last.status.isLeaving() != status.isLeaving()
                || !last.status.diskProblem().equals(status.diskProblem());
    }

    /** Drops the status of a node, until it sends the next one. */
    void forget(Origin origin) {
        heard.remove(origin);
    }

    void forgetSilent() {
        heard.values().removeIf(one -> clock.nanos() - one.nanos > Mailbox.SILENCE_NANOS);
    }

    @Nullable Status of(Origin origin) {
        Heard one = heard.get(origin);
        return one == null ? null : one.status;
    }

    /** The status of the node that has this identity; null if it is silent, or has given the identity up. */
    @Nullable Status of(Voter voter) {
        Status status = of(runOf(voter));
        return status != null && status.self().equals(voter) ? status : null;
    }

    /** The run that was last known to have an identity. */
    Origin runOf(Voter voter) {
        Status status = restored.get(voter.name());
        return status != null && status.self().firstRun().equals(voter.firstRun()) ? status.origin() : voter.firstRun();
    }

    List<Status> all() {
        return heard.values().stream().map(Heard::status).toList();
    }

    /** The node that claims to lead a group in the highest term; null if none does. */
    @Nullable Status leaderOf(@Nullable Group group) {
        Status leader = null;
        int term = 0;
        for (Heard one : heard.values()) {
            Status.View view = one.status.view();
            if (view != null && view.group().equals(group) && view.isLeader() && view.term() > term) {
                leader = one.status;
                term = view.term();
            }
        }
        return leader;
    }

    /** Whether an identity is known to be gone for good: its node has restarted without its Raft log, or has given it up. */
    boolean isReplaced(Voter voter) {
        Status own = of(runOf(voter));
        if (own != null) {
            return own.self().serial() > voter.serial();
        }
        // Gossip lets only one run at a time have a name.
        return heard.values().stream().map(Heard::status).anyMatch(other -> other.self().name().equals(voter.name()) && isLiving(other.origin()))
                && !isLiving(runOf(voter));
    }

    /** Whether a node has announced that it leaves the cluster, and is silent. */
    boolean hasLeft(Origin origin) {
        MemberRecord member = members.get(origin);
        return of(origin) == null && member != null && member.state() == MemberState.LEFT;
    }

    /** Whether gossip has given up on a node, and it is silent here too. It may still run behind a partition. */
    boolean isDead(Origin origin) {
        return of(origin) == null && !isLiving(origin);
    }

    private boolean isLiving(Origin origin) {
        return members.isPeer(origin) || origin.equals(members.self().origin());
    }

    /** The members that gossip takes for alive, this node included, by their names. */
    List<MemberRecord> living() {
        return members.living();
    }

    /** How many members the cluster has, dead ones included. */
    int clusterSize() {
        return members.count();
    }

    /** The names of the living members that are known to run a release without the Raft log. */
    List<String> outdated() {
        return living().stream().filter(member -> member.traits() != null && (!member.can(MemberTraits.STRONG_LOG) || member.can(MemberTraits.ONE_WRITER)))
                .map(MemberRecord::name).toList();
    }

    /** Whether the release of each living member is known. The first record of a member may come without its traits. */
    boolean knowsAllReleases() {
        return living().stream().allMatch(member -> member.traits() != null);
    }

    /** The longest round trip to one of these nodes, as gossip has measured it. */
    long longestRoundTripNanos(List<Voter> voters) {
        Map<Origin, Long> all = members.roundTripNanos();
        return voters.stream().mapToLong(voter -> all.getOrDefault(runOf(voter), 0L)).max().orElse(0);
    }
}
