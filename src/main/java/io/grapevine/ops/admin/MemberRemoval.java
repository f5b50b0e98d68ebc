package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.node.Node;
import io.grapevine.node.RosterReport;
import io.grapevine.ops.admin.RefusedOperationException.Category;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes all members forget one that is gone for good, and takes its vote away if it is a voter.
 *
 * <p>Dead members count towards majorities, so that only one side of a partition finds one. Forgetting a member that is merely cut off would defeat that. So it
 * is refused while any member sees it alive, while strong keys have no leader, and on the smaller side of a possible partition.
 */
final class MemberRemoval {

    private static final String CHECK = "check-forget";
    private static final String FORGET = "forget";
    private static final long POLL_MILLIS = 50;
    /** How long the leader may take to remove a voter. */
    private static final long VOTER_WAIT_MILLIS = 10_000;

    private final Vertx vertx;
    private final NodeDriver driver;
    private final MemberCalls calls;
    private final RaftGroup strong;
    private final LocalNode local;

    MemberRemoval(Vertx vertx, NodeDriver driver, MemberCalls calls, RaftGroup strong, LocalNode local) {
        this.vertx = vertx;
        this.driver = driver;
        this.calls = calls;
        this.strong = strong;
        this.local = local;
        calls.handle(CHECK, request -> check(request.getString("name")));
        calls.handle(FORGET, request -> forgetHere(request.getString("name")));
    }

    // ---- on each member

    private JsonObject check(String name) {
        MemberRecord member = find(name);
        boolean isSeed = member != null && driver.<Boolean>call((node, now) -> node.members().isMissingSeed(now, member.gossip()));
        boolean isAbsent = driver.<Boolean>call((node, now) -> node.roster().isAbsent(name));
        return new JsonObject().put("known", member != null || isVoter(name) || roster().row(name) != null)
                .put("alive", isAlive(name)).put("seed", isSeed).put("absent", isAbsent)
                .put("namedVoter", local.namedVoters().contains(name));
    }

    private JsonObject forgetHere(String name) {
        return new JsonObject().put("forgotten", driver.<Boolean>call((node, now) -> {
            if (isAlive(name)) {
                return false;
            }
            if (isVoter(name)) {
                strong.retireVoter(name);
            }
            node.forgetMember(now, name);
            return true;
        }));
    }

    private @Nullable MemberRecord find(String name) {
        return driver.call(Node::view).members().stream().filter(member -> member.name().equals(name)).findFirst().orElse(null);
    }

    private RosterReport roster() {
        return driver.call((node, now) -> RosterReport.of(node));
    }

    private boolean isAlive(String name) {
        return driver.<Boolean>call((node, now) -> node.members().living().stream().anyMatch(member -> member.name().equals(name)));
    }

    private boolean isVoter(String name) {
        List<String> voters = strong.voters();
        return voters != null && voters.contains(name);
    }

    // ---- on the node that the operator has called

    /** @param isForced whether to go on although most members are down */
    Future<ForgetResult> forget(String name, boolean isForced) {
        JsonObject arguments = new JsonObject().put("name", name);
        boolean wasVoter = isVoter(name);
        return calls.callAll(CHECK, arguments).compose(checks -> {
            refuseIfUnsafe(name, checks, isForced);
            return calls.callAll(FORGET, arguments).compose(replies -> {
                if (!those(replies, "forgotten").equals(List.copyOf(replies.replies().keySet()))) {
                    throw conflict(name + " has just come back, so it stays a member");
                }
                return awaitRemovalOfVoter(name, VOTER_WAIT_MILLIS).map(done -> new ForgetResult(name, those(replies, "forgotten"), replies.unreached(),
                        note(name, wasVoter, !those(checks, "absent").isEmpty(), !those(checks, "seed").isEmpty())));
            });
        });
    }

    private void refuseIfUnsafe(String name, Replies<MemberCalls.Reply> checks, boolean isForced) {
        List<String> seeingAlive = those(checks, "alive");
        if (those(checks, "known").isEmpty()) {
            throw new RefusedOperationException(Category.UNKNOWN, "no member is named " + name + "; 'grapevine cluster' lists the members");
        }
        if (!driver.<Boolean>call((node, now) -> node.connected())) {
            throw conflict("this node is disconnected from its cluster; call another node");
        }
        if (!seeingAlive.isEmpty()) {
            throw conflict(name + " is alive, as seen by " + String.join(", ", seeingAlive)
                    + ". Stop it first. If it has just crashed, try again when 'grapevine cluster' shows it as dead");
        }
        if (!those(checks, "namedVoter").isEmpty()) {
            throw conflict(name + " is listed in strong.voters on " + String.join(", ", those(checks, "namedVoter"))
                    + ". Start a new node with that name, or change strong.voters and restart the nodes first");
        }
        if (strong.lacksLeader()) {
            throw conflict("strong keys have no leader, so " + name + " may have writes that the others lack."
                    + " Ask the missing nodes first, because they may still serve, and start them if they are down."
                    + " Only if they are lost for good, run 'grapevine recover'");
        }
        RosterReport roster = roster();
        if (roster.needsForce() && !isForced) {
            long voteCount = roster.voteCount();
            String reached = voteCount == 0
                    ? "no member that votes"
                    : "only " + voteCount + " of " + (voteCount + roster.missingCount()) + " members";
            throw conflict("this node reaches " + reached + ", so it may be the one that is cut off. If the others"
                    + " are really gone, repeat with 'grapevine forget --force'");
        }
    }

    private Future<Void> awaitRemovalOfVoter(String name, long leftMillis) {
        if (!isVoter(name)) {
            return Future.succeededFuture();
        }
        if (leftMillis <= 0) {
            return Future.failedFuture(new RefusedOperationException(Category.UNAVAILABLE,
                    name + " is no longer a member, but the leader has not removed it from the voters yet. Look at 'grapevine cluster', and try again"));
        }
        return vertx.timer(POLL_MILLIS, TimeUnit.MILLISECONDS).compose(due -> awaitRemovalOfVoter(name, leftMillis - POLL_MILLIS));
    }

    private String note(String name, boolean wasVoter, boolean wasAbsent, boolean isSeed) {
        List<String> sentences = new ArrayList<>();
        List<String> voters = strong.voters();
        if (wasVoter && voters != null) {
            sentences.add("The voters are now " + String.join(", ", voters) + ".");
        }
        if (voters != null && driver.<Integer>call((node, now) -> node.roster().members().size()) == 2) {
            sentences.add("With two nodes, strong keys cannot survive both a failure and a network partition: add a third node.");
        }
        if (wasAbsent) {
            sentences.add("Entries that have expired since it was lost stay expired, even if " + name
                    + " has renewed them.");
        }
        if (isSeed) {
            sentences.add("Remove the address of " + name + " from gossip.seeds before the next restart.");
        }
        return String.join(" ", sentences);
    }

    /** The members whose replies have a flag set. */
    private static List<String> those(Replies<MemberCalls.Reply> replies, String flag) {
        return replies.replies().entrySet().stream().filter(reply -> reply.getValue().body().getBoolean(flag, false)).map(Map.Entry::getKey).toList();
    }

    private static RefusedOperationException conflict(String message) {
        return new RefusedOperationException(Category.CONFLICT, message);
    }
}
