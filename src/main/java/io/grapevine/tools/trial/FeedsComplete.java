package io.grapevine.tools.trial;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The change feed of a node has each change once and in order, and no others, unless it sends {@code reset}. So a
 * {@link Mirror} ends equal to its node.
 */
final class FeedsComplete extends Judge {

    /** A write to one of the {@link FollowedKeys}, all of whose writes go to the same node. */
    private record Sent(TestedNode node, long size, long nanos, @Nullable Sent previous) {

        /** When the write with this size was sent, which is this one or an earlier one. */
        long nanosOf(long earlierSize) {
            return size <= earlierSize || previous == null ? nanos : previous.nanosOf(earlierSize);
        }
    }

    private final Troubles troubles;
    private final Map<String, Sent> sent = new ConcurrentHashMap<>();

    FeedsComplete(Troubles troubles) {
        super("the change feed misses no change and invents none");
        this.troubles = troubles;
    }

    void onSending(String key, TestedNode node, long size, long nowNanos) {
        sent.put(key, new Sent(node, size, nowNanos, sent.get(key)));
    }

    /** The key gets no more writes, and may be removed. */
    void onGivenUp(String key) {
        sent.remove(key);
    }

    /**
     * Judges an event about a key.
     *
     * @param mirror still has the id of the event before this one
     * @param before what it had of the key
     */
    void onChange(Mirror mirror, FeedEvent event, @Nullable FeedEvent before, long nowNanos) {
        checked();
        TestedNode node = mirror.node();
        Sent last = sent.get(event.key());
        String text = "the feed of " + node + " sent " + event;
        if (!event.key().startsWith(mirror.prefix())) {
            fault(text + " to a client that follows " + mirror.prefix());
        } else if (!event.kind().equals("exists") && !follows(event.id(), mirror.lastId())) {
            fault(text + " after the id " + Reply.shown(mirror.lastId()) + ", and no reset between them");
        } else if (last == null) {
            return;
        } else if (event.isLive() && (event.size() < 1 || event.size() > last.size)) {
            fault(text + ", which no client has written");
        } else if (event.isGone()) {
            troubles.askLater(() -> {
                // An eviction that a node has missed reaches it as a removal.
                if (!troubles.wasFullBefore(nowNanos)
                        && !troubles.canLoseIfStrong(event.key(), Long.MIN_VALUE, nowNanos)) {
                    fault(text + ", although no client has removed it");
                }
            });
        } else if (before != null && node.equals(last.node) && event.size() > before.size() + 1) {
            // A node loads only the latest values after a restart, or when it is far behind in the Raft log. What
            // counts is its trouble since the missing write, because the events can arrive much later.
            long missingNanos = last.nanosOf(event.size() - 1);
            troubles.askLater(node, node, missingNanos, nowNanos, () -> fault(text + " after " + before
                    + ", but not the writes between them, which this node had answered"));
        }
    }

    /** An id is the name of the node's buffer, a hyphen and the number of the change. */
    private static boolean follows(String id, String earlier) {
        int start = id.indexOf('-') + 1;
        return id.matches("\\w+-\\d{1,18}") && earlier.matches("\\w+-\\d{1,18}")
                && earlier.startsWith(id.substring(0, start))
                && Long.parseLong(id.substring(start)) > Long.parseLong(earlier.substring(start));
    }

    void onMalformed(Mirror mirror, MalformedAnswerException e) {
        fault("the feed of " + mirror.node() + " sent " + e.getMessage());
    }

    /** @param difference between the mirror and its node when all is quiet; empty if there is none */
    void onCompared(Mirror mirror, String difference) {
        checked();
        if (!difference.isEmpty()) {
            fault("at the end, a mirror of " + mirror.node() + " and the node differ in " + difference);
        }
    }
}
