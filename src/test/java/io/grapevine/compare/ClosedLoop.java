package io.grapevine.compare;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that begin their next step when the last one has ended, all on one thread.
 */
final class ClosedLoop implements AutoCloseable {

    private static final long PATIENCE_SECONDS = 30;
    /** One of so many steps may fail: a node that had to wait for the CPU may have answered too late. */
    private static final int MAX_FAILED_OF = 100;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    /** What one client does again and again: mostly a single request. */
    interface Step {
        /**
         * @param node a connection to the node whose turn it is
         * @param next one to the node after it
         */
        Future<?> run(WebConnection node, WebConnection next);
    }

    /** The connections of one client. */
    private interface Session {

        Future<?> step();

        Future<?> close();
    }

    /** How long steps took, and how many all clients did in a second. */
    record Result(double p50Millis, double p99Millis, double perSecond) {}

    /**
     * Lets clients do steps for a time. Each has a connection to every node, and goes from node to node.
     *
     * @param version the protocol that the nodes speak
     * @param steps gives what the client with this number does
     * @param least how many steps each client does, even if that takes longer
     */
    Result run(List<Integer> ports, HttpVersion version, IntFunction<Step> steps, int clients, double seconds, int least) {
        HttpClientAgent http = vertx.createHttpClient(new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
        try {
            return run(client -> Future.all(ports.stream().map(port -> WebConnection.open(http, port)).toList())
                    .map(all -> new WebSession(all.list(), steps.apply(client), client)), clients, seconds, least);
        } finally {
            http.close();
        }
    }

    /**
     * Lets clients send Redis commands for a time.
     *
     * @param commands gives the commands of the client with this number, encoded. Their replies have to be one line
     */
    Result runRedis(int port, IntFunction<Supplier<Buffer>> commands, int clients, double seconds) {
        NetClient net = vertx.createNetClient();
        try {
            return run(client -> net.connect(port, "127.0.0.1").map(socket -> new RedisSession(socket, commands.apply(client))), clients, seconds, 1);
        } finally {
            net.close();
        }
    }

    private Result run(IntFunction<Future<Session>> sessions, int clients, double seconds, int least) {
        Run run = new Run(least);
        CompletableFuture<Result> result = new CompletableFuture<>();
        vertx.runOnContext(on -> {
            List<Future<Client>> opened = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                opened.add(sessions.apply(i).map(session -> new Client(run, session)));
            }
            Future.all(opened)
                    .compose(all -> {
                        run.beganNanos = System.nanoTime();
                        run.endNanos = run.beganNanos + (long) (seconds * 1e9);
                        List<Client> ready = all.list();
                        return Future.all(ready.stream().map(Client::begin).toList());
                    })
                    .map(all -> run.result())
                    .onComplete(result::complete, result::completeExceptionally);
        });
        try {
            return result.get((long) seconds + PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the load failed", e);
        }
    }

    /** The times of all clients. Used by the event loop only. */
    private static final class Run {
        private final int least;
        private long[] nanos = new long[1 << 12];
        private int count;
        private int failed;
        private @Nullable Throwable failure;
        private long beganNanos;
        private long endNanos;

        Run(int least) {
            this.least = least;
        }

        void add(long took) {
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * count);
            }
            nanos[count++] = took;
        }

        Result result() {
            long took = System.nanoTime() - beganNanos;
            if (count == 0 || failed > count / MAX_FAILED_OF) {
                throw new IllegalStateException(failed + " steps failed, and " + count + " did not", failure);
            }
            Arrays.sort(nanos, 0, count);
            return new Result(millis(0.5), millis(0.99), count * 1e9 / took);
        }

        private double millis(double quantile) {
            return nanos[(int) (quantile * count)] / 1e6;
        }
    }

    private static final class WebSession implements Session {
        private final List<WebConnection> nodes;
        private final Step step;
        private int at;

        WebSession(List<WebConnection> nodes, Step step, int first) {
            this.nodes = nodes;
            this.step = step;
            this.at = first;
        }

        @Override
        public Future<?> step() {
            at++;
            return step.run(nodes.get(at % nodes.size()), nodes.get((at + 1) % nodes.size()));
        }

        @Override
        public Future<?> close() {
            return Future.all(nodes.stream().map(WebConnection::close).toList());
        }
    }

    private static final class RedisSession implements Session {
        private final NetSocket socket;
        private final Supplier<Buffer> commands;
        private Promise<Void> reply = Promise.promise();

        RedisSession(NetSocket socket, Supplier<Buffer> commands) {
            this.socket = socket;
            this.commands = commands;
            socket.handler(RecordParser.newDelimited("\r\n", this::onLine));
        }

        private void onLine(Buffer line) {
            if (line.getByte(0) == '-') {
                reply.fail(line.toString(StandardCharsets.UTF_8));
            } else {
                reply.complete();
            }
        }

        @Override
        public Future<?> step() {
            reply = Promise.promise();
            socket.write(commands.get());
            return reply.future();
        }

        @Override
        public Future<?> close() {
            return socket.close();
        }
    }

    /** One client. */
    private static final class Client {
        private final Run run;
        private final Session session;
        private final Promise<Void> ended = Promise.promise();
        private int steps;

        Client(Run run, Session session) {
            this.run = run;
            this.session = session;
        }

        Future<Void> begin() {
            next();
            return ended.future();
        }

        private void next() {
            long began = System.nanoTime();
            if (began >= run.endNanos && steps >= run.least) {
                session.close().onComplete(closed -> ended.complete());
                return;
            }
            steps++;
            session.step().onComplete(done -> {
                if (done.succeeded()) {
                    run.add(System.nanoTime() - began);
                } else {
                    run.failed++;
                    run.failure = done.cause();
                }
                next();
            });
        }
    }

    @Override
    public void close() {
        vertx.close();
    }
}
