package io.grapevine.replication.send;

import java.util.function.LongSupplier;

/**
 * Limits the bytes of long entries that are in flight over the {@linkplain PeerConnections connection} to one peer. An
 * entry is long if it does not fit into a datagram. TCP controls congestion, so this window only bounds the memory of
 * the frames, and how long a later change waits behind them.
 *
 * <p>The window halves when frames time out, and grows again with each acknowledgement. On a link that is too slow for
 * an entry, the entry soon exceeds {@link #frameBytes}. It is then cut into parts or announced, and not sent twice.
 */
public final class StreamWindow {

    /** The windows of all peers together, on a heap of the usual size. */
    static final int MAX_TOTAL_BYTES = 4 << 20;
    /** The long entries of one frame. With its other changes, a frame is still decoded without a worker thread. */
    static final int MAX_FRAME_BYTES = 224 << 10;
    /** Time-outs allow for a link of 10 MB/s. */
    private static final long TRANSFER_NANOS_PER_BYTE = 100;

    /** Announcements are short, and the window has to recover while only they are sent. */
    private static final int MIN_GROWTH_BYTES = 8 << 10;

    private LongSupplier limitBytes = () -> MAX_TOTAL_BYTES / 2;
    /** The window, unless the limit is lower. */
    private long bytes = MAX_TOTAL_BYTES;

    private int inFlightBytes;

    /** The largest window for each peer. It is a small part of a small cache, which the peer has to make room in. */
    public static long limitBytes(long cacheBytes, double bufferShare, int peerCount) {
        return (long) Math.min(MAX_TOTAL_BYTES * bufferShare, cacheBytes / 8.0) / Math.max(2, peerCount);
    }

    void setLimit(LongSupplier limit) {
        limitBytes = limit;
    }

    void onSent(int longBytes) {
        inFlightBytes += longBytes;
    }

    /** A delta was acknowledged, or counts as lost. */
    void onSettled(int longBytes) {
        inFlightBytes -= longBytes;
    }

    void onAcknowledged(int deltaBytes) {
        bytes = Math.min(MAX_TOTAL_BYTES, bytes + Math.max(MIN_GROWTH_BYTES, deltaBytes));
    }

    void onLoss() {
        bytes = size() / 2;
    }

    void clear() {
        inFlightBytes = 0;
    }

    /** The most bytes of long entries in the next frame, and so the longest entry that is sent whole. */
    int frameBytes() {
        return (int) Math.min(MAX_FRAME_BYTES, size() / 2);
    }

    /** Whether another frame fits. */
    boolean hasRoom() {
        return inFlightBytes == 0 || inFlightBytes + frameBytes() <= size();
    }

    boolean isEmpty() {
        return inFlightBytes == 0;
    }

    /** How long the entries in flight may take to cross the link. */
    long transferNanos() {
        return inFlightBytes * TRANSFER_NANOS_PER_BYTE;
    }

    private long size() {
        return Math.min(bytes, limitBytes.getAsLong());
    }
}
