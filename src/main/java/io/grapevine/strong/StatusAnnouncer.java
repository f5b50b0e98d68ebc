package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.strong.group.Peers;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Status;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Sends this node's {@link Status} to the nodes that need it. Voters talk to all members, and other members to the voters. When no leader is elected, all talk to each
 * other, to compare their states.
 */
final class StatusAnnouncer {

    /** An election that has taken so long may have failed. */
    private static final long ELECTION_NANOS = Replica.ELECTION_NANOS / 2;

    private final StrongSettings settings;
    private final Mailbox mailbox;
    private final Peers peers;
    private final Replica replica;
    private final HealthCheck health;

    StatusAnnouncer(StrongSettings settings, Mailbox mailbox, Peers peers, Replica replica, HealthCheck health) {
        this.settings = settings;
        this.mailbox = mailbox;
        this.peers = peers;
        this.replica = replica;
        this.health = health;
    }

    void announce(Status own) {
        for (Origin receiver : receiversOf(own)) {
            mailbox.probe(receiver);
            own.write(mailbox.begin(receiver, MessageKind.STATUS));
        }
    }

    private Set<Origin> receiversOf(Status own) {
        boolean isLeaderless = peers.leaderOf(replica.group()) == null;
        boolean isCentral = replica.isMember() || health.listsAsVoter(own.self().name())
                || isLeaderless && (settings.mayVote(own.self().name()) || replica.leaderlessNanos() > ELECTION_NANOS);
        Set<Origin> receivers = new LinkedHashSet<>();
        replica.voters().forEach(voter -> receivers.add(peers.runOf(voter)));
        for (MemberRecord member : peers.living()) {
            boolean isWanted = isCentral || isLeaderless && settings.mayVote(member.name());
            if (isWanted && member.can(MemberTraits.STRONG_LOG)) {
                receivers.add(member.origin());
            }
        }
        // Gossip may take a node for dead whose connections work. A node of another group has to learn what has become of its voters.
        peers.all().stream().filter(status -> isCentral || status.view() != null && (status.view().isLeader() || !status.view().group().equals(replica.group())))
                .forEach(status -> receivers.add(status.origin()));
        receivers.remove(own.origin());
        return receivers;
    }
}
