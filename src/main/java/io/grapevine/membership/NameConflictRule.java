package io.grapevine.membership;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;

/**
 * Decides which of two origins with the same name may keep it. At one address they are two runs of the same node: the
 * later start wins, or the one that sends from there. At two addresses the node that is alive and had the name first
 * wins.
 */
final class NameConflictRule {

    /** What to do with a record whose name is held by another live origin. */
    enum Outcome {
        /** The holder has ended, and the record takes its place. */
        REPLACE,
        /** The record is from an earlier run, and is ignored. */
        IGNORE,
        /** Both may be alive. The holder is pinged, and if it answers the newcomer is refused. */
        ASK_AND_REFUSE,
        /** Both may be alive, but the record's node was first. The holder is pinged; other nodes refuse the holder. */
        ASK
    }

    private NameConflictRule() {}

    /** What the others call a run that has lost its name, while it hands over its writes. */
    static String replacedName(String name, Origin origin) {
        String end = "-replaced-" + origin.toString().substring(0, 8);
        return name.substring(0, Math.min(name.length(), MemberRecord.MAX_NAME_BYTES - end.length())) + end;
    }

    /**
     * @param returning whether the record's origin was a member before and is marked dead or left, so that its name was
     *     free
     * @param maxClockDriftMillis by how much the start times of two machines may be wrong
     */
    static Outcome judge(
            MemberRecord holder, MemberRecord record, RecordSource heard, boolean returning, long maxClockDriftMillis) {
        boolean later = MemberRecords.isLaterStart(record, holder);
        if (record.gossip().equals(holder.gossip())) {
            return later || heard.isFromItsAddress(record) ? Outcome.REPLACE : Outcome.IGNORE;
        }
        boolean newcomer = heard.isFromMember(record) && record.startMillis() > holder.startMillis() - maxClockDriftMillis;
        return later || returning || newcomer ? Outcome.ASK_AND_REFUSE : Outcome.ASK;
    }
}
