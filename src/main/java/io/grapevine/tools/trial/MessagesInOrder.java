package io.grapevine.tools.trial;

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

    /**
     * When a node took a message: between the request and its reply, which other commands of the pipeline can delay by seconds.
     *
     * @param toNanos {@link #UNANSWERED} if the client sent the next message before it had the reply
     */
    record Publication(long fromNanos, long toNanos) {

        static final long UNANSWERED = Long.MIN_VALUE;
    }

    /** @param previous of the message before this one. A client may publish nothing at a node for minutes, so a gap can show long after the loss */
    static String text(TestedNode node, String stream, long number, Publication previous) {
        return stream + "/" + number + "/" + previous.fromNanos + "/" + previous.toNanos + "/" + node.name();
    }

    /** The number of the last message of each stream that a subscriber has got. For its thread. */
    static Map<String, Long> memory() {
        return new LinkedHashMap<>();
    }

    /** @param last of the subscriber, from {@link #memory} */
    void onMessage(TestedNode node, String text, Map<String, Long> last) {
        checked();
        String[] parts = text.split("/", 5);
        long number = parts.length < 5 ? -1 : Long.parseLong(parts[1]);
        Long before = number < 0 ? null : last.put(parts[0], number);
        if (number < 0 || before != null && number <= before) {
            fault("a subscriber at " + node + " got the message " + text + " after number " + before);
        } else if (before != null && number > before + 1) {
            long fromNanos = Long.parseLong(parts[2]);
            long answeredNanos = Long.parseLong(parts[3]);
            long nowNanos = System.nanoTime();
            // A node runs a pipeline in order, so it took the lost message before the one that has just arrived.
            long toNanos = answeredNanos == Publication.UNANSWERED ? nowNanos : answeredNanos;
            troubles.askLater(new TestedNode(parts[4], node.http(), null), node, fromNanos, toNanos + SPREAD_NANOS, () -> fault(String.format(Locale.ROOT,
                    "a subscriber at %s got message %d of %s after number %d; the last lost one was published at %s between %.1f and %.1f s earlier",
                    node, number, parts[0], before, parts[4], (nowNanos - toNanos) / 1e9, (nowNanos - fromNanos) / 1e9)));
        }
        if (last.size() > MAX_STREAMS) {
            last.remove(last.keySet().iterator().next());
        }
    }
}
