package io.grapevine.source;

import io.grapevine.base.Reason;
import io.grapevine.net.replies.ServerReply;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A connection to a Redis server, which answers requests in their order. For one event loop. */
final class ServerConnection {

    /** Requests that wait for their answers. Past it, new ones are refused. */
    private static final int MAX_WAITING = 100_000;
    private static final int LOOKS = 4;
    /** What a word takes in a command beside its bytes. */
    private static final int MAX_HEAD_BYTES = 16;

    /** Requests that were sent together. */
    private static final class RequestBatch {

        final int count;
        final long askedNanos = System.nanoTime();
        final List<byte[]> replies = new ArrayList<>(2);
        final Promise<List<byte[]>> result = Promise.promise();

        RequestBatch(int count) {
            this.count = count;
        }
    }

    private final Vertx vertx;
    private final NetSocket socket;
    private final long timeoutMillis;
    private final Consumer<ServerReply> onPush;
    private final Runnable onClosed;
    private final ReplyCutter cutter = new ReplyCutter();
    private final Queue<RequestBatch> waiting = new ArrayDeque<>();
    private final long timer;
    private boolean isClosed;

    /**
     * @param timeoutMillis after which a server that does not answer is given up, with all requests that wait
     * @param onPush gets what the server sends without being asked
     */
    ServerConnection(Vertx vertx, NetSocket socket, long timeoutMillis, Consumer<ServerReply> onPush, Runnable onClosed) {
        this.vertx = vertx;
        this.socket = socket;
        this.timeoutMillis = timeoutMillis;
        this.onPush = onPush;
        this.onClosed = onClosed;
        this.timer = vertx.setPeriodic(Math.max(1, timeoutMillis / LOOKS), id -> look());
        socket.handler(this::read);
        socket.exceptionHandler(e -> close("the connection has failed: " + Reason.of(e)));
        socket.closeHandler(end -> close("the server has closed the connection"));
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Sends some requests. If the connection ends before all are answered, the future fails, and nobody knows which were done. */
    Future<List<byte[]>> ask(Buffer requests, int count) {
        if (waiting.size() >= MAX_WAITING) {
            return Future.failedFuture(new UpstreamException("more than " + MAX_WAITING + " requests wait for the server"));
        }
        if (isClosed) {
            return Future.failedFuture(new UpstreamException("the connection to the server has ended"));
        }
        RequestBatch asked = new RequestBatch(count);
        waiting.add(asked);
        socket.write(requests);
        return asked.result.future();
    }

    /** Sends one request whose answer this node reads itself. */
    Future<ServerReply> ask(String... words) {
        return ask(command(words), 1).map(replies -> ServerReply.read(replies.get(0)));
    }

    static Buffer command(String... words) {
        return command(Stream.of(words).map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new));
    }

    static Buffer command(byte[]... words) {
        int bytes = MAX_HEAD_BYTES;
        for (byte[] word : words) {
            bytes += MAX_HEAD_BYTES + word.length;
        }
        Buffer command = Buffer.buffer(bytes).appendString("*" + words.length + "\r\n");
        for (byte[] word : words) {
            command.appendString("$" + word.length + "\r\n").appendBytes(word).appendString("\r\n");
        }
        return command;
    }

    private void read(Buffer arrived) {
        cutter.add(arrived);
        try {
            for (byte[] reply = cutter.next(); reply != null && !isClosed; reply = cutter.next()) {
                if (reply[0] == '>') {
                    onPush.accept(ServerReply.read(reply));
                    continue;
                }
                RequestBatch first = waiting.peek();
                if (first == null) {
                    throw new IOException("the server has answered more than it was asked");
                }
                first.replies.add(reply);
                if (first.replies.size() == first.count) {
                    waiting.remove();
                    first.result.complete(first.replies);
                }
            }
        } catch (IOException e) {
            close(Reason.of(e));
        }
    }

    private void look() {
        RequestBatch first = waiting.peek();
        if (first != null && System.nanoTime() - first.askedNanos > timeoutMillis * 1_000_000) {
            close("the server has not answered in " + timeoutMillis + " ms");
        }
    }

    /** Ends the connection. The reason is for those who wait. */
    void close(String reason) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        vertx.cancelTimer(timer);
        socket.close();
        onClosed.run();
        for (RequestBatch left = waiting.poll(); left != null; left = waiting.poll()) {
            left.result.fail(new UpstreamException(reason, UpstreamException.Kind.UNKNOWN));
        }
    }
}
