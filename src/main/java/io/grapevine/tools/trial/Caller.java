package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.List;

/** Calls a node for the trial itself: each time by a connection of its own, and not for longer than some seconds. */
final class Caller {

    private static final int ANSWER_MILLIS = 5_000;

    private final Credentials credentials;

    Caller(Credentials credentials) {
        this.credentials = credentials;
    }

    /** Returns the body of a successful answer. */
    String http(TestedNode.Address node, String method, String target) throws IOException {
        Reply reply = call(node, List.of("HTTP", method, target));
        if (reply.items().isEmpty() || !reply.items().get(0).text().startsWith("2")) {
            throw new IOException(reply.text() + (reply.items().isEmpty() ? "" : ": " + reply.items().get(1).text()));
        }
        return reply.items().get(1).text();
    }

    /** Returns the status of an answer. */
    int status(TestedNode.Address node, String method, String target) throws IOException {
        Reply reply = call(node, List.of("HTTP", method, target));
        return reply.items().isEmpty() ? 503 : Integer.parseInt(reply.items().get(0).text());
    }

    /** Runs a Redis command, over HTTP. */
    Reply redis(TestedNode.Address node, List<String> words) throws IOException {
        return call(node, words);
    }

    /** As {@link #redis}, for a command that has to succeed. */
    Reply require(TestedNode node, List<String> words) throws IOException {
        Reply reply = call(node.http(), words);
        if (reply.isError()) {
            throw new IOException(node + " answers " + words.get(0) + " " + words.get(1) + " with " + reply.text());
        }
        return reply;
    }

    private Reply call(TestedNode.Address node, List<String> words) throws IOException {
        Command command = new Command(words, "", reply -> true, call -> {});
        // No key begins like this, so all have the same form.
        try (SocketConnection connection = SocketConnection.http(node, credentials, "\0").timeout(ANSWER_MILLIS)) {
            connection.send(List.of(command), Ending.STAYS);
            return connection.read(command);
        }
    }
}
