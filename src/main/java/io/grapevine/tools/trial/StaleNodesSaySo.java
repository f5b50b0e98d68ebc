package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that sees no majority of the members marks its answers as stale, and a healthy cluster marks none. */
final class StaleNodesSaySo extends Judge {

    /** A node may be stale for so long after the last trouble, while it catches up. */
    private static final long CATCH_UP_NANOS = 30_000_000_000L;
    /** Between two views that are so close, a node cannot have found its peers and declared them dead again. */
    private static final long CLOSE_NANOS = 1_000_000_000L;

    private final Troubles troubles;
    private final Map<TestedNode, Long> staleSinceNanos = new HashMap<>();
    /** When each node last showed no majority, if it then gave an answer without the mark. */
    private final Map<TestedNode, Long> unmarkedNanos = new HashMap<>();

    StaleNodesSaySo(Troubles troubles) {
        super("a node without a majority marks its answers as stale, and a healthy one does not");
        this.troubles = troubles;
    }

    /** Whether a node's view of its cluster obliges it to mark its answers. */
    static boolean lacksMajority(@Nullable Object view) {
        Object roster = Json.field(view, "roster");
        if (roster != null) {
            return Json.text(roster, "majority").equals("false");
        }
        // Releases without a roster count the members that they have seen, and still older ones mark no answers.
        List<String> states = Json.items(view, "members").stream()
                .map(member -> Json.text(member, "state"))
                .filter(state -> !state.equals("left"))
                .toList();
        return 2 * states.stream().filter(state -> state.equals("dead")).count() >= Math.max(1, states.size());
    }

    synchronized void onView(TestedNode node, @Nullable Object view, long nowNanos) {
        checked();
        Long unmarked = unmarkedNanos.remove(node);
        if (unmarked != null && nowNanos - unmarked < CLOSE_NANOS && lacksMajority(view)) {
            fault(node + " showed that it has no majority, but answered a read without Grapevine-Stale");
        }
        Object reason = Json.field(Json.field(view, "self"), "stale");
        long since = staleSinceNanos.computeIfAbsent(node, fresh -> nowNanos);
        if (reason == null) {
            staleSinceNanos.remove(node);
        } else if (nowNanos - since > CATCH_UP_NANOS) {
            staleSinceNanos.remove(node);
            troubles.askLater(since, nowNanos, () -> fault(node + " stayed stale (" + reason + ") without a cause"));
        }
    }

    /** @param viewedNanos when the node was asked for the view that {@linkplain #lacksMajority lacked a majority} */
    synchronized void onUnmarkedRead(TestedNode node, long viewedNanos) {
        unmarkedNanos.put(node, viewedNanos);
    }
}
