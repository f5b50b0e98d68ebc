package io.grapevine.roster;

/**
 * The settings of the roster.
 *
 * @param forgetAfterNanos {@code gossip.forgetAfter}, or {@link #NEVER}
 * @param expectsPeers whether the config says that the cluster has several nodes
 */
public record RosterSettings(long forgetAfterNanos, boolean expectsPeers) {

    public static final long NEVER = Long.MAX_VALUE;
    public static final RosterSettings DEFAULT = new RosterSettings(24 * 3_600_000_000_000L, false);

    public RosterSettings {
        if (forgetAfterNanos <= 0) {
            throw new IllegalArgumentException("forgetAfterNanos cannot be " + forgetAfterNanos);
        }
    }
}
