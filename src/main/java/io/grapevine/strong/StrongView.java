package io.grapevine.strong;

import io.grapevine.protocol.MemberRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows of the group that holds the strong keys.
 *
 * @param generation 0 if there is no group
 * @param leader null if none is known
 * @param term that of the leader; 0 if none is known
 * @param voters their names
 * @param appliedIndex up to which this node has applied the log
 * @param prefixes those that are in force
 * @param malformedCount how many messages and requests this node could not decode
 */
public record StrongView(long generation, @Nullable MemberRecord leader, boolean isLeader, int term, List<String> voters, long appliedIndex, List<String> prefixes,
        long malformedCount) {}
