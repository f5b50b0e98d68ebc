package io.grapevine.net.tcp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The streams that are open, in the order in which they began, and the limits for all of them together. Used only on the event loop. */
final class OpenStreams {

    private final StreamLimits limits;
    private final Map<Long, Stream> streams = new LinkedHashMap<>();
    private final Map<String, Integer> acceptedPerHost = new LinkedHashMap<>();
    private int acceptedCount;

    OpenStreams(StreamLimits limits) {
        this.limits = limits;
    }

    @Nullable Stream get(long number) {
        return streams.get(number);
    }

    /** A copy, so that the caller can end some of them. */
    List<Stream> all() {
        return new ArrayList<>(streams.values());
    }

    void add(Stream stream) {
        streams.put(stream.number(), stream);
        String host = stream.acceptedFrom();
        if (host != null) {
            acceptedCount++;
            acceptedPerHost.merge(host, 1, Integer::sum);
        }
    }

    void remove(Stream stream) {
        streams.remove(stream.number());
        String host = stream.acceptedFrom();
        if (host != null) {
            acceptedCount--;
            acceptedPerHost.computeIfPresent(host, (ignored, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Whether this node may open a stream with this number. */
    boolean mayOpen(long number) {
        return !streams.containsKey(number) && streams.size() - acceptedCount < limits.maxOpened();
    }

    /** Whether there is room for another connection from this host. */
    boolean mayAccept(String host) {
        return isHostBelowLimit(host) && acceptedCount < limits.maxAccepted();
    }

    private boolean isHostBelowLimit(String host) {
        return acceptedPerHost.getOrDefault(host, 0) < limits.maxAcceptedPerHost();
    }

    /** The stream to close so that there is room for another one from this host: the oldest that has sent no complete frame; null if there is none. */
    @Nullable Stream oldestWithoutFrame(String host) {
        boolean fromAnyHost = isHostBelowLimit(host);
        for (Stream stream : streams.values()) {
            if (stream.firstFrameTimer() >= 0 && (fromAnyHost || host.equals(stream.acceptedFrom()))) {
                return stream;
            }
        }
        return null;
    }

    /**
     * Whether the incomplete frame of a stream will fit beside the other large ones. This is known from their lengths,
     * before they take the memory. Lengths that an unauthenticated sender could announce do not count.
     */
    boolean hasRoomForFrameOf(Stream stream) {
        if (stream.reader().announcedBytes() <= StreamLimits.FIRST_FRAME_BYTES) {
            return true;
        }
        long totalBytes = 0;
        long largestBytes = 0;
        for (Stream each : streams.values()) {
            long bytes = Math.max(each.reader().announcedBytes(), each.waitingBytes());
            if (bytes > StreamLimits.FIRST_FRAME_BYTES) {
                totalBytes += bytes;
                largestBytes = Math.max(largestBytes, bytes);
            }
        }
        return totalBytes - largestBytes <= limits.maxOtherHeldBytes();
    }

    /**
     * The stream that holds most of an incomplete frame, if all together hold too much; else null. Frames that wait to be decoded count as well. They are not
     * given up: their memory is free as soon as the node has them.
     */
    @Nullable Stream largestAboveLimit() {
        long heldBytes = 0;
        long largestBytes = 0;
        Stream most = null;
        for (Stream stream : streams.values()) {
            int bytes = stream.reader().heldBytes();
            heldBytes += bytes + stream.waitingBytes();
            largestBytes = Math.max(largestBytes, bytes + stream.waitingBytes());
            if (most == null || bytes > most.reader().heldBytes()) {
                most = stream;
            }
        }
        boolean isTooMuch = heldBytes > limits.maxHeldBytes() || heldBytes - largestBytes > limits.maxOtherHeldBytes();
        return isTooMuch ? most : null;
    }
}
