package io.grapevine.roster;

/**
 * The settings of the roster.
 *
 * @param forgetAfterNanos {@code gossip.forgetAfter}, or {@link #NEVER}
 * @param expectsPeers whether the config says that the cluster has several nodes
 * @param hasFixedPort whether an earlier run had the same gossip port, at which its peers look for this one
 * @param reformsGeneratedNames whether the node may take part in a {@link Reformation}
 */
public record RosterSettings(
        long forgetAfterNanos, boolean expectsPeers, boolean hasFixedPort, boolean reformsGeneratedNames) {

    public static final long NEVER = Long.MAX_VALUE;
    public static final RosterSettings DEFAULT = new RosterSettings(24 * 3_600_000_000_000L, false, false, true);

    public RosterSettings {
        if (forgetAfterNanos <= 0) {
            throw new IllegalArgumentException("forgetAfterNanos cannot be " + forgetAfterNanos);
        }
    }

    /** Settings of a node whose seats only a majority or an operator changes. */
    public RosterSettings(long forgetAfterNanos, boolean expectsPeers, boolean hasFixedPort) {
        this(forgetAfterNanos, expectsPeers, hasFixedPort, false);
    }
}
