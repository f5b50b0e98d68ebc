package io.grapevine.lease;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteTimeline;
import io.grapevine.protocol.LeaseMessage;
import io.grapevine.protocol.LeaseMessage.Request;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.PeerRecord;
import io.grapevine.replication.send.ReplyWaits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Numbers this node's requests, and fills in the runs that its writes wait for. */
final class LeaseRequests {

    private final LeaseGroup group;
    private final ReplyWaits replies;
    /** The runs that have ended, with the time until which they may seem to hold leases. */
    private final Map<Origin, Long> endedUntilNanos = new LinkedHashMap<>();

    private final long startedNanos;
    private long lastNumber;

    LeaseRequests(LeaseGroup group, ReplyWaits replies, Now now) {
        this.group = group;
        this.replies = replies;
        startedNanos = now.nanos();
    }

    void onEnded(Now now, Origin run) {
        forgetEnded(now);
        endedUntilNanos.put(run, now.nanos() + LeaseGroup.MAX_LEASE_NANOS);
    }

    long lastNumber() {
        return lastNumber;
    }

    /** A request's number is the age of this run, so a reply tells when its lease began. */
    long nextNumber(Now now) {
        lastNumber = Math.max(lastNumber + 1, now.nanos() - startedNanos);
        return lastNumber;
    }

    long sentNanos(long number) {
        return startedNanos + number;
    }

    /**
     * Makes the next request.
     *
     * @param isFresh a stale node excludes nobody
     * @param isUrgent whether writes have stopped waiting for the permit
     */
    Request next(Now now, MemberRecord self, long stretchNanos, boolean isFresh, boolean isUrgent) {
        long oldestNanos = replies.oldestNanos();
        boolean isOverdue = oldestNanos != Deadlines.NEVER
                && now.nanos() - oldestNanos >= WriteTimeline.OVERDUE_NANOS + stretchNanos;
        List<Long> current = new ArrayList<>(List.of(LeaseMessage.runOf(self.origin())));
        List<Long> overdue = new ArrayList<>();
        Set<String> currentNames = new TreeSet<>(List.of(self.name()));
        for (PeerRecord peer : replies.listPeers(now)) {
            if (isOverdue && replies.delaysOldest(peer.origin())) {
                overdue.add(LeaseMessage.runOf(peer.origin()));
            } else {
                current.add(LeaseMessage.runOf(peer.origin()));
                currentNames.add(peer.name());
            }
        }
        int noticeMillis = Request.NO_NOTICE;
        if (isFresh && (isOverdue || isUrgent) && group.seats().isMajority(currentNames::contains)) {
            long leftNanos = isOverdue
                    ? replies.skipNanos() - stretchNanos - WriteTimeline.NOTICE_MARGIN_NANOS - now.nanos()
                    : 0;
            noticeMillis = LeaseMessage.toMillis(Math.max(0, leftNanos));
        }
        forgetEnded(now);
        List<Long> ended = endedUntilNanos.keySet().stream()
                .limit(Math.max(0, ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS - current.size() - overdue.size()))
                .map(LeaseMessage::runOf)
                .toList();
        int leaseMillis = LeaseMessage.toMillis(WriteTimeline.LEASE_NANOS + stretchNanos);
        return new Request(nextNumber(now), leaseMillis, noticeMillis, isFresh, current, overdue, ended);
    }

    private void forgetEnded(Now now) {
        endedUntilNanos.values().removeIf(untilNanos -> now.nanos() - untilNanos >= 0);
    }
}
