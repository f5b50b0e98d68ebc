package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import io.grapevine.node.Readiness;
import io.grapevine.node.RosterReport;
import io.grapevine.node.Staleness;
import io.grapevine.ops.admin.RefusedOperationException.Category;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the surviving nodes continue without a lost majority: first the seats of merged keys, then the voters of strong
 * keys. Each step is skipped where a majority exists, so the operation can be repeated. If an earlier recovery
 * has left conflicting histories of strong keys, it keeps that of this node.
 */
final class ClusterRecovery {

    private static final String CHECK = "check-recover";
    private static final String RECOVER = "recover";
    private static final long POLL_MILLIS = 100;
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final String RISK_OF_SEATS = "Merged keys keep what the surviving nodes have. Writes and removals"
            + " that only the other nodes have are lost. If those still run behind a partition, both sides answer"
            + " without the stale mark until they meet.";
    private static final String LOCK_PAUSE = "Some lock holders may be unknown, so locks are granted again only after"
            + " the longest lock TTL in use, between 30 s and 5 minutes.";

    private final Vertx vertx;
    private final NodeDriver driver;
    private final MemberCalls calls;
    private final RaftGroup strong;

    ClusterRecovery(Vertx vertx, NodeDriver driver, MemberCalls calls, RaftGroup strong) {
        this.vertx = vertx;
        this.driver = driver;
        this.calls = calls;
        this.strong = strong;
        calls.handle(CHECK, request -> JsonObject.of("living", JsonLists.of(List.copyOf(roster().living()))));
        calls.handle(RECOVER, request -> giveUpSeats(JsonLists.texts(request, "lost")));
    }

    // ---- on each member

    private JsonObject giveUpSeats(List<String> lost) {
        driver.run((node, now) -> node.recover(now, lost));
        driver.report(new NodeEvent(
                NodeEvent.Level.WARN,
                "majority-recovered",
                "an operator has given up " + (lost.isEmpty() ? "the missing nodes" : String.join(", ", lost))));
        return new JsonObject();
    }

    // ---- on the node that the operator has called

    Future<RecoveryResult> recover(boolean isConfirmed) {
        return calls.callAll(CHECK, new JsonObject()).compose(checks -> {
            RosterReport roster = roster();
            refuseIfUnsettled(roster, checks);
            RecoveryResult plan = plan(roster);
            if (!isConfirmed || !plan.isNeeded()) {
                return Future.succeededFuture(plan);
            }
            Future<?> seats = roster.hasMajority()
                    ? Future.succeededFuture()
                    : calls.callAll(RECOVER, JsonObject.of("lost", JsonLists.of(roster.lostSeats())));
            return seats.compose(done -> finish(plan, false, driver.nanos() + WAIT_NANOS))
                    .map(served -> plan.asRecovered());
        });
    }

    private void refuseIfUnsettled(RosterReport roster, Replies<MemberCalls.Reply> checks) {
        if (!roster.isConnected()) {
            throw new RefusedOperationException(
                    Category.CONFLICT, "this node is disconnected from its cluster; connect it, or call another node");
        }
        if (staleness() == Staleness.LOADING && roster.living().size() == 1) {
            throw unavailable("this node is still starting, and may yet find the others; try again in a few seconds");
        }
        if (!checks.silent().isEmpty()) {
            throw unavailable("no answer from " + String.join(", ", checks.silent()) + ", although not marked dead"
                    + " yet. They may only be slow, so nothing was changed; try again in a few seconds");
        }
        checks.replies().forEach((member, reply) -> {
            List<String> alive = JsonLists.texts(reply.body(), "living").stream()
                    .filter(roster.lostSeats()::contains)
                    .toList();
            if (!alive.isEmpty()) {
                throw new RefusedOperationException(
                        Category.CONFLICT,
                        member + " still reaches " + String.join(", ", alive) + ", so nothing was changed."
                                + " Repair the network, or try again in a few seconds");
            }
        });
    }

    private RecoveryResult plan(RosterReport roster) {
        Set<String> lost = new TreeSet<>(roster.lostSeats());
        List<String> risks = new ArrayList<>();
        if (!roster.hasMajority()) {
            risks.add(RISK_OF_SEATS);
        }
        boolean isChoice = false;
        if (strong.lacksLeader()) {
            RaftGroup.Generation next = strong.forceGeneration(false);
            isChoice = next.isChoice();
            lost.addAll(next.missing());
            risks.add("Strong keys and locks: " + next.text());
            risks.add(LOCK_PAUSE);
        }
        return new RecoveryResult(false, List.copyOf(roster.living()), List.copyOf(lost), risks, isChoice);
    }

    /**
     * Forces one new generation if the voters cannot elect a leader, and waits until this node serves all keys.
     *
     * @param isForced whether that generation has been requested
     */
    private Future<Void> finish(RecoveryResult plan, boolean isForced, long deadlineNanos) {
        boolean forces = !isForced && strong.lacksLeader();
        if (forces && !plan.isChoice() && strong.forceGeneration(false).isChoice()) {
            return Future.failedFuture(new RefusedOperationException(
                    Category.CONFLICT,
                    "the nodes have just found conflicting histories of strong keys, and none was chosen."
                            + " Repeat the command without --confirm to see them"));
        }
        RaftGroup.Generation next = forces ? strong.forceGeneration(true) : null;
        String obstacle = next == null || next.isPossible() ? obstacle() : "strong keys wait: " + next.text();
        if (obstacle == null) {
            return Future.succeededFuture();
        }
        if (driver.nanos() - deadlineNanos >= 0) {
            return Future.failedFuture(unavailable("the recovery is not complete, and can be repeated; " + obstacle));
        }
        boolean hasForced = isForced || next != null && next.isPossible();
        return vertx.timer(POLL_MILLIS, TimeUnit.MILLISECONDS).compose(due -> finish(plan, hasForced, deadlineNanos));
    }

    /** Why this node does not serve all keys yet; null if it does. */
    private @Nullable String obstacle() {
        Readiness readiness = driver.call(Node::readiness);
        Staleness staleness = staleness();
        if (strong.lacksLeader()) {
            return "strong keys have no leader yet";
        } else if (staleness.isStale()) {
            return staleness.reason();
        }
        return readiness.ready() ? null : "this node is not ready: " + readiness.reason();
    }

    private Staleness staleness() {
        return driver.staleness().reported(driver.nanos());
    }

    private RosterReport roster() {
        return driver.call((node, now) -> RosterReport.of(node));
    }

    private static RefusedOperationException unavailable(String message) {
        return new RefusedOperationException(Category.UNAVAILABLE, message);
    }
}
