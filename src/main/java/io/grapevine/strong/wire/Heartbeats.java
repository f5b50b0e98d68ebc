package io.grapevine.strong.wire;

import io.grapevine.protocol.MemberRecord;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Repeats this node's last statuses while it cannot send new ones, because a long command or record holds the node's lock. Otherwise the voters would replace a leader
 * that runs a long script, and its successor would get the same script. The transport calls {@link #pollOverdue} from a thread that never takes that lock.
 */
public final class Heartbeats {

    public static final long PERIOD_NANOS = 100_000_000L;

    /** Statuses are due once a period, so they are late when two calls have found no new ones. */
    private static final int LATE_PERIODS = 2;
    /** A node that is busy with one command for longer is taken for stuck, and falls silent. */
    private static final int MAX_BUSY_PERIODS = 100;

    /** An envelope of the {@link Lane#CONTROL} lane. */
    public record Heartbeat(MemberRecord to, ByteBuffer envelope) {}

    private volatile List<Heartbeat> latest = List.of();
    private volatile boolean hasProgressed;
    /** Only the polling thread uses these three. */
    private List<Heartbeat> polled = latest;
    private int unchangedPeriods;
    private int busyPeriods;

    /** To be called before the transport gets these envelopes, so that no older status follows them. */
    void set(List<Heartbeat> sent) {
        latest = sent;
    }

    /** The node has finished a turn. The next one may run another long command before it sends new statuses. */
    void onProgress() {
        hasProgressed = true;
    }

    /** The envelopes to send again now. To be called once a period. */
    public List<Heartbeat> pollOverdue() {
        List<Heartbeat> current = latest;
        unchangedPeriods = current == polled ? Math.min(unchangedPeriods + 1, LATE_PERIODS) : 0;
        polled = current;
        busyPeriods = hasProgressed ? 0 : Math.min(busyPeriods + 1, MAX_BUSY_PERIODS);
        hasProgressed = false;
        return unchangedPeriods >= LATE_PERIODS && busyPeriods < MAX_BUSY_PERIODS ? current : List.of();
    }
}
