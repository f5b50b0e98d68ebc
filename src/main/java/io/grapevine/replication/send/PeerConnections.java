package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.replication.common.ReplicationOutput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection to each peer for which replies wait, or which gets long entries. It tells a paused process from one
 * that has ended, because the operating system closes the connections of the latter at once, and refuses new ones.
 * A closed connection alone proves nothing: a node closes all of its own after a pause. Nor does a refusal alone, or
 * a reset in answer to a frame, because a firewall sends both. So only a quiet connection counts, and a peer whose
 * connection carries deltas gets a second one, the watch.
 *
 * <p>It also carries the peer's deltas while they have a backlog. One frame then does the work of a dozen datagrams,
 * with one system call and one wake-up on each side, which saves a seventh of the CPU time under a load of writes.
 * Entries that exceed a datagram travel whole in these frames, within a {@link StreamWindow}.
 * These deltas are numbered, acknowledged and resent like all others, so the connection only saves work. After one of
 * them was lost, the connection carries none until the peer has answered over it.
 */
public final class PeerConnections {

    /** Something is sent so often, because a peer ends a connection on which nothing has come for 10 s. */
    private static final long KEEP_ALIVE_NANOS = 4_000_000_000L;
    /** A connection that was not used for so long has probably ended for that reason. */
    private static final long IDLE_NANOS = 2 * KEEP_ALIVE_NANOS;
    /** How long after the last attempt a write may connect to a peer again. */
    private static final long RETRY_NANOS = 1_000_000_000L;
    /** A process that is being killed may still accept a connection, and then reset it. */
    private static final int MAX_PROBES = 3;
    /** Every node answers it, and it asks for nothing. */
    private static final Pull KEEP_ALIVE = new Pull(0, List.of());

    private final ReplicationOutput wire;
    /** Those that are open or being opened, by the number of the stream. */
    private final Map<Long, PeerConnection> open = new LinkedHashMap<>();

    /** The latest connection to a peer. */
    static final class PeerConnection {
        private final PeerState peer;
        private final long stream;
        private long usedNanos;
        private boolean connected;
        /** How many connections in a row have closed before this one, without an answer in between. */
        private int probeCount;

        private int unansweredCount;
        /** Whether the first of those was quiet. */
        private boolean followsQuietEnd;
        /** Whether a delta was sent since the last keep-alive. */
        private boolean hasSentDelta;
        /** Whether this process was paused since the last answer. */
        private boolean mayCloseHere;
        /** Whether the peer has answered all keep-alives at some time since the last loss. */
        private boolean carriesDeltas;

        private PeerConnection(PeerState peer, long stream, long nanos) {
            this.peer = peer;
            this.stream = stream;
            this.usedNanos = nanos;
        }

        /** Whether the peer has answered all that was sent, so that no firewall has had a reason for a reset. */
        private boolean isQuiet() {
            return connected && unansweredCount == 0 && !hasSentDelta && !mayCloseHere;
        }
    }

    public PeerConnections(ReplicationOutput wire) {
        this.wire = wire;
    }

    /** Connects to the peer, or keeps the connection open. */
    void use(Now now, PeerState peer) {
        peer.connection = keepOpen(now, peer, peer.connection);
    }

    private PeerConnection keepOpen(Now now, PeerState peer, @Nullable PeerConnection latest) {
        if (latest != null && now.nanos() - latest.usedNanos < RETRY_NANOS) {
            return latest;
        } else if (latest == null || !open.containsKey(latest.stream)) {
            return connect(now, peer);
        } else if (latest.connected && now.nanos() - latest.usedNanos >= KEEP_ALIVE_NANOS) {
            latest.usedNanos = now.nanos();
            sendKeepAlive(latest);
        }
        return latest;
    }

    private PeerConnection connect(Now now, PeerState peer) {
        PeerConnection connection = new PeerConnection(peer, wire.open(peer.address()), now.nanos());
        open.put(connection.stream, connection);
        return connection;
    }

    private void sendKeepAlive(PeerConnection connection) {
        connection.unansweredCount++;
        connection.hasSentDelta = false;
        wire.send(connection.stream, KEEP_ALIVE);
    }

    /** The peer has answered a keep-alive. */
    public void onAnswer(long stream) {
        PeerConnection connection = open.get(stream);
        if (connection != null && --connection.unansweredCount == 0) {
            connection.carriesDeltas = true;
            connection.probeCount = 0;
            connection.mayCloseHere = false;
            connection.followsQuietEnd = false;
        }
    }

    /** Whether {@link #send} may be called. */
    boolean carriesDeltas(PeerState peer) {
        PeerConnection connection = peer.connection;
        return connection != null && connection.carriesDeltas;
    }

    void send(Now now, PeerState peer, Delta delta) {
        PeerConnection connection = Objects.requireNonNull(peer.connection);
        connection.hasSentDelta = true;
        wire.send(connection.stream, delta);
        peer.watch = keepOpen(now, peer, peer.watch);
    }

    /** A delta that went over the connection was not acknowledged in time. */
    void onDeltaLost(PeerState peer) {
        PeerConnection connection = peer.connection;
        if (connection != null && connection.carriesDeltas) {
            connection.carriesDeltas = false;
            sendKeepAlive(connection);
        }
    }

    void close(PeerState peer) {
        close(peer.connection);
        close(peer.watch);
        peer.connection = null;
        peer.watch = null;
    }

    private void close(@Nullable PeerConnection latest) {
        if (latest != null && open.remove(latest.stream) != null) {
            wire.close(latest.stream);
        }
    }

    /** This process was paused, and closes its connections itself. */
    public void onPause() {
        for (PeerConnection connection : open.values()) {
            connection.mayCloseHere = true;
            connection.followsQuietEnd = false;
        }
    }

    public boolean owns(long stream) {
        return open.containsKey(stream);
    }

    public void onWritable(long stream) {
        PeerConnection connection = open.get(stream);
        if (connection == null || connection.connected) {
            return;
        }
        connection.connected = true;
        connection.peer.refusedNanos = Deadlines.NEVER;
        // The first frame has to be short.
        sendKeepAlive(connection);
    }

    public void onRefused(Now now, long stream) {
        PeerConnection connection = open.get(stream);
        if (connection == null) {
            return;
        }
        connection.probeCount = MAX_PROBES;
        if (connection.followsQuietEnd) {
            connection.peer.refusedNanos = Deadlines.earlier(connection.peer.refusedNanos, now.nanos());
        }
    }

    public void onClosed(Now now, long stream) {
        PeerConnection connection = open.remove(stream);
        if (connection == null) {
            return;
        }
        connection.carriesDeltas = false;
        if (now.nanos() - connection.usedNanos < IDLE_NANOS
                && connection.probeCount < MAX_PROBES
                && connection.peer.refusedNanos == Deadlines.NEVER) {
            PeerConnection probe = connect(now, connection.peer);
            probe.probeCount = connection.probeCount + 1;
            probe.followsQuietEnd = connection.isQuiet() || connection.followsQuietEnd;
            if (connection.peer.watch == connection) {
                connection.peer.watch = probe;
            } else {
                connection.peer.connection = probe;
            }
        }
    }
}
