package io.grapevine.http.fast;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds requests in received bytes that repeat a {@link KnownHead}. For one event loop: each connection uses it for a moment. */
final class RepeatedRequests {

    /** How many bytes are looked at together. What does not fit is decoded. */
    private static final int MAX_BYTES = 8_192;
    /** How many requests are looked at together. Their entries are loaded at the same time, and more would push out the first ones. */
    private static final int MAX_COUNT = 32;

    private final byte[] bytes = new byte[MAX_BYTES];
    private final List<byte[]> keys = new ArrayList<>(MAX_COUNT);
    private final KnownHead[] heads = new KnownHead[MAX_COUNT];
    private final KnownHead.Body[] bodies = new KnownHead.Body[MAX_COUNT];

    RepeatedRequests() {
        Arrays.setAll(bodies, index -> new KnownHead.Body());
    }

    /** Where the bytes to look at belong. */
    byte[] bytes() {
        return bytes;
    }

    /** Finds the requests that follow each other from {@code from} on. */
    void find(int from, int to, @Nullable KnownHead get, @Nullable KnownHead put) {
        keys.clear();
        int at = from;
        while (keys.size() < MAX_COUNT) {
            KnownHead head = KnownHead.beginsGet(bytes, at, to) ? get : KnownHead.beginsPut(bytes, at, to) ? put : null;
            int keyFrom = at + KnownHead.KEY_FROM;
            int keyTo = head == null ? 0 : KnownHead.keyEnd(bytes, keyFrom, to);
            if (head == null || !head.follows(bytes, keyFrom, keyTo, to, bodies[keys.size()])) {
                return;
            }
            at = end(keys.size());
            heads[keys.size()] = head;
            keys.add(Arrays.copyOfRange(bytes, keyFrom, keyTo));
        }
    }

    /** The keys of the requests that {@link #find} has found. */
    List<byte[]> keys() {
        return keys;
    }

    /** Whether one of them reads an entry. */
    boolean haveReads() {
        for (int i = 0; i < keys.size(); i++) {
            if (heads[i].put() == null) {
                return true;
            }
        }
        return false;
    }

    KnownHead head(int index) {
        return heads[index];
    }

    KnownHead.Body body(int index) {
        return bodies[index];
    }

    /** Where a request ends. */
    int end(int index) {
        return bodies[index].from + bodies[index].length;
    }
}
