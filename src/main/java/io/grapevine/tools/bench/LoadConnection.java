package io.grapevine.tools.bench;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one node. It reconnects when the connection is lost, and matches answers to requests by their order.
 * Everything runs on one event loop; only {@link #sendAll} may be called from any thread.
 */
final class LoadConnection {

    private static final long RECONNECT_MILLIS = 100;
    /** Up to this many bytes are collected for one write to the socket. */
    private static final int BATCH_BYTES = 64 << 10;

    /** A request without an answer yet. */
    private record SentRequest(PlannedRequest request, long sentNanos) {}

    private final Vertx vertx;
    private final Context loop;
    private final NetClient client;
    private final Target target;
    private final RequestText text;
    private final LoadLevel pressure;

    private final Queue<SentRequest> unanswered = new ArrayDeque<>();
    private ResponseReader reader = new ResponseReader(this::onAnswer);
    private @Nullable NetSocket socket;
    private String connectError = "";
    /** When a request could last be sent again, after as many as allowed had been unanswered. */
    private long freeNanos;
    private long readNanos;

    private @Nullable ConnectionRequests requests;
    private Promise<Void> done = Promise.promise();
    private ResultCollector tally = new ResultCollector();

    LoadConnection(Vertx vertx, NetClient client, Target target, RequestText text, LoadLevel pressure) {
        this.vertx = vertx;
        this.loop = vertx.getOrCreateContext();
        this.client = client;
        this.target = target;
        this.text = text;
        this.pressure = pressure;
    }

    // ---- the connection

    Future<Void> connect() {
        return client.connect(new ConnectOptions().setHost(target.address().host()).setPort(target.address().port()).setSsl(target.https()))
                .onSuccess(this::onConnected)
                .onFailure(e -> connectError = target + ": " + ConnectFailure.inWords(e))
                .mapEmpty();
    }

    private void onConnected(NetSocket made) {
        socket = made;
        connectError = "";
        reader = new ResponseReader(this::onAnswer);
        freeNanos = System.nanoTime();
        made.handler(this::onBytes);
        made.exceptionHandler(e -> onLost(made, ConnectFailure.inWords(e)));
        made.closeHandler(closed -> onLost(made, "the connection was closed"));
        sendDue();
    }

    private void onLost(NetSocket lost, String reason) {
        if (socket != lost) {
            return;
        }
        socket = null;
        lost.close();
        unanswered.stream()
                .filter(each -> each.request.counted())
                .forEach(each -> tally.onError(target + ": " + reason));
        unanswered.clear();
        ConnectionRequests asked = requests;
        if (asked != null && asked.surviveReconnects()) {
            reconnect();
        } else if (asked != null) {
            finish(asked);
        }
    }

    private void reconnect() {
        if (requests == null) {
            return;
        }
        connect().onFailure(e -> {
            tally.onError(connectError);
            vertx.setTimer(RECONNECT_MILLIS, id -> reconnect());
        });
    }

    /** Why the last attempt to connect failed; empty if it succeeded. */
    String connectError() {
        return connectError;
    }

    // ---- requests

    /** Sends the requests when they are due. Completes when there are no more, and each one sent is answered or given up. */
    Future<Void> sendAll(ConnectionRequests asked, ResultCollector into) {
        Promise<Void> promise = Promise.promise();
        loop.runOnContext(begin -> {
            requests = asked;
            tally = into;
            done = promise;
            if (socket == null) {
                reconnect();
            } else {
                freeNanos = System.nanoTime();
                sendDue();
            }
        });
        return promise.future();
    }

    /** Sends what is due, as far as pipeline and socket allow. */
    void sendDue() {
        ConnectionRequests asked = requests;
        if (asked == null) {
            return;
        }
        long now = System.nanoTime();
        NetSocket to = socket;
        if (to != null) {
            sendDue(asked, to, now);
        }
        if (unanswered.isEmpty() && asked.nextDueNanos(now) == ConnectionRequests.NEVER) {
            finish(asked);
        }
    }

    private void sendDue(ConnectionRequests asked, NetSocket to, long now) {
        Buffer batch = Buffer.buffer();
        while (unanswered.size() < pressure.pipeline() && !to.writeQueueFull()) {
            long due = asked.nextDueNanos(now);
            if (due == ConnectionRequests.NEVER || due - now > 0) {
                break;
            }
            PlannedRequest request = asked.take(now);
            int bytes = text.append(request, batch);
            unanswered.add(new SentRequest(request, now));
            if (request.counted()) {
                tally.onSent(bytes, Math.min(now - due, now - freeNanos));
            }
            if (batch.length() >= BATCH_BYTES) {
                to.write(batch);
                batch = Buffer.buffer();
            }
        }
        if (batch.length() > 0) {
            to.write(batch);
        }
        if (to.writeQueueFull()) {
            to.drainHandler(drained -> sendDue());
        }
    }

    /** Called periodically. Closes a connection that has not answered within the timeout. */
    void check() {
        SentRequest oldest = unanswered.peek();
        NetSocket on = socket;
        ConnectionRequests asked = requests;
        if (oldest != null && on != null && asked != null) {
            long now = System.nanoTime();
            if (now - oldest.sentNanos >= pressure.timeoutNanos()) {
                onLost(on, "no answer within " + PlanDurations.describe(pressure.timeoutNanos()));
            } else if (asked.areAbandoned(now)) {
                onLost(on, "no answer before the end");
            }
        }
        sendDue();
    }

    private void finish(ConnectionRequests asked) {
        requests = null;
        tally.onUnsent(asked.unsentCount());
        done.complete();
    }

    // ---- answers

    private void onBytes(Buffer bytes) {
        readNanos = System.nanoTime();
        NetSocket on = socket;
        try {
            reader.read(bytes.getBytes());
            if (on != null && reader.hasEnded() && unanswered.isEmpty()) {
                // A stale or draining node lets its clients go. No request has failed.
                socket = null;
                on.close();
                reconnect();
            }
        } catch (NotHttpException e) {
            if (on != null) {
                onLost(on, "no HTTP: " + e.getMessage());
            }
        }
        sendDue();
    }

    private void onAnswer(int status, boolean waitAsked, long bytes) throws NotHttpException {
        if (unanswered.size() == pressure.pipeline()) {
            freeNanos = readNanos;
        }
        SentRequest answered = unanswered.poll();
        if (answered == null) {
            throw new NotHttpException("an answer that nobody asked for");
        }
        PlannedRequest request = answered.request;
        if (request.counted()) {
            tally.onAnswer(request.kind(), status, waitAsked, bytes, readNanos - request.dueNanos());
        }
    }
}
