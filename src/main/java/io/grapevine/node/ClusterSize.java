package io.grapevine.node;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the last run of each member in a member table. */
final class ClusterSize {

    /** Orders two ended runs of one member. */
    interface RunOrder {

        boolean isLater(MemberRecord run, MemberRecord other);
    }

    private ClusterSize() {}

    /**
     * @param records the runs of all known members, of which one member may have several
     * @param self this node. It counts even while it is disconnected
     */
    static int of(List<MemberRecord> records, Origin self, RunOrder order) {
        return remaining(records, self, order).size();
    }

    /** The last run of each member that has not stopped gracefully. */
    static List<MemberRecord> remaining(List<MemberRecord> records, Origin self, RunOrder order) {
        return lastRuns(records, self, order).stream()
                .filter(record -> !record.hasStopped() || record.origin().equals(self))
                .toList();
    }

    /** The last run of each member, sorted by name. A former run is dead or has left, which says nothing of the member. */
    static List<MemberRecord> lastRuns(List<MemberRecord> records, Origin self, RunOrder order) {
        Map<String, MemberRecord> lastRuns = new TreeMap<>();
        for (MemberRecord record : records) {
            lastRuns.merge(record.name(), record, (one, other) -> one.origin().equals(self) ? one : other.origin().equals(self) ? other
                    : later(one, other, order));
        }
        return List.copyOf(lastRuns.values());
    }

    /** A run that lives is the later one, whatever the clocks said when the two began. */
    private static MemberRecord later(MemberRecord one, MemberRecord other, RunOrder order) {
        if (one.state().isLiving() != other.state().isLiving()) {
            return one.state().isLiving() ? one : other;
        }
        return order.isLater(one, other) ? one : other;
    }
}
