package io.grapevine.trial;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Each message comes once, and those of a client in their order. */
final class MessagesInOrder extends Judge {

    /** Streams of messages that a subscriber remembers. Those that were broken off come no more. */
    private static final int MAX_STREAMS = 10_000;
    /** Later than that, a node drops what others sent while they were cut off. */
    private static final long SPREAD_NANOS = 5_000_000_000L;

    record Received(long number, long nanos) {}

    private final Troubles troubles;

    MessagesInOrder(Troubles troubles) {
        super("each message comes once, and those of a client in their order");
        this.troubles = troubles;
    }

    static String text(TestedNode node, String stream, long number) {
        return stream + "/" + number + "/" + node.name();
    }

    /** The last message of each stream that a subscriber has got. For its thread. */
    static Map<String, Received> memory() {
        return new LinkedHashMap<>();
    }

    /** @param last of the subscriber, from {@link #memory} */
    void onMessage(TestedNode node, String text, Map<String, Received> last) {
        checked();
        String[] parts = text.split("/", 3);
        long number = parts.length < 3 ? -1 : Long.parseLong(parts[1]);
        long now = System.nanoTime();
        Received previous = number < 0 ? null : last.put(parts[0], new Received(number, now));
        Long before = previous == null ? null : previous.number;
        if (number < 0 || before != null && number <= before) {
            fault("a subscriber at " + node + " got the message " + text + " after number " + before);
        } else if (previous != null && number > previous.number + 1) {
            troubles.askLater(new TestedNode(parts[2], node.http(), null), node, now - SPREAD_NANOS, now,
                    () -> fault(String.format(Locale.ROOT, "a subscriber at %s got the message %s %.1f s after number %d: others are lost",
                            node, text, (now - previous.nanos) / 1e9, previous.number)));
        }
        if (last.size() > MAX_STREAMS) {
            last.remove(last.keySet().iterator().next());
        }
    }
}
