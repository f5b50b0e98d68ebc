package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The Unix time that clients see, and in which hash fields store their deadlines. It is this node's wall clock, unless
 * a majority of the members contradicts that. So a single wrong clock neither shortens nor extends a TTL.
 *
 * <p>If this node knows only one other clock and the two differ, nobody can tell which is right. The earlier one is
 * then the time, and new TTLs get the {@linkplain #doubtMillis difference} on top. So data may expire late, but not
 * early.
 *
 * <p>The ack to each probe carries the wall clock of its sender, who has read it between the ping and the ack. That
 * gives a range which contains the sender's time, however long the messages took (Cristian's algorithm). The ranges
 * advance with this node's monotonic clock, so a jump of its own wall clock is corrected at once, also in a partition.
 *
 * <p>The inputs need the node's lock. Any thread may read the time.
 */
public final class ClusterClock {

    /** A wall clock that is this close to the majority is not corrected. */
    static final long TOLERANCE_MILLIS = 50;
    /** Older readings are dropped. A node that has been alone for this long follows its own wall clock. */
    static final long MAX_AGE_NANOS = 600_000_000_000L;
    /** In a larger cluster, the peers that were probed last stand for all. */
    static final int MAX_READINGS = 16;
    /** It takes two peers to outvote this node. Members that are gone count only to make up this number. */
    private static final int MIN_READINGS = 2;
    /** The ack to an older ping is ignored. */
    private static final int MAX_PINGS = 64;

    private static final long MILLI_NANOS = 1_000_000;
    /** Later times, after the year 2255, would overflow in nanoseconds. */
    private static final long MAX_MILLIS = 9_000_000_000_000L;

    /** The earliest and the latest Unix time that a clock can have shown at a time of the monotonic clock. */
    private record Range(long earliestMillis, long latestMillis, long nanos) {

        /** The range at another time. It widens by 0.1 %, because clocks run at different rates. */
        Range at(long nowNanos) {
            long passedMillis = (nowNanos - nanos) / MILLI_NANOS;
            long errorMillis = 1 + Math.abs(passedMillis) / 1_000;
            return new Range(
                    earliestMillis + passedMillis - errorMillis, latestMillis + passedMillis + errorMillis, nowNanos);
        }

        /** Intersects this with an older range of the same clock. If they are disjoint, the clock was set since. */
        Range narrowedBy(Range older) {
            Range expected = older.at(nanos);
            long earliest = Math.max(earliestMillis, expected.earliestMillis);
            long latest = Math.min(latestMillis, expected.latestMillis);
            return earliest <= latest ? new Range(earliest, latest, nanos) : this;
        }

        boolean isOutdated(Now now) {
            return now.nanos() - nanos > MAX_AGE_NANOS;
        }
    }

    private record Reading(String name, Origin origin, Range range) {}

    /**
     * @param withSelf what enough peers agree on to be a majority together with this node
     * @param withoutSelf what enough peers agree on to outvote this node; null if there is only one peer
     */
    private record Majority(Range withSelf, @Nullable Range withoutSelf) {}

    private record SentPing(int sequence, long nanos) {}

    private final Predicate<Origin> isPeer;
    private final @Nullable SentPing[] pings = new SentPing[MAX_PINGS];
    /** One for each member, the oldest first. */
    private final List<Reading> readings = new ArrayList<>();
    /** Null until the first reading. */
    private volatile @Nullable Majority majority;

    ClusterClock(Predicate<Origin> isPeer) {
        this.isPeer = isPeer;
    }

    // ---- inputs

    void onPingSent(Now now, int sequence) {
        // The ack to a repeated ping may belong to the first one.
        if (sentPing(sequence) == null) {
            pings[Math.floorMod(sequence, MAX_PINGS)] = new SentPing(sequence, now.nanos());
        }
    }

    /** A peer has sent an ack, and its wall clock with it. */
    void onAck(Now now, int sequence, String name, Origin origin, long wallMillis) {
        SentPing ping = sentPing(sequence);
        if (ping == null || wallMillis > MAX_MILLIS) {
            return;
        }
        long latestMillis = new Range(wallMillis, wallMillis + 1, ping.nanos).at(now.nanos()).latestMillis;
        Range range = new Range(wallMillis, latestMillis, now.nanos());
        for (Reading previous : readings) {
            if (previous.name.equals(name)) {
                range = range.narrowedBy(previous.range);
            }
        }
        readings.removeIf(reading -> reading.name.equals(name) || reading.range.isOutdated(now));
        readings.add(new Reading(name, origin, range));
        dropSurplusReadings();
        int quorum = (readings.size() + 1) / 2 + 1;
        majority = new Majority(agreedBy(quorum - 1, now), quorum > readings.size() ? null : agreedBy(quorum, now));
    }

