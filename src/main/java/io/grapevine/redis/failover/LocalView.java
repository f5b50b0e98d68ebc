package io.grapevine.redis.failover;

import io.grapevine.protocol.MemberRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows without asking others.
 *
 * @param others the members that are alive or suspect
 * @param leader that of the strong keys; null if none is known
 * @param hasMajorityLeft whether so many voters have left the cluster that the others are no majority
 * @param hearsMajority whether this node is in touch with a majority of the voters
 */
public record LocalView(MemberRecord self, boolean isReady, List<MemberRecord> others, @Nullable MemberRecord leader,
        boolean hasMajorityLeft, boolean hearsMajority) {}
