package io.grapevine.strong.group;

import io.grapevine.strong.group.GroupReport.Presence;
import io.grapevine.strong.wire.Group;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which group a node follows, and when a new one is founded. Raft decides everything else.
 *
 * <p>A history on disk is never given up without an operator's command. In doubt, the nodes keep what they have and wait. The states of two groups are never merged.
 */
public final class GroupRules {

    /** Breaks the tie between two groups, where either may give way or stop serving. The greater one stays. */
    private static final Comparator<GroupReport> RANK = Comparator.comparing(GroupReport::isRunning)
            .thenComparingInt(report -> report.voters().size()).thenComparing(GroupReport::group, Group.ORDER);

    private GroupRules() {}

    public static Decision decide(Census census) {
        GroupReport own = census.own();
        List<GroupReport> groups = census.groups();
        List<GroupReport> staying = groups.stream().filter(one -> groups.stream().noneMatch(other -> givesWay(one, other))).toList();

        Optional<GroupReport> next = staying.stream().filter(other -> own == null ? other.hasLeader() : givesWay(own, other)).max(RANK);
        if (next.isPresent()) {
            return new Decision.Join(next.get().group());
        }
        // If each of several groups gives way to the next one, none of them can.
        List<GroupReport> rivals = staying.isEmpty() ? groups
                : staying.stream().filter(one -> staying.stream().anyMatch(other -> conflicts(one, other))).toList();
        if (!rivals.isEmpty()) {
            Optional<GroupReport> serving = rivals.stream().filter(rival -> rival.isRunning() && rival.canElect()).max(RANK);
            boolean followsRecovery = rivals.stream().anyMatch(one -> rivals.stream().anyMatch(one::isSplitFrom));
            boolean mayServe = !followsRecovery && serving.isPresent() && serving.get().equals(own);
            return new Decision.AwaitChoice(rivals, followsRecovery, mayServe);
        }
        if (groups.stream().anyMatch(GroupReport::isViable)) {
            return new Decision.Stay();
        }
        return withoutQuorum(census, staying);
    }

    /** A new group needs proof that no old one can serve again, and that no better state is left anywhere. */
    private static Decision withoutQuorum(Census census, List<GroupReport> groups) {
        for (GroupReport one : groups) {
            if (!one.voters(Presence.ABSENT).isEmpty()) {
                Stream<String> disks = one.voters(Presence.DISK_LOST).stream().map(name -> name + " (running without its log)");
                return new Decision.AwaitNodes(Stream.concat(one.voters(Presence.ABSENT).stream(), disks).toList());
            }
            if (one.hasWrites() && one.hasLostMostDisks()) {
                return new Decision.AwaitDisks(one.voters(Presence.DISK_LOST));
            }
        }
        if (!census.missing().isEmpty()) {
            return new Decision.AwaitNodes(census.missing());
        }
        if (!census.loading().isEmpty()) {
            return new Decision.AwaitLoads(census.loading());
        }
        if (groups.stream().noneMatch(GroupReport::hasWrites) && !census.damaged().isEmpty()) {
            return new Decision.AwaitDisks(census.damaged());
        }
        return census.isFounder() ? new Decision.Found() : new Decision.Stay();
    }

    /** Whether the nodes of one group join the other by themselves. No two groups give way to each other. */
    private static boolean givesWay(GroupReport one, GroupReport other) {
        if (one.isSplitFrom(other)) {
            return givesWayAfterRecovery(one, other);
        }
        if (one.group().supersedes(other.group()) || other.group().supersedes(one.group())) {
            return other.group().supersedes(one.group());
        }
        if (one.hasWrites() != other.hasWrites()) {
            return other.hasWrites();
        }
        return other.hasLeader() && isExpendable(one, other) && (!one.isViable() || !isExpendable(other, one) || RANK.compare(other, one) > 0);
    }

    /**
     * A history gives way only if that loses no write but those that the operator has given up. If either may, the
     * later recovery stays. A group that was given up takes nodes back only while it has a leader.
     */
    private static boolean givesWayAfterRecovery(GroupReport one, GroupReport other) {
        if (!one.branch().isExpendableFor(other.branch())) {
            return false;
        }
        boolean isPreferred =
                !one.group().supersedes(other.group()) && Group.ORDER.compare(other.group(), one.group()) > 0;
        return other.group().supersedes(one.group())
                || other.hasLeader() && (isPreferred || !other.branch().isExpendableFor(one.branch()));
    }

    /** Whether neither group may ever give way to the other, so that an operator has to choose. */
    private static boolean conflicts(GroupReport one, GroupReport other) {
        return one.isSplitFrom(other) || !one.equals(other) && !isExpendable(one, other) && !isExpendable(other, one);
    }

    /** Whether one group has no writes that the other lacks, or the config accepts their loss. */
    private static boolean isExpendable(GroupReport one, GroupReport other) {
        if (!one.hasWrites()) {
            return true;
        }
        if (one.group().lineage() != other.group().lineage()) {
            return one.favorsAvailability() && !one.isOnDisk();
        }
        // A later generation was founded from the most advanced state of the earlier one.
        boolean isSucceeded = other.group().generation() > one.group().generation() && one.hasLostQuorum();
        return isSucceeded || !one.isEstablished() || !one.isOnDisk() || one.favorsAvailability();
    }
}
