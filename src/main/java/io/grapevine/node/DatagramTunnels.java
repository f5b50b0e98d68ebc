package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.crdt.HybridClock;
import io.grapevine.protocol.PathMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * TCP connections that carry the datagrams which a {@linkplain PathProbes low path MTU} would drop, one in each frame.
 * A tunnel may lose datagrams too. The first datagram opens it, and it closes like any idle stream.
 */
final class DatagramTunnels {

    /** The most tunnels that this node opens. Further members get their entries by anti-entropy repair. */
    private static final int MAX_OPENED = 32;
    /** More than a node accepts connections. */
    private static final int MAX_ACCEPTED = 1_024;
    /** The most datagrams that wait for one tunnel. Further ones are dropped. */
    private static final int MAX_WAITING = 256;
    /** A tunnel that has taken nothing for so long is replaced. So a connection that fails is not retried sooner. */
    private static final long STALLED_NANOS = 3_000_000_000L;

    /** The longest that a datagram may have been in a tunnel. */
    private static final long MAX_DELAY_MILLIS = 750;

    private static final class Tunnel {
        final long stream;
        final List<byte[]> waiting = new ArrayList<>();
        State state = State.CONNECTING;
        long usedNanos;

        Tunnel(long stream, long nowNanos) {
            this.stream = stream;
            this.usedNanos = nowNanos;
        }
    }

    private enum State {
        CONNECTING,
        WRITABLE,
        BUSY,
        CLOSED
    }

    private final NodeStreams streams;
    private final Map<Address, Tunnel> opened = new LinkedHashMap<>();
    private final Set<Long> accepted = Collections.newSetFromMap(new LruMap<>(MAX_ACCEPTED));

    DatagramTunnels(NodeStreams streams) {
        this.streams = streams;
    }

    /** Returns false if there is no tunnel to the receiver, and none can be opened now. */
    boolean trySend(Now now, Datagram datagram) {
        Tunnel tunnel = opened.get(datagram.to());
        if (tunnel == null || isStalled(now, tunnel)) {
            closeStalled(now);
            if (opened.size() >= MAX_OPENED) {
                return false;
            }
            tunnel = new Tunnel(streams.open(datagram.to()), now.nanos());
            opened.put(datagram.to(), tunnel);
        }
        if (tunnel.state == State.CLOSED) {
            return false;
        }
        if (tunnel.waiting.size() < MAX_WAITING) {
            tunnel.waiting.add(datagram.bytes());
        }
        if (tunnel.state == State.WRITABLE) {
            flush(now, tunnel);
        }
        return true;
    }

    /** Another node has begun a stream with {@link PathMessage.Type#TUNNEL}. */
    void onAccepted(long stream) {
        accepted.add(stream);
    }

    /**
     * Whether a datagram counts as lost, by the hybrid clocks of its sender and its receiver. TCP delivers it even
     * after a partition, when the TTLs in it are too long.
     */
    static boolean isStale(long sentClock, long receivedClock) {
        return HybridClock.millis(receivedClock) - HybridClock.millis(sentClock) > MAX_DELAY_MILLIS;
    }

    boolean isAccepted(long stream) {
        return accepted.contains(stream);
    }

    /** Returns false if the stream is no tunnel of this node. */
    boolean onWritable(Now now, long stream) {
        Tunnel tunnel = find(stream);
        if (tunnel == null) {
            return false;
        }
        if (tunnel.state == State.CONNECTING) {
            streams.send(stream, new PathMessage(PathMessage.Type.TUNNEL));
        }
        tunnel.state = State.WRITABLE;
        flush(now, tunnel);
        return true;
    }

    /** Returns false if the stream is no tunnel. */
    boolean onClosed(long stream) {
        Tunnel tunnel = find(stream);
        if (tunnel != null) {
            tunnel.state = State.CLOSED;
            tunnel.waiting.clear();
        }
        return accepted.remove(stream) || tunnel != null;
    }

    private void flush(Now now, Tunnel tunnel) {
        if (!tunnel.waiting.isEmpty()) {
            tunnel.waiting.forEach(datagram -> streams.sendEncoded(tunnel.stream, datagram));
            tunnel.waiting.clear();
            tunnel.state = State.BUSY;
            tunnel.usedNanos = now.nanos();
        }
    }

    private static boolean isStalled(Now now, Tunnel tunnel) {
        return tunnel.state != State.WRITABLE && now.nanos() - tunnel.usedNanos >= STALLED_NANOS;
    }

    private void closeStalled(Now now) {
        for (Tunnel tunnel : opened.values()) {
            if (isStalled(now, tunnel) && tunnel.state != State.CLOSED) {
                streams.close(tunnel.stream);
            }
        }
        opened.values().removeIf(tunnel -> isStalled(now, tunnel));
    }

    private @Nullable Tunnel find(long stream) {
        for (Tunnel tunnel : opened.values()) {
            if (tunnel.stream == stream && tunnel.state != State.CLOSED) {
                return tunnel;
            }
        }
        return null;
    }
}
