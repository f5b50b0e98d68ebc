package io.grapevine.caspaxos;

import io.grapevine.base.Now;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the readiness of a restarted voter until it votes again. A rolling restart waits for readiness, so it cannot take away a
 * majority of the voters at once.
 *
 * <p>The entries of the map never wait for long. How long depends on what the other voters can still do. Once ready, a node never waits
 * again.
 */
final class VoterReadiness {

    /** While a majority of the voters is there, which can take this node in. */
    static final long DECIDABLE_NANOS = 60_000_000_000L;
    /** While voters are missing, with which there would be a majority: they may be alive behind a cut. */
    static final long INCOMPLETE_NANOS = 20_000_000_000L;
    /** While no voters are known, or too many of them have forgotten their votes. */
    static final long HOPELESS_NANOS = 3_000_000_000L;

    private boolean ready;
    private boolean begun;
    private long sinceNanos;

    /** Whether nothing is left to wait for. */
    boolean isReady() {
        return ready;
    }

    /** Whether it is worth waiting for voters that decide. A node that does not vote is ready without them. */
    boolean isDecisionNear(Now now, AtomicKeys keys) {
        return begun && !keys.canDecide() && now.nanos() - sinceNanos < limitNanos(keys);
    }

    private static long limitNanos(AtomicKeys keys) {
        return keys.canDecide() ? DECIDABLE_NANOS : keys.mayDecideAgain() ? INCOMPLETE_NANOS : HOPELESS_NANOS;
    }

    /** Looks at the voters, once the node holds all entries. Returns a warning, or null. */
    @Nullable String check(Now now, AtomicKeys keys, BooleanSupplier mayHaveRegisters) {
        ready = ready || !mayHaveRegisters.getAsBoolean();
        if (ready) {
            return null;
        }
        if (!begun) {
            begun = true;
            sinceNanos = now.nanos();
        }
        long limitNanos = limitNanos(keys);
        boolean late = now.nanos() - sinceNanos >= limitNanos;
        ready = keys.isReady() || late;
        return keys.isReady() || !late || limitNanos == HOPELESS_NANOS ? null
                : "ready, although the other voters have not taken this node in for " + limitNanos / 1_000_000_000L
                        + " s. Do not restart another voter before they have";
    }
}
