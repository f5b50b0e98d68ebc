package io.grapevine.tools.cli;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * An idempotent request that goes to one node after the other at a fixed interval, until one of them replies with success or 409. Earlier attempts stay open,
 * so neither a node that hangs nor a slow link makes the request miss its deadline.
 */
final class HedgedRequest {

    static final int NO_ANSWER = 0;

    private record Reply(String node, int status) {}

    private final ClusterClient client;
    private final NodeRequest request;
    private final long intervalMillis;
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private int attemptCount;

    HedgedRequest(ClusterClient client, NodeRequest request, long intervalMillis) {
        this.client = client;
        this.request = request;
        this.intervalMillis = intervalMillis;
    }

    /** Returns the status of the reply, or {@link #NO_ANSWER} after the timeout. */
    int send(long timeoutMillis) throws InterruptedException {
        long beganNanos = System.nanoTime();
        List<String> nodes = client.nodes();
        int first = nodes.indexOf(client.node());
        for (long leftMillis = timeoutMillis; leftMillis > 0; leftMillis = timeoutMillis - (System.nanoTime() - beganNanos) / 1_000_000) {
            String node = nodes.get((first + attemptCount++) % nodes.size());
            Thread attempt = new Thread(() -> sendTo(node), "hedged-request");
            attempt.setDaemon(true);
            attempt.start();
            Reply reply = replies.poll(Math.min(intervalMillis, leftMillis), TimeUnit.MILLISECONDS);
            if (reply != null) {
                client.prefer(reply.node);
                return reply.status;
            }
        }
        return NO_ANSWER;
    }

    int attemptCount() {
        return attemptCount;
    }

    private void sendTo(String node) {
        try (Answer answer = client.at(node, client.timeoutMillis()).send(request)) {
            if (answer.status() < 300 || answer.status() == 409) {
                replies.add(new Reply(node, answer.status()));
            }
        } catch (CommandFailure e) {
            // The next attempt goes to the next node.
        }
    }
}
