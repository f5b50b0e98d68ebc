package io.grapevine.strong;

import io.grapevine.base.LogThrottle;
import io.grapevine.base.Now;
import io.grapevine.node.NodeEvent;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out what the log should say of the voters of atomic keys: that they have changed, that no majority is there, and that it is back. */
final class AtomicEvents {

    /** A shorter loss is not reported: restarts and first starts take some seconds. */
    private static final long LOST_NANOS = 10_000_000_000L;
    private static final long GAP_NANOS = 600_000_000_000L;

    private final LogThrottle throttle = new LogThrottle(GAP_NANOS);
    private List<Voter> reported = List.of();
    private boolean lost;
    private boolean lossReported;
    private long lostNanos;

    /** The event for a new set of voters, or null. */
    @Nullable NodeEvent onVoters(List<Voter> newest) {
        if (newest.isEmpty() || newest.equals(reported)) {
            return null;
        }
        reported = newest;
        return new NodeEvent(NodeEvent.Level.INFO, "voters-changed", "atomic keys are decided by voters "
                + String.join(", ", newest.stream().map(Voter::name).sorted().toList()));
    }

    /**
     * The event for the loss of the majority or its return, or null.
     *
     * @param problem why no operation can be done; null if they can
     */
    @Nullable NodeEvent onProblem(Now now, @Nullable String problem) {
        if (problem == null) {
            boolean back = lossReported;
            lost = false;
            lossReported = false;
            return back ? new NodeEvent(NodeEvent.Level.INFO, "atomic-keys-back", "a majority of the voters is reachable again") : null;
        }
        if (!lost) {
            lost = true;
            lostNanos = now.nanos();
        }
        if (now.nanos() - lostNanos < LOST_NANOS || throttle.count(now.nanos()) == 0) {
            return null;
        }
        lossReported = true;
        return new NodeEvent(NodeEvent.Level.WARN, "atomic-keys-lost", "atomic keys and locks are refused: " + problem);
    }
}
