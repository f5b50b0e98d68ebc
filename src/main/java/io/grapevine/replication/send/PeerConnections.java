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

/**
 * A TCP connection to each peer for which replies wait, or which gets long entries. It tells a paused process from one
 * that has ended, because the operating system closes the connections of the latter at once, and refuses new ones.
 * A closed connection alone proves nothing: a node closes all of its own after a pause.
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
        /** Whether the peer has answered all keep-alives at some time since the last loss. */
        private boolean carriesDeltas;

        private PeerConnection(PeerState peer, long stream, long nanos) {
            this.peer = peer;
            this.stream = stream;
            this.usedNanos = nanos;
        }
    }

    public PeerConnections(ReplicationOutput wire) {
        this.wire = wire;
    }

    /** Connects to the peer, or keeps the connection open. */
    void use(Now now, PeerState peer) {
        PeerConnection latest = peer.connection;
        if (latest != null && now.nanos() - latest.usedNanos < RETRY_NANOS) {
            return;
        }
        if (latest == null || !open.containsKey(latest.stream)) {
            connect(now, peer);
        } else if (latest.connected && now.nanos() - latest.usedNanos >= KEEP_ALIVE_NANOS) {
            latest.usedNanos = now.nanos();
            sendKeepAlive(latest);
        }
    }

    private PeerConnection connect(Now now, PeerState peer) {
        PeerConnection connection = new PeerConnection(peer, wire.open(peer.address()), now.nanos());
        open.put(connection.stream, connection);
        peer.connection = connection;
        return connection;
    }

    private void sendKeepAlive(PeerConnection connection) {
        connection.unansweredCount++;
        wire.send(connection.stream, KEEP_ALIVE);
    }

    /** The peer has answered a keep-alive. */
    public void onAnswer(long stream) {
        PeerConnection connection = open.get(stream);
        if (connection != null && --connection.unansweredCount == 0) {
            connection.carriesDeltas = true;
            connection.probeCount = 0;
        }
    }

    /** Whether {@link #send} may be called. */
    boolean carriesDeltas(PeerState peer) {
        PeerConnection connection = peer.connection;
        return connection != null && connection.carriesDeltas;
    }

    void send(PeerState peer, Delta delta) {
        wire.send(Objects.requireNonNull(peer.connection).stream, delta);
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
        PeerConnection latest = peer.connection;
        peer.connection = null;
        if (latest != null && open.remove(latest.stream) != null) {
            wire.close(latest.stream);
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
        if (connection != null) {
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
            connect(now, connection.peer).probeCount = connection.probeCount + 1;
        }
    }
}
