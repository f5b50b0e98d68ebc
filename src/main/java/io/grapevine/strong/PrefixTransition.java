package io.grapevine.strong;

import io.grapevine.node.NodeEvent;
import io.grapevine.node.strong.WithheldEntries;
import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.strong.leader.Leader;
import io.grapevine.strong.leader.PrefixChanges;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Outcome;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.SeenWrites;
import io.grapevine.strong.wire.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What each node does while the leader's {@link PrefixChanges} put a prefix in force: it reports the merged writes that
 * it has seen under the prefix, keeps clients waiting, and ends the merged entries that the log has replaced. Used
 * under the node's lock.
 */
final class PrefixTransition {

    private record Wait(long sinceNanos, Consumer<Boolean> onEnd) {}

    private final EngineHost host;
    private final StrongState state;
    private final Mailbox mailbox;
    private final Replica replica;
    private final LeaderTracker tracker;
    private final RequestClient client;
    private final List<Wait> waits = new ArrayList<>();
    /** Null until it has been reported for the prefixes that are frozen now. */
    private @Nullable SeenWrites seen;
    private boolean awaitsBarrier;

    PrefixTransition(EngineHost host, StrongState state, Mailbox mailbox, Replica replica, LeaderTracker tracker,
            RequestClient client) {
        this.host = host;
        this.state = state;
        this.mailbox = mailbox;
        this.replica = replica;
        this.tracker = tracker;
        this.client = client;
    }

    /** @param onEnd gets true when the prefixes in force have changed, and false if no change is in sight */
    void await(Consumer<Boolean> onEnd) {
        if (isBlocked()) {
            onEnd.accept(false);
        } else {
            waits.add(new Wait(host.clock().nanos(), onEnd));
        }
    }

    /** The log has changed the prefixes that are frozen or in force. */
    void onChange() {
        seen = null;
        host.requestReview();
        if (state.prefixes().frozen().isEmpty()) {
            host.report(NodeEvent.Level.INFO, "strong-prefixes", "keys with these prefixes are strong: "
                    + state.prefixes().active().stream().map(KeyPrefixes::describe).toList());
            end(any -> true, true);
        }
    }

    /** Tells the leader which writes to frozen prefixes this node has: at once, and again at each tick in case the message was lost. */
    void reportSeen(Status own, boolean isTick) {
        List<String> frozen = state.prefixes().frozen();
        RequestClient.Target leader = tracker.target();
        if (frozen.isEmpty() || leader == null || !own.hasEntries() || !replica.hasState()) {
            return;
        }
        SeenWrites writes = seen == null ? SeenWrites.of(host.map(), frozen) : seen;
        Leader local = replica.leader();
        if (local != null) {
            if (seen == null) {
                host.requestReview();
            }
            local.prefixes().onSeen(leader.origin(), new SeenWrites(frozen, new TreeMap<>()));
        } else if (seen == null || isTick) {
            writes.write(mailbox.begin(leader.origin(), MessageKind.SEEN));
        }
        seen = writes;
    }

    /** Discards the {@link WithheldEntries} once this node has applied all that the leader had committed after them. */
    void settleWithheld() {
        WithheldEntries withheld = state.entries().withheld();
        if (withheld.isEmpty() || awaitsBarrier || !client.hasLeader() || !replica.hasState()) {
            return;
        }
        long serial = withheld.lastSerial();
        awaitsBarrier = true;
        client.submit(Payload.EMPTY.bytes(), RequestClient.Kind.QUORUM_BARRIER, (outcome, none) -> {
            awaitsBarrier = false;
            if (outcome == Outcome.DONE) {
                withheld.discardUpTo(host.now(), serial);
            }
        });
    }

    /** Ends the waits that cannot succeed, and those that are overdue by the time at which they began. */
    void expire(LongPredicate isOverdue) {
        if (!waits.isEmpty()) {
            boolean isBlocked = isBlocked();
            end(wait -> isBlocked || isOverdue.test(wait.sinceNanos), false);
        }
    }

    /** Whether only a restart of other nodes can put a prefix in force. */
    private boolean isBlocked() {
        return state.prefixes().frozen().isEmpty() && replica.hasState() && !tracker.problemOfLeader().isEmpty();
    }

    private void end(Predicate<Wait> which, boolean hasChanged) {
        List<Wait> ended = waits.stream().filter(which).toList();
        waits.removeIf(which);
        ended.forEach(wait -> wait.onEnd.accept(hasChanged));
    }
}
