package io.grapevine.strong.group;

import io.grapevine.strong.wire.Group;
import java.util.List;
import java.util.SortedMap;

/**
 * What the reachable nodes report about one Raft group.
 *
 * @param voters by name, as the node with the most advanced log knows them
 * @param nodes the names of the reachable nodes in this group, the most advanced first
 * @param isOnDisk whether a voter or one of those nodes has a disk
 * @param hasWrites whether a client has written to any generation of its lineage. A damaged log may contain writes, so it counts too
 * @param isEstablished whether this generation has ever accepted requests
 * @param isRunning whether it has accepted requests while one of the reachable nodes was running. False for a group that is known only from disks
 * @param favorsAvailability whether it continues without voters that are merely unreachable: see {@link QuorumPolicy}
 */
public record GroupReport(Group group, SortedMap<String, Presence> voters, List<String> nodes, boolean hasLeader, boolean isOnDisk, boolean hasWrites,
        boolean isEstablished, boolean isRunning, boolean favorsAvailability, Branch branch) {

    /** What has become of a voter. */
    public enum Presence {
        /** It is reachable, and has its log. */
        PRESENT,
        /** It is unreachable, and may return with its log. */
        ABSENT,
        /** It is gone in a way that the config accepts: it had no disk, it did not sync each write, or the group favors availability. */
        GONE,
        /** It has returned with an empty or damaged disk. */
        DISK_LOST
    }

    /** The names of the voters in a given state. */
    public List<String> voters(Presence wanted) {
        return voters.keySet().stream().filter(name -> voters.get(name) == wanted).toList();
    }

    public boolean canElect() {
        return isMajority(voters(Presence.PRESENT).size());
    }

    /** Whether a recovery has split the two, and the config does not accept that writes are lost. */
    boolean isSplitFrom(GroupReport other) {
        return !favorsAvailability && branch.isSplitFrom(other.branch);
    }

    /** Whether it has a leader, or is about to elect one. */
    boolean isViable() {
        return hasLeader || canElect();
    }

    /** Whether it cannot elect a leader even if all absent voters return. */
    boolean hasLostQuorum() {
        return !isMajority(voters(Presence.PRESENT).size() + voters(Presence.ABSENT).size());
    }

    /** Whether a committed write may have been only on disks that are lost. Otherwise each quorum included one of the remaining voters. */
    boolean hasLostMostDisks() {
        return isMajority(voters(Presence.DISK_LOST).size());
    }

    private boolean isMajority(int count) {
        return count > voters.size() / 2;
    }
}
