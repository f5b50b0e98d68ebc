package io.grapevine.ops.admin;

import io.grapevine.node.Node;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import java.util.ArrayList;
import java.util.List;

/** Finds the members that keep delaying writes. The node that is asked knows those of its region. */
final class SlowMemberCheck {

    private static final String ADVICE = "Check its CPU limit, its garbage collection and its network.";

    private SlowMemberCheck() {}

    static List<Finding> examine(Node node) {
        List<Finding> findings = new ArrayList<>();
        List<String> slow = node.slowMembers();
        for (MemberRecord member : node.membership().living()) {
            if (member.can(MemberTraits.OUT_OF_SERVICE)) {
                findings.add(new Finding(
                        Check.MEMBER_SLOW,
                        List.of(member.name()),
                        "The node is on standby, because it kept delaying the writes of the other nodes.",
                        ADVICE + " It returns by itself."));
            } else if (slow.contains(member.name())) {
                findings.add(new Finding(
                        Check.MEMBER_SLOW,
                        List.of(member.name()),
                        "The node keeps delaying the writes of the other nodes.",
                        ADVICE + " If it is far away on purpose, use '--ignore member-slow'."));
            }
        }
        return findings;
    }
}
