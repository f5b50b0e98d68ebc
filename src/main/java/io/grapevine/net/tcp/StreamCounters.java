package io.grapevine.net.tcp;

import java.util.concurrent.atomic.LongAdder;

/** Counts what a node's TCP connections do. The numbers only grow. Thread-safe. */
public final class StreamCounters {

    final LongAdder accepted = new LongAdder();
    final LongAdder opened = new LongAdder();
    final LongAdder openFailures = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder malformed = new LongAdder();
    final LongAdder tooSlow = new LongAdder();
    final LongAdder framesReceived = new LongAdder();
    final LongAdder bytesReceived = new LongAdder();
    final LongAdder framesSent = new LongAdder();
    final LongAdder bytesSent = new LongAdder();

    StreamCounters() {}

    public long accepted() {
        return accepted.sum();
    }

    public long opened() {
        return opened.sum();
    }

    /** Connections that could not be established. */
    public long openFailures() {
        return openFailures.sum();
    }

    /** Connections closed because there were too many, or too many large frames. */
    public long refused() {
        return refused.sum();
    }

    /**
     * Connections closed because of a frame with an invalid length, bytes that no node of this cluster and version
     * sends, or too much memory for incomplete frames.
     */
    public long malformed() {
        return malformed.sum();
    }

    /** Connections closed because no complete frame arrived in time. */
    public long tooSlow() {
        return tooSlow.sum();
    }

    public long framesReceived() {
        return framesReceived.sum();
    }

    public long bytesReceived() {
        return bytesReceived.sum();
    }

    public long framesSent() {
        return framesSent.sum();
    }

    public long bytesSent() {
        return bytesSent.sum();
    }
}
