package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates, replaces and removes a key at one node, and reads it at the others right after each unmarked write. */
final class ReadsAfterWrites implements Chore {

    private static final int REPLY_MILLIS = 5_000;
    private static final int PAUSE_MILLIS = 200;
    /** Each node has such a writer, so reading at all nodes would take a quadratic number of requests. */
    private static final int MAX_READERS = 4;
    /** Makes a value too long for a datagram, so that it travels over TCP. */
    private static final String PADDING = "x".repeat(70_000);

    private final TestedNode writer;
    private final List<TestedNode> nodes;
    private final Credentials credentials;
    private final String prefix;
    private final UnmarkedIsCurrent judge;
    private final List<TestedNode> readers;
    private long roundCount;
    private volatile boolean isEnded;

    ReadsAfterWrites(
            TestedNode writer,
            List<TestedNode> nodes,
            Credentials credentials,
            String prefix,
            UnmarkedIsCurrent judge) {
        this.writer = writer;
        this.nodes = nodes;
        this.credentials = credentials;
        this.prefix = prefix;
        this.judge = judge;
        this.readers = new ArrayList<>(nodes);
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

    /** A write without an answer may still run later, so a round ends at the first one that is not acknowledged. */
    void runRound() {
        String key = prefix + "current/" + nodes.indexOf(writer) + "-" + ++roundCount;
        for (String value : List.of("first", roundCount % 4 == 0 ? "second" + PADDING : "second", "")) {
            UnmarkedIsCurrent.Write write = new UnmarkedIsCurrent.Write(key, value, writer, System.nanoTime());
            Reply reply = call(writer, value.isEmpty() ? "DELETE" : "PUT", key, value);
            if (reply == null || !reply.text().startsWith("HTTP 2")) {
                call(writer, "DELETE", key, "");
                return;
            }
            Collections.rotate(readers, 1);
            readers.stream().limit(MAX_READERS).forEach(reader -> read(write, reader));
        }
    }

    private void read(UnmarkedIsCurrent.Write write, TestedNode reader) {
        Reply reply = call(reader, "GET", write.key(), "");
        if (reply != null) {
            String found =
                    reply.text().equals("HTTP 404") ? "" : reply.items().get(1).text();
            judge.onRead(write, reader, found, nodes, System.nanoTime());
        }
    }

    /** Returns null for a marked answer, an error, or none. */
    private @Nullable Reply call(TestedNode node, String method, String key, String value) {
        // The cluster's default TTL may be shorter than a round.
        String target = "/v1/entries/" + HttpProtocol.encode(key) + (method.equals("PUT") ? "?ttl=1h" : "");
        Command command = Command.exactly(Reply.NOTHING, "HTTP", method, target, value);
        try (SocketConnection connection =
                SocketConnection.http(node.http(), credentials, prefix).timeout(REPLY_MILLIS)) {
            connection.send(List.of(command), Ending.STAYS);
            Reply reply = connection.read(command);
            return reply.isError() || connection.wasStale() ? null : reply;
        } catch (IOException e) {
            return null;
        }
    }
}