    // ---- outputs

    /** Returns the time with a corrected wall clock, which normally is the argument itself. */
    public Now correct(Now now) {
        Majority known = majorityAt(now);
        return known != null && known.withoutSelf == null ? earliest(now) : followPeers(now, known);
    }

    /** By how much the {@linkplain #correct corrected time} may be behind, because no majority has confirmed it. */
    public long doubtMillis(Now now) {
        Majority known = majorityAt(now);
        return known != null && known.withoutSelf == null
                ? Math.abs(followPeers(now, known).wallMillis() - now.wallMillis())
                : 0;
    }

    /** The earlier of this node's time and that of its peers, even if it knows only one of them. */
    public Now earliest(Now now) {
        Now ofPeers = followPeers(now, majorityAt(now));
        return ofPeers.wallMillis() < now.wallMillis() ? ofPeers : now;
    }

    /** As {@link #earliest}, but the later one. */
    public Now latest(Now now) {
        Now ofPeers = followPeers(now, majorityAt(now));
        return ofPeers.wallMillis() > now.wallMillis() ? ofPeers : now;
    }

    /** Whether a peer agrees with this node's clock, or enough peers are known to outvote it. */
    public boolean hasMajority(Now now) {
        Majority known = majorityAt(now);
        return known != null
                && (known.withoutSelf != null || followPeers(now, known).equals(now));
    }

    /**
     * The Unix time that has passed both on this node and on a majority of the members. Expired data is removed by this
     * time, so that none is lost while the clocks disagree and no majority tells which is right.
     */
    long surelyPassedMillis(Now now) {
        Majority known = majorityAt(now);
        return known == null
                ? now.wallMillis()
                : Math.min(now.wallMillis(), known.withSelf.at(now.nanos()).earliestMillis + TOLERANCE_MILLIS);
    }

    // ---- steps

    private static Now followPeers(Now now, @Nullable Majority known) {
        if (known == null) {
            return now;
        }
        // The wider range decides whether this node is outvoted. The narrower one then gives the median of all clocks.
        Range others = (known.withoutSelf != null ? known.withoutSelf : known.withSelf).at(now.nanos());
        if (now.wallMillis() > others.latestMillis + TOLERANCE_MILLIS) {
            return new Now(now.nanos(), known.withSelf.at(now.nanos()).earliestMillis + TOLERANCE_MILLIS);
        } else if (now.wallMillis() < others.earliestMillis - TOLERANCE_MILLIS) {
            return new Now(now.nanos(), known.withSelf.at(now.nanos()).latestMillis - TOLERANCE_MILLIS);
        }
        return now;
    }

    private @Nullable SentPing sentPing(int sequence) {
        SentPing ping = pings[Math.floorMod(sequence, MAX_PINGS)];
        return ping != null && ping.sequence == sequence ? ping : null;
    }

    private void dropSurplusReadings() {
        for (Reading reading : List.copyOf(readings)) {
            if (readings.size() > (isPeer.test(reading.origin) ? MAX_READINGS : MIN_READINGS)) {
                readings.remove(reading);
            }
        }
    }

    /** From the time that the clocks of so many peers have reached, to the time that as many have not passed. */
    private Range agreedBy(int peerCount, Now now) {
        long[] earliest = new long[readings.size()];
        long[] latest = new long[readings.size()];
        for (int i = 0; i < earliest.length; i++) {
            Range range = readings.get(i).range.at(now.nanos());
            earliest[i] = range.earliestMillis;
            latest[i] = range.latestMillis;
        }
        Arrays.sort(earliest);
        Arrays.sort(latest);
        return new Range(earliest[earliest.length - peerCount], latest[peerCount - 1], now.nanos());
    }

    private @Nullable Majority majorityAt(Now now) {
        Majority known = majority;
        return known == null || known.withSelf.isOutdated(now) ? null : known;
    }
}
