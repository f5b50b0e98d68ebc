package io.grapevine.caspaxos;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.protocol.VoterMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages between voters that do not fit into a datagram, over one TCP connection to each receiver. It is closed a second after the
 * last message, or later if the receiver is so far away that the next message could not come within a second. If it breaks, its messages are lost: whoever waits for an answer asks again.
 */
final class LargeMessages {

    /** The most messages that wait for one receiver. Further ones are dropped, and sent again later. */
    static final int MAX_WAITING = 64;
    static final long LINGER_NANOS = 1_000_000_000L;
    /** An operation needs the connection again after two round trips. To open it takes one. */
    private static final int LINGER_OPENINGS = 4;

    private static final class Connection {
        final long stream;
        final Address to;
        /** By request, so that a message that is sent again takes the place of the first one. */
        final Map<Long, VoterMessage> waiting = new LinkedHashMap<>();
        private final long openedNanos;
        boolean writable;
        long lingerNanos;
        long usedNanos;

        Connection(Now now, long stream, Address to) {
            this.stream = stream;
            this.to = to;
            openedNanos = now.nanos();
        }

        void onWritable(Now now) {
            writable = true;
            lingerNanos = lingerNanos == 0 ? Math.max(LINGER_NANOS, LINGER_OPENINGS * (now.nanos() - openedNanos)) : lingerNanos;
        }

        long closesNanos() {
            return usedNanos + lingerNanos;
        }

        boolean isIdle() {
            return writable && waiting.isEmpty();
        }
    }

    private final CasPaxos.Connections connections;
    private final Map<Address, Connection> open = new LinkedHashMap<>();

    LargeMessages(CasPaxos.Connections connections) {
        this.connections = connections;
    }

    void send(Now now, Address to, long request, VoterMessage message) {
        Connection connection = open.computeIfAbsent(to, any -> new Connection(now, connections.open(to), to));
        if (connection.waiting.size() < MAX_WAITING || connection.waiting.containsKey(request)) {
            connection.waiting.put(request, message);
        }
        feed(now, connection);
    }

    /** The connection can take the next message. Returns whether it belongs to this class. */
    boolean onWritable(Now now, long stream) {
        Connection connection = find(stream);
        if (connection == null) {
            return false;
        }
        connection.onWritable(now);
        feed(now, connection);
        return true;
    }

    /** Returns whether the connection belonged to this class. */
    boolean onClosed(long stream) {
        Connection connection = find(stream);
        return connection != null && open.remove(connection.to, connection);
    }

    void onWakeup(Now now) {
        for (Connection connection : new ArrayList<>(open.values())) {
            if (connection.isIdle() && Deadlines.isDue(now.nanos(), connection.closesNanos())) {
                close(connection);
            }
        }
    }

    void closeAll() {
        new ArrayList<>(open.values()).forEach(this::close);
    }

    long nextWakeupNanos() {
        long next = Deadlines.NEVER;
        for (Connection connection : open.values()) {
            next = connection.isIdle() ? Deadlines.earlier(next, connection.closesNanos()) : next;
        }
        return next;
    }

    private void close(Connection connection) {
        open.remove(connection.to);
        connections.close(connection.stream);
    }

    private void feed(Now now, Connection connection) {
        connection.usedNanos = now.nanos();
        if (connection.writable && !connection.waiting.isEmpty()) {
            var first = connection.waiting.entrySet().iterator();
            VoterMessage message = first.next().getValue();
            first.remove();
            connection.writable = false;
            connections.send(connection.stream, message);
        }
    }

    /** There is at most one connection for each voter and proposer, so looking at each is quick. */
    private @Nullable Connection find(long stream) {
        for (Connection connection : open.values()) {
            if (connection.stream == stream) {
                return connection;
            }
        }
        return null;
    }
}
