package io.grapevine.caspaxos;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How long the other voters take to answer this node, measured with each of its questions. */
final class RoundTrips {

    /** Longer than any link takes. A voter that needed more was cut off or busy, and may be as near as before. */
    private static final long MOST_NANOS = 1_500_000_000L;

    private record RoundTrip(Voter voter, long nanos) {}

    private final long leastTimeoutNanos;
    /** By name, so that a restarted voter takes the place of its former run. */
    private final Map<String, RoundTrip> measured = new TreeMap<>();

    /** @param leastTimeoutNanos the wait for voters that are near, and for those that were never asked */
    RoundTrips(long leastTimeoutNanos) {
        this.leastTimeoutNanos = leastTimeoutNanos;
    }

    /**
     * Takes the time from the first request of a question to the answer. It is never too short, but too long if a request was lost or the voter was
     * busy. So a shorter time counts at once, and a longer one by a quarter.
     */
    void measure(Voter voter, long nanos) {
        long before = nanos(voter);
        long passed = Math.min(MOST_NANOS, nanos);
        measured.put(voter.name(), new RoundTrip(voter, before == 0 || passed < before ? passed : before + (passed - before) / 4));
    }

    /** After this time a request is sent again. */
    long timeoutNanos(Voter voter) {
        return Math.max(leastTimeoutNanos, nanos(voter) / 4 * 5);
    }

    /** How long it takes until so many of these voters have answered. Those that were never asked count as near. */
    long nanos(List<Voter> voters, int count) {
        return voters.stream().mapToLong(this::nanos).sorted().limit(count).max().orElse(0);
    }

    private long nanos(Voter voter) {
        RoundTrip last = measured.get(voter.name());
        return last != null && last.voter.equals(voter) ? last.nanos : 0;
    }
}
