package io.grapevine.ops.admin;

import io.grapevine.base.Origin;
import io.grapevine.crdt.DotView;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.node.Node;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this node has the merged writes of its cluster: a majority of the members answers now, and this
 * node has seen the writes that they report. Readiness does not show that, because a node that is cut off stays ready.
 */
final class FreshnessCheck {

    private static final String SEEN = "seen-writes";
    /** A member reports on itself, and on at most so many nodes that are gone but whose entries it still has. */
    private static final int MAX_GONE_ORIGINS = 64;
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_MILLIS = 20;

    /** A member has seen {@code count} of the writes of an origin, the last of which has the number {@code highest}. */
    private record Seen(String member, Origin origin, long highest, long count) {}

    private final NodeDriver driver;
    private final MemberCalls calls;

    FreshnessCheck(NodeDriver driver, MemberCalls calls) {
        this.driver = driver;
        this.calls = calls;
        calls.handle(SEEN, request -> driver.call((node, now) -> new JsonObject().put("seen", report(node))));
    }

    private static JsonArray report(Node node) {
        DotView dots = node.map().dots();
        Origin self = node.map().self();
        Stream<Origin> gone = dots.origins().stream()
                .filter(origin -> !origin.equals(self) && !node.members().isPeer(origin) && !dots.isArchived(origin));
        JsonArray rows = new JsonArray();
        Stream.concat(Stream.of(self), gone.limit(MAX_GONE_ORIGINS)).forEach(origin ->
                rows.add(JsonArray.of(origin.high(), origin.low(), dots.highest(origin), dots.seen(origin).size())));
        return rows;
    }

    /** Asks all members what they have seen. To be called on an event loop. */
    Future<Replies<MemberCalls.Reply>> ask() {
        return calls.callAll(SEEN, new JsonObject());
    }

    /** Blocks until this node has what the members have reported. Returns null then, and otherwise the obstacle. */
    @Nullable String await(Replies<MemberCalls.Reply> replies) throws InterruptedException {
        if (!driver.<Boolean>call((node, now) -> node.roster().isMajority(replies.replies().keySet()::contains))) {
            int reachedCount = replies.replies().size();
            int memberCount = driver.call((node, now) -> node.roster().members().size());
            return "this node reaches only " + reachedCount + " of " + memberCount + " members, so it may be cut off";
        }
        List<Seen> missing = new ArrayList<>();
        for (Map.Entry<String, MemberCalls.Reply> reply : replies.replies().entrySet()) {
            if (!reply.getKey().equals(driver.name())) {
                decode(reply.getKey(), reply.getValue().body().getJsonArray("seen"), missing);
            }
        }
        long beganNanos = System.nanoTime();
        while (true) {
            driver.run((node, now) -> missing.removeIf(seen -> hasSeen(node.map().dots(), seen)));
            if (missing.isEmpty()) {
                return null;
            } else if (System.nanoTime() - beganNanos > WAIT_NANOS) {
                return "this node lacks writes that " + missing.get(0).member() + " has";
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static void decode(String member, JsonArray rows, List<Seen> into) {
        for (int i = 0; i < rows.size(); i++) {
            JsonArray row = rows.getJsonArray(i);
            into.add(new Seen(member, new Origin(row.getLong(0), row.getLong(1)), row.getLong(2), row.getLong(3)));
        }
    }

    private static boolean hasSeen(DotView dots, Seen seen) {
        return seen.count() == 0 || dots.seen(seen.origin(), 1, seen.highest()).size() >= seen.count();
    }
}
