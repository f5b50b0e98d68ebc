package io.grapevine.net.tcp;

import java.time.Duration;

/**
 * The limits of a node's TCP connections, so that no peer can use up its memory or connections.
 *
 * @param maxFrameBytes the longest frame body
 * @param maxFirstFrameBytes the longest first body on an accepted connection, whose sender is not authenticated yet
 * @param maxHeldBytes the most memory for frames of all connections that are incomplete or wait to be decoded; above it, the
 *     connection with the longest incomplete one is closed
 * @param maxOtherHeldBytes the same for all of those connections but the one that holds most
 * @param maxCodingBytes the most memory for encoding, writing and decoding long frames; above it, they wait
 * @param maxAccepted the most accepted connections; above it, one that has sent no complete frame is closed, else the
 *     new one
 * @param maxAcceptedPerHost the most accepted connections from one address
 * @param maxOpened the most connections that this node opens at a time
 * @param idle after this time without a byte in either direction, a connection is closed
 * @param firstFrame after this time without a complete frame, an accepted connection is closed
 * @param connect how long connecting may take
 */
record StreamLimits(
        int maxFrameBytes,
        int maxFirstFrameBytes,
        long maxHeldBytes,
        long maxOtherHeldBytes,
        long maxCodingBytes,
        int maxAccepted,
        int maxAcceptedPerHost,
        int maxOpened,
        Duration idle,
        Duration firstFrame,
        Duration connect) {

    /**
     * The longest first frame. An unauthenticated peer can take up at most twice as much memory, and only by sending as
     * much. It is enough for a node's first frame: a request for at most 8,192 dots (under 256 KiB), or a part of the
     * member state.
     */
    static final int FIRST_FRAME_BYTES = 1 << 20;

    /** The limits for production. */
    static StreamLimits of(int maxFrameBytes) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new StreamLimits(
                maxFrameBytes,
                Math.min(maxFrameBytes, FIRST_FRAME_BYTES),
                // A frame of more than a third of the heap could not be decoded anyway.
                Math.max(Math.min(maxFrameBytes, heapBytes / 3), heapBytes / 8),
                // The largest collection takes an eighth of a small heap, which has room for two copies of it: one
                // that has arrived, and one that is being decoded or sent.
                heapBytes / 20,
                heapBytes / 6,
                256,
                64,
                64,
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofSeconds(2));
    }
}
