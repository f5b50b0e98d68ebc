package io.grapevine.strong.log;

/**
 * How much of a disk the log needs: 3.5 times the state, and a margin. The peak comes at the end of a checkpoint, when the previous one and the segments since
 * are still there.
 *
 * <p>What clients write during a checkpoint goes into its segment, and may also end up in the checkpoint. If room is short, they get an eighth of its speed. The
 * checkpoint then takes at most 8/7 of the state, and the segment 1/7. Half of the budget is kept free for this pair. The excess and the margin cover records
 * that are in flight when the checkpoint begins or the throttle closes.
 *
 * @param stateBytes about the size of a checkpoint of the present state
 * @param checkpointBytes the size of the checkpoint on the disk; 0 if there is none
 * @param holdsState whether a restart would find this state in the log, so that a snapshot is not its only copy
 */
public record DiskBudget(long stateBytes, long checkpointBytes, boolean holdsState) {

    /** How many bytes a checkpoint writes for each byte of the log, if room is short. */
    static final int CHECKPOINT_SHARE = 8;

    private static final long MAX_MARGIN_BYTES = 64 << 20;

    /** The room for large records, for removals on a full disk, and for the time between two measurements. */
    public static long marginBytes(long capacityBytes) {
        return Math.min(MAX_MARGIN_BYTES, capacityBytes / 8);
    }

    /** The largest state whose log fits. */
    static long maxStateBytes(long capacityBytes) {
        return (capacityBytes - marginBytes(capacityBytes)) / 7 * 2;
    }

    /** What other files have to leave to the log in the long run. */
    public long reservedBytes(long capacityBytes) {
        return 2 * halfBytes() + marginBytes(capacityBytes);
    }

    /**
     * What other files have to leave to the log now.
     *
     * @param currentBytes the files that only the next checkpoint can replace. They may exceed the budget, as after an upgrade
     */
    public long reservedBytes(long capacityBytes, long currentBytes) {
        return Math.max(reservedBytes(capacityBytes), currentBytes + pairBytes() + marginBytes(capacityBytes) / 2);
    }

    /** How large the segments may be when the next checkpoint begins. */
    long maxSegmentBytes(long roomBytes) {
        long marginBytes = marginBytes(roomBytes);
        return Math.max(marginBytes / 4, roomBytes - checkpointBytes - halfBytes() - marginBytes);
    }

    /**
     * How much clients may write at full speed during a checkpoint that begins now. The new files have to fit beside the present ones, and to leave half of the
     * room to the next checkpoint, for which the state may have grown.
     */
    long unthrottledBytes(long roomBytes, long segmentBytes) {
        long spareBytes = Math.min(roomBytes - checkpointBytes - segmentBytes, roomBytes / 2) - pairBytes() - marginBytes(roomBytes);
        return Math.max(0, spareBytes) / 3;
    }

    private long halfBytes() {
        return stateBytes / 4 * 7;
    }

    /** A checkpoint and its segment while clients are throttled, with some records in flight. */
    private long pairBytes() {
        return stateBytes / 2 * 3;
    }
}
