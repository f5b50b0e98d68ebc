package io.grapevine.redis.places;

import io.grapevine.resp.ByteName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Finds out which atomic keys have expired. No clock of another node is trusted: a key has expired for this node once it has seen the same write for the
 * whole ttl, by its own monotonic clock. Shared by all event loops.
 */
public final class AtomicLeases {

    /** Past it, the key that was seen first is forgotten, and its ttl counts anew from the next look. */
    static final int MAX_KEYS = 16_384;
    private static final long NANOS = 1_000_000;
    /** Longer ttls do not fit into nanoseconds, and end after the node. */
    private static final long LONGEST_MILLIS = Long.MAX_VALUE / NANOS / 2;
    /** Two clocks may differ by 0.1 % each. */
    private static final int DRIFT = 500;

    /** @param written whether a client of this node has written it, so that this node removes it in the end */
    private record SeenVersion(String version, long sinceNanos, long ttlMillis, boolean written) {}

    /** A key that this node has to remove, unless it was written again. */
    record ExpiredKey(ByteName key, String version) {}

    private final LongSupplier nanos;
    private final Map<ByteName, SeenVersion> seen = new LinkedHashMap<>();

    public AtomicLeases(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes what a key holds. Returns the milliseconds that it has left, at least as this node knows; 0 if it has expired. */
    synchronized long look(ByteName key, String version, long ttlMillis) {
        SeenVersion known = seen.get(key);
        if (known == null || !known.version.equals(version)) {
            known = add(key, version, ttlMillis, false);
        }
        return leftMillis(known);
    }

    /** Whether this node has seen a value of the key that has not expired. It may have been removed since. */
    synchronized boolean isHeld(ByteName key) {
        SeenVersion known = seen.get(key);
        return known != null && leftMillis(known) > 0;
    }

    /** A client of this node has written a key. */
    synchronized void onWritten(ByteName key, String version, long ttlMillis) {
        add(key, version, ttlMillis, true);
    }

    synchronized void forget(ByteName key) {
        seen.remove(key);
    }

    private SeenVersion add(ByteName key, String version, long ttlMillis, boolean written) {
        SeenVersion added = new SeenVersion(version, nanos.getAsLong(), ttlMillis, written);
        seen.remove(key);
        seen.put(key, added);
        if (seen.size() > MAX_KEYS) {
            Iterator<ByteName> oldest = seen.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        return added;
    }

    private long leftMillis(SeenVersion lease) {
        long passed = nanos.getAsLong() - lease.sinceNanos;
        if (lease.ttlMillis > LONGEST_MILLIS) {
            return lease.ttlMillis - passed / NANOS;
        }
        long whole = lease.ttlMillis * NANOS;
        return passed >= whole + whole / DRIFT ? 0 : Math.max(1, (whole - passed) / NANOS);
    }

    /** The keys that this node wrote and that have expired. It forgets them. */
    synchronized List<ExpiredKey> takeExpired() {
        List<ExpiredKey> expired = new ArrayList<>();
        for (Iterator<Map.Entry<ByteName, SeenVersion>> all = seen.entrySet().iterator(); all.hasNext();) {
            Map.Entry<ByteName, SeenVersion> one = all.next();
            if (one.getValue().written && leftMillis(one.getValue()) == 0) {
                expired.add(new ExpiredKey(one.getKey(), one.getValue().version));
                all.remove();
            }
        }
        return expired;
    }
}
