package io.grapevine.ops.admin;

import io.grapevine.node.Node;
import java.util.List;

/** Finds the members that keep delaying writes. The node that is asked knows those of its region. */
final class SlowMemberCheck {

    private SlowMemberCheck() {}

    static List<Finding> examine(Node node) {
        return node.slowMembers().stream()
                .map(name -> new Finding(
                        Check.MEMBER_SLOW,
                        List.of(name),
                        "The node keeps delaying the writes of the other nodes.",
                        "Check its CPU limit, its garbage collection and its network."
                                + " If it is far away on purpose, use '--ignore member-slow'."))
                .toList();
    }
}
