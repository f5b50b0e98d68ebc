package io.grapevine.tools.trial;

import java.util.Locale;

/** A copy of what a source has is not older than promised. */
final class CopiesInTime extends Judge {

    /** The default of {@code maxLag}, and some time for the answer. */
    static final long MAX_LAG_NANOS = 1_500_000_000L;

    private final Troubles troubles;

    CopiesInTime(Troubles troubles) {
        super("what nodes show of a source is not older than a second");
        this.troubles = troubles;
    }

    /** @param least the latest version that the source had for longer than {@link #MAX_LAG_NANOS} */
    void onSeen(OwnedKey key, Call call, long least, long got) {
        checked();
        if (got < least) {
            troubles.askLater(call.node(), call.node(), call.beganNanos() - MAX_LAG_NANOS, call.endedNanos(), () -> fault(String.format(Locale.ROOT,
                    "%s: %s asked %s and got version %d, %.1f s after version %d was written", key.name(), call.client(), call.node(), got, MAX_LAG_NANOS / 1e9, least)));
        }
    }
}
