package io.grapevine.http.connection;

import io.grapevine.net.tls.ConnectionLimit;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Closes the connections that are past the {@link ConnectionLimit} of the HTTP port. Each stays long enough for one request, because it may be a health
 * check; other requests get a 503. For the event loop of the listening socket.
 */
final class ExcessConnections {

    private static final long MAX_MILLIS = 2_000;
    /** When there are so many that new connections have to wait, the oldest gets no more time than this. */
    private static final long CROWDED_MILLIS = 50;

    private final Queue<Channel> open = new ArrayDeque<>();

    void add(Channel listening, Channel connection) {
        open.removeIf(channel -> !channel.isOpen());
        open.add(connection);
        closeAfter(listening, connection, MAX_MILLIS);
        if (open.size() > ConnectionLimit.MAX_EXCESS / 4) {
            closeAfter(listening, open.remove(), CROWDED_MILLIS);
        }
    }

    private static void closeAfter(Channel listening, Channel connection, long millis) {
        // From the head of the pipeline, because the handlers would wait for the client.
        listening.eventLoop().schedule(() -> connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise())), millis,
                TimeUnit.MILLISECONDS);
    }
}
