package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * While no node has trouble, all sentinels name the same node. A node that knows no leader of the strong keys cannot
 * name it. That is the only sign of a cut that blocks TCP alone.
 */
final class SentinelsAgree extends Judge {

    private static final int EVERY_MILLIS = 250;
    private static final int ANSWER_MILLIS = 1_000;
    /** They are asked one after the other, so a switch in between shows as a short difference. */
    private static final long SWITCH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Troubles troubles;
    private final Set<TestedNode> withoutLeader = ConcurrentHashMap.newKeySet();
    private volatile boolean isEnded;

    SentinelsAgree(Troubles troubles) {
        super("all sentinels name the same node");
        this.troubles = troubles;
    }

    /** Asks these sentinels until {@link #end} is called. */
    void watch(List<TestedNode.Address> sentinels, Credentials credentials) {
        long agreedNanos = System.nanoTime();
        try {
            while (!isEnded && !sentinels.isEmpty()) {
                Map<TestedNode.Address, String> named = new LinkedHashMap<>();
                sentinels.forEach(sentinel -> named.put(sentinel, ask(sentinel, credentials)));
                checked();
                long now = System.nanoTime();
                if (agree(named.values())) {
                    agreedNanos = now;
                } else if (now - agreedNanos > SWITCH_NANOS) {
                    troubles.askLater(agreedNanos, now, () -> fault("the sentinels kept disagreeing: " + named));
                    agreedNanos = now;
                }
                Thread.sleep(EVERY_MILLIS);
            }
        } catch (InterruptedException e) {
            // The trial ends.
        }
    }

    /** Takes a node's answer to {@code GET /v1/cluster}. */
    void onView(TestedNode node, @Nullable Object view) {
        if (lacksLeader(view)) {
            withoutLeader.add(node);
        } else {
            withoutLeader.remove(node);
        }
    }

    /** Whether a node has strong keys, and knows no leader. */
    static boolean lacksLeader(@Nullable Object view) {
        Object strong = Json.field(view, "strong");
        return !Json.items(strong, "prefixes").isEmpty() && Json.field(strong, "leader") == null;
    }

    /** Whether the sentinels name one node. For each node without a leader, one of them may name nobody. */
    boolean agree(Collection<String> named) {
        return named.stream().filter(id -> !id.isEmpty()).distinct().count() == 1
                && Collections.frequency(named, "") <= withoutLeader.size();
    }

    void end() {
        isEnded = true;
    }

    /** The id of the node that a sentinel names; empty if it names none, or does not answer. */
    private static String ask(TestedNode.Address sentinel, Credentials credentials) {
        Command masters = new Command(List.of("SENTINEL", "MASTERS"), "", reply -> true, call -> {});
        try (SocketConnection connection = SocketConnection.redis(sentinel, credentials).timeout(ANSWER_MILLIS)) {
            connection.send(List.of(masters), Ending.STAYS);
            List<String> fields = connection.read(masters).items().stream().limit(1).flatMap(first -> first.items().stream()).map(Reply::text).toList();
            return fields.contains("runid") && fields.get(fields.indexOf("flags") + 1).equals("master") ? fields.get(fields.indexOf("runid") + 1) : "";
        } catch (IOException e) {
            return "";
        }
    }
}
