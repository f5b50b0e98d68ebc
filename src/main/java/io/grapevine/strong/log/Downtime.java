package io.grapevine.strong.log;

import io.grapevine.base.Now;
import io.grapevine.node.ClusterClock;
import io.grapevine.strong.state.StateLoad;
import org.jspecify.annotations.Nullable;

/**
 * For how long this node was down, which counts towards the TTLs in its log. Only wall clocks can measure that. If the
 * result is too long, the node removes keys early on all nodes once it leads.
 *
 * <p>A node loads its log before it meets another node, so its first measurement is provisional. Until the clocks of
 * its peers have confirmed it, the node takes no part in Raft, and its files keep the time at which it went down. If
 * they contradict it, the node loads the log again.
 *
 * <p>Where the node's clock and those of its peers differ, the shorter downtime counts. Following the majority both
 * ways would be wrong in an upgrade or a rollback, because release d1f46f1d stores and reads only its own time.
 *
 * <p>The log also stores by how much the node's clock was ahead of its peers. That skew is in both ends of the
 * measurement and cancels out, so a clock that is constantly fast contradicts nothing.
 *
 * <p>Used under the node's lock.
 */
public final class Downtime {

    /** How long a node that has peers waits for a majority of clocks. It then uses the clocks that it knows. */
    private static final long MAX_WAIT_NANOS = 2_000_000_000L;

    private final ClusterClock clock;

    /** When the log was last written, by the provisional measurement; null if none is pending. */
    private @Nullable Now lastWritten;
    /** The time to use when the log is loaded again. That measurement is final, so the node cannot load in a loop. */
    private @Nullable Now correction;

    /** By how much the last stamp was ahead of the clocks of the peers. */
    private long skewMillis;

    private long aloneNanos;
    private boolean hadPeers;

    public Downtime(ClusterClock clock) {
        this.clock = clock;
    }

    /** Converts the Unix time at which the log was last written to the present monotonic clock. */
    long measure(Now now, long writtenMillis) {
        Now corrected = correction;
        long nanos = (corrected != null ? corrected : earliest(now)).nanosAt(writtenMillis);
        lastWritten = corrected != null ? null : new Now(nanos, writtenMillis);
        correction = null;
        hadPeers = false;
        return nanos;
    }

    /** The time to store in the log, from which the next run measures its downtime. */
    Now stamp(Now now) {
        if (lastWritten != null) {
            return lastWritten;
        }
        skewMillis = now.wallMillis() - clock.earliest(now).wallMillis();
        return clock.latest(now);
    }

    /** The skew to store with the last {@link #stamp}; at least 0. */
    long skewMillis() {
        return skewMillis;
    }

    /** Takes the skew that was stored with the last stamp of the log. */
    void restoreSkew(long millis) {
        skewMillis = millis;
    }

    /** This node's time, but no further ahead of its peers than the last stamp was. */
    private Now earliest(Now now) {
        long millis = Math.min(skewMillis, now.wallMillis());
        Now withoutSkew = clock.earliest(new Now(now.nanos(), now.wallMillis() - millis));
        return new Now(now.nanos(), withoutSkew.wallMillis() + millis);
    }

    public boolean isProvisional() {
        return lastWritten != null;
    }

    /**
     * Compares a provisional measurement with the clocks that are known by now.
     *
     * @return by how many nanoseconds it was too long, if the log has to be loaded again; otherwise 0
     */
    public long check(Now now, boolean hasPeers) {
        Now written = lastWritten;
        if (written == null) {
            return 0;
        }
        aloneNanos = hadPeers && hasPeers ? aloneNanos : now.nanos();
        hadPeers = hasPeers;
        if (!clock.hasMajority(now) && now.nanos() - aloneNanos < MAX_WAIT_NANOS) {
            return 0;
        }
        Now best = earliest(now);
        long errorNanos = best.nanosAt(written.wallMillis()) - written.nanos();
        if (Math.abs(errorNanos) <= StateLoad.TTL_TOLERANCE_NANOS) {
            accept();
            return 0;
        }
        correction = best;
        return errorNanos;
    }

    /** Makes the measurement final. A node that leads without peers has no other clock to ask. */
    public void accept() {
        lastWritten = null;
    }
}
