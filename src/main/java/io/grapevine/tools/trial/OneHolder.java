package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A lock has one holder at a time. */
final class OneHolder extends Judge {

    /** The clocks of client and voters may run at slightly different speeds. */
    private static final double SURE = 0.98;

    private record Hold(String client, TestedNode node, long sinceNanos, long surelyUntilNanos) {}

    private final Map<String, Hold> holds = new HashMap<>();

    OneHolder() {
        super("a lock has one holder at a time");
    }

    /** A client has got a lock. */
    synchronized void onAcquired(String lock, Call call, long ttlNanos) {
        checked();
        long surelyUntilNanos = call.beganNanos() + (long) (SURE * ttlNanos);
        if (surelyUntilNanos - call.endedNanos() <= 0) {
            // The answer took so long that the lock may have ended before it, and be another client's by now.
            return;
        }
        Hold other = holds.get(lock);
        if (other != null && other.surelyUntilNanos - call.endedNanos() > 0) {
            fault(String.format(Locale.ROOT, "%s: %s got it from %s after %.1f ms, while %s has held it for %.1f ms, from %s", lock, call.client(), call.node(),
                    (call.endedNanos() - call.beganNanos()) / 1e6, other.client, (call.endedNanos() - other.sinceNanos) / 1e6, other.node));
        }
        holds.put(lock, new Hold(call.client(), call.node(), call.endedNanos(), surelyUntilNanos));
    }

    /** A client is about to release a lock. From now on somebody else can have it. */
    synchronized void onRelease(String lock, String client) {
        @Nullable Hold hold = holds.get(lock);
        if (hold != null && hold.client.equals(client)) {
            holds.remove(lock);
        }
    }
}
