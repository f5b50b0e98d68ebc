package io.grapevine.strong;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Bounds the bytes of the long requests that this node has sent and the leader has not answered. That bounds what they take on the link and in the leader's memory,
 * however many clients there are. Short requests pass at once, and long ones in the order of their arrival.
 *
 * @param <R> a request
 */
final class RequestWindow<R> {

    /** A single request may be longer. */
    static final int MAX_BYTES = 4 << 20;

    private static final int SHORT_BYTES = 4 << 10;

    /** Both by request, with its size. */
    private final Map<R, Integer> admitted = new HashMap<>();
    private final Map<R, Integer> waiting = new LinkedHashMap<>();
    private long admittedBytes;
    private long waitingBytes;

    void add(R request, int bytes) {
        if (bytes > SHORT_BYTES) {
            waiting.put(request, bytes);
            waitingBytes += bytes;
            admit();
        }
    }

    /** The size of all long requests that have not ended. */
    long openBytes() {
        return admittedBytes + waitingBytes;
    }

    /** Whether a request that was added has to wait. */
    boolean holds(R request) {
        return !waiting.isEmpty() && waiting.containsKey(request);
    }

    /** A request has ended. Returns whether that has admitted another one. */
    boolean remove(R request) {
        if (admitted.isEmpty()) {
            return false;
        }
        Integer bytes = admitted.remove(request);
        admittedBytes -= bytes == null ? 0 : bytes;
        Integer withdrawn = waiting.remove(request);
        waitingBytes -= withdrawn == null ? 0 : withdrawn;
        return admit();
    }

    private boolean admit() {
        int before = waiting.size();
        for (Iterator<Map.Entry<R, Integer>> all = waiting.entrySet().iterator(); all.hasNext();) {
            Map.Entry<R, Integer> next = all.next();
            if (!admitted.isEmpty() && admittedBytes + next.getValue() > MAX_BYTES) {
                break;
            }
            admitted.put(next.getKey(), next.getValue());
            admittedBytes += next.getValue();
            waitingBytes -= next.getValue();
            all.remove();
        }
        return waiting.size() < before;
    }
}
