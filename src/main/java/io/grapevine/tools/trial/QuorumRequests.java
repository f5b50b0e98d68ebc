package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.List;

/** Sends a majority write to each node in turn, and then a quorum read of that key to all nodes. */
final class QuorumRequests implements Chore {

    private static final int REPLY_MILLIS = 5_000;
    private static final int PAUSE_MILLIS = 200;
    private static final int NO_ANSWER = 0;
    private static final String WAIT = "grapevine-wait: 2s";

    private final List<TestedNode> nodes;
    private final Credentials credentials;
    private final String prefix;
    private final OneMajority judge;
    private long roundCount;
    private volatile boolean isEnded;

    QuorumRequests(List<TestedNode> nodes, Credentials credentials, String prefix, OneMajority judge) {
        this.nodes = nodes;
        this.credentials = credentials;
        this.prefix = prefix;
        this.judge = judge;
    }

    @Override
    public void end() {
        isEnded = true;
    }

    @Override
    public List<String> problems() {
        return List.of();
    }

    @Override
    public void run() {
        try {
            do {
                runRound();
                Thread.sleep(PAUSE_MILLIS);
            } while (!isEnded);
        } catch (InterruptedException e) {
            // The trial ends.
        }
    }

    void runRound() {
        TestedNode writer = nodes.get((int) (roundCount % nodes.size()));
        String key = prefix + "quorum/" + ++roundCount;
        long beganNanos = System.nanoTime();
        if (status(writer, "PUT", key, "grapevine-acks: majority\r\n" + WAIT) == 201) {
            for (TestedNode reader : nodes) {
                int status = status(reader, "GET", key, "grapevine-read: majority\r\n" + WAIT);
                if (status == 200 || status == 404) {
                    judge.checked();
                }
                if (status == 404) {
                    judge.onMissed(key, writer, reader, nodes, beganNanos, System.nanoTime());
                }
            }
        }
        status(writer, "DELETE", key, WAIT);
    }

    private int status(TestedNode node, String method, String key, String headers) {
        String path = "/v1/entries/" + HttpProtocol.encode(key);
        Command command =
                Command.exactly(Reply.NOTHING, "HTTP", method, path, method.equals("PUT") ? "0" : "", headers);
        try (Connection connection =
                SocketConnection.http(node.http(), credentials, prefix).timeout(REPLY_MILLIS)) {
            connection.send(List.of(command), Ending.STAYS);
            Reply reply = connection.read(command);
            return reply.isError()
                    ? NO_ANSWER
                    : Integer.parseInt(reply.items().get(0).text());
        } catch (IOException e) {
            return NO_ANSWER;
        }
    }
}
