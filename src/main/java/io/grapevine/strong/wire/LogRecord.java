package io.grapevine.strong.wire;

import org.jspecify.annotations.Nullable;

/**
 * One entry of the Raft log: the {@code Effects} of all commands that the leader has run in one turn. The ttls in it count from {@link #bornNanos}.
 *
 * <p>MicroRaft bounds its log by the number of entries. To bound it by bytes, a committed record gives up its effects when it leaves
 * {@code RecentRecords}. A follower that still needs them gets the state instead.
 */
public final class LogRecord {

    private final int term;
    private final long bornNanos;
    private byte @Nullable [] effects;

    /** @param bornNanos when the leader made it, on this node's monotonic clock. Time in transit is not known, so this is never too early */
    public LogRecord(int term, long bornNanos, byte @Nullable [] effects) {
        this.term = term;
        this.bornNanos = bornNanos;
        this.effects = effects;
    }

    public static LogRecord read(Input in, long nowNanos) {
        return new LogRecord(in.i32(), nowNanos - in.i64(), in.flag() ? in.bytes() : null);
    }

    public void write(Output out, long nowNanos) {
        write(out, nowNanos, true);
    }

    public void write(Output out, long nowNanos, boolean withEffects) {
        out.i32(term).i64(nowNanos - bornNanos).flag(withEffects && effects != null);
        if (withEffects && effects != null) {
            out.sharedBytes(effects);
        }
    }

    public int term() {
        return term;
    }

    public long bornNanos() {
        return bornNanos;
    }

    /** Null after {@link #release}. */
    public byte @Nullable [] effects() {
        return effects;
    }

    public int size() {
        return effects == null ? 0 : effects.length;
    }

    public void release() {
        effects = null;
    }
}
