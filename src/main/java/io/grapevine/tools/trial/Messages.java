package io.grapevine.tools.trial;

import io.grapevine.tools.trial.MessagesInOrder.Publication;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Publishes numbered messages, which {@link Subscriber}s get. */
final class Messages implements Workload {

    /** What goes through one node without a break: 1, 2, 3, … */
    private static final class Stream {

        private final String name;
        private long sent;
        private Publication last = new Publication(0, 0);
        private boolean isBroken;

        Stream(String name) {
            this.name = name;
        }
    }

    private final ClientContext client;
    private final Map<TestedNode, Stream> streams = new HashMap<>();
    private long made;

    Messages(ClientContext client) {
        this.client = client;
    }

    static String channel(KeySpaces keys) {
        return keys.plain() + "news";
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        Stream known = streams.get(pipeline.node());
        // Nobody knows when a message without an answer comes.
        Stream stream = known == null || known.isBroken ? new Stream(client.name() + "." + ++made) : known;
        streams.put(pipeline.node(), stream);
        long number = ++stream.sent;
        String message = MessagesInOrder.text(pipeline.node(), stream.name, number, stream.last);
        stream.last = new Publication(System.nanoTime(), Publication.UNANSWERED);
        pipeline.add(new Command(List.of("PUBLISH", channel(client.keys()), message), "a number", reply -> reply.kind() == Reply.Kind.NUMBER, call -> {
            stream.isBroken |= call.reply() == null;
            if (stream.sent == number) {
                stream.last = new Publication(call.beganNanos(), call.endedNanos());
            }
        }));
    }
}
