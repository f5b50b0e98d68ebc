package io.grapevine.cache.admission;

import io.grapevine.replication.AckWindow;

/**
 * An estimate of what a write costs this node and its peers.
 *
 * @param changeCount how many entries it changes
 * @param payloadBytes what the client has sent
 * @param rewrittenBytes the size of the stored value that it has to process, such as the document of a patch
 */
public record Work(int changeCount, long payloadBytes, long rewrittenBytes) {
    /** What an event loop can do for each of its connections in one iteration, beside reading their requests. */
    private static final int LIGHT_BYTES = 16 * AckWindow.CHANGE_BYTES;

    public static Work ofEntry(long payloadBytes) {
        return new Work(1, payloadBytes, 0);
    }

    /** In the unit of the {@link AckWindow}. */
    long bytes() {
        return (long) changeCount * AckWindow.CHANGE_BYTES + payloadBytes + rewrittenBytes;
    }

    /** Whether it costs far more than it took to read. A few hundred such writes occupy an event loop for a second. */
    public boolean isHeavy() {
        return bytes() - payloadBytes > LIGHT_BYTES;
    }
}
