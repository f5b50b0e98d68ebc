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

    private final Troubles troubles;

    MessagesInOrder(Troubles troubles) {
        super("each message comes once, and those of a client in their order");
        this.troubles = troubles;
    }

    /** @param previousNanos when the message before this one was published. A client may publish nothing at a node for minutes, so a gap can show long after the loss */
    static String text(TestedNode node, String stream, long number, long previousNanos) {
        return stream + "/" + number + "/" + previousNanos + "/" + node.name();
    }

    /** The number of the last message of each stream that a subscriber has got. For its thread. */
    static Map<String, Long> memory() {
        return new LinkedHashMap<>();
    }

    /** @param last of the subscriber, from {@link #memory} */
    void onMessage(TestedNode node, String text, Map<String, Long> last) {
        checked();
        String[] parts = text.split("/", 4);
        long number = parts.length < 4 ? -1 : Long.parseLong(parts[1]);
        Long before = number < 0 ? null : last.put(parts[0], number);
        if (number < 0 || before != null && number <= before) {
            fault("a subscriber at " + node + " got the message " + text + " after number " + before);
        } else if (before != null && number > before + 1) {
            long publishedNanos = Long.parseLong(parts[2]);
            double ageSeconds = (System.nanoTime() - publishedNanos) / 1e9;
            troubles.askLater(new TestedNode(parts[3], node.http(), null), node, publishedNanos, publishedNanos + SPREAD_NANOS,
                    () -> fault(String.format(Locale.ROOT, "a subscriber at %s got message %d of %s after number %d; the last lost one was published at %s %.1f s earlier",
                            node, number, parts[0], before, parts[3], ageSeconds)));
        }
        if (last.size() > MAX_STREAMS) {
            last.remove(last.keySet().iterator().next());
        }
    }
}
