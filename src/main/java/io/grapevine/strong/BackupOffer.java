package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.strong.group.Peers;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.leader.Leader;
import io.grapevine.strong.leader.Restore;
import io.grapevine.strong.state.Backup;
import io.grapevine.strong.state.BackupPart;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Status;
import org.jspecify.annotations.Nullable;

/** Sends the {@link Backup} of this node to the {@link Restore} of each leader, until the cluster has decided on it. Used under the node's lock. */
final class BackupOffer {

    /** A restore that takes longer does not keep the node from serving merged keys. */
    private static final long MAX_UNREADY_NANOS = 60_000_000_000L;

    private final EngineHost host;
    private final StrongSettings settings;
    private final Mailbox mailbox;
    private final Peers peers;
    private final StrongState state;
    private final Replica replica;
    /** Null unless this node has a backup on which the cluster has not decided yet. */
    private @Nullable Backup backup;
    private long unreadyUntilNanos;

    BackupOffer(EngineHost host, StrongSettings settings, StrongState state, Mailbox mailbox, Peers peers, Replica replica) {
        this.host = host;
        this.settings = settings;
        this.mailbox = mailbox;
        this.peers = peers;
        this.state = state;
        this.replica = replica;
    }

    void offer(Backup offered) {
        backup = offered;
        unreadyUntilNanos = host.clock().nanos() + MAX_UNREADY_NANOS;
        replica.abandonment().onBackupOffered();
    }

    /** Whether the node should not be ready yet. Clients that start when it is ready then find the restored keys. */
    boolean delaysReadiness() {
        return backup != null && host.clock().nanos() < unreadyUntilNanos && peers.leaderOf(replica.group()) != null;
    }

    /** A node that is ready stays so. */
    void onReady() {
        unreadyUntilNanos = 0;
    }

    /**
     * Returns whether it has sent a part.
     *
     * @param isServed whether the leader takes requests
     */
    boolean run(Now now, boolean isTick, boolean isServed) {
        Backup offered = backup;
        Status leader = offered == null ? null : peers.leaderOf(replica.group());
        if (offered == null || leader == null) {
            return false;
        }
        boolean isReady = isServed && replica.hasState() && state.prefixes().active().containsAll(settings.prefixes());
        BackupPart part = isReady ? offered.poll(now.nanos()) : null;
        if (offered.isSettled()) {
            backup = null;
        } else if (part != null || isTick) {
            BackupPart sent = part == null ? offered.announcement() : part;
            if (leader.origin().equals(replica.origin())) {
                onPart(sent);
            } else {
                sent.write(mailbox.begin(leader.origin(), MessageKind.BACKUP));
            }
        }
        return part != null;
    }

    /** Takes a part of any node's backup, if this node leads. */
    void onPart(BackupPart part) {
        Leader leader = replica.leader();
        if (leader != null) {
            leader.restore().onPart(part);
        }
    }
}
