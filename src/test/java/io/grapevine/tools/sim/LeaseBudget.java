package io.grapevine.tools.sim;

import io.grapevine.replication.common.ReplicationSettings;

/** The traffic that tests allow for leases. It grows with the time and the pairs of members, not with the writes. */
public final class LeaseBudget {

    /** From each member to each peer. Renewals take half of it, and a short run also has to acquire the leases. */
    private static final double BYTES_PER_SECOND = 1_500;

    private LeaseBudget() {}

    /** The budget in the unit of {@link RunStats#copies}. A renewal needs both its request and its reply to arrive. */
    public static double copies(int members, double payloadBytesPerSecond, double loss) {
        return members > ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS
                ? 0
                : members * BYTES_PER_SECOND / payloadBytesPerSecond / ((1 - loss) * (1 - loss));
    }
}
