package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a {@link ClusterClock} concludes from delayed acks, wrong clocks and members that are gone. */
final class ClusterClockLaws {

    private static final long EPOCH_MILLIS = 1_800_000_000_000L;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long ERROR_MILLIS = ClusterClock.TOLERANCE_MILLIS + 20;
    private static final int PROBES = TestSize.of(2_000, 200_000);

    private final Set<Origin> peers = new HashSet<>();
    private final ClusterClock clock = new ClusterClock(peers::contains);
    private long passedMillis;
    private long ownOffsetMillis;
    private int sequence = Integer.MAX_VALUE - 10;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 40})
    void neitherDelaysNorOneWrongPeerMoveARightClock(int peerCount) {
        SplittableRandom random = new SplittableRandom(TestSize.seed(peerCount));
        probe(1, 0, 1, 1);
        for (int i = 0; i < PROBES; i++) {
            int peer = random.nextInt(peerCount);
            long offsetMillis = peer == 0 ? random.nextLong(-HOUR_MILLIS, HOUR_MILLIS) : 0;
            probe(peer, offsetMillis, delayMillis(random), delayMillis(random));
            assertThat(errorMillis()).isZero();
            assertThat(clock.doubtMillis(now())).isZero();
        }
    }

    @Test
    void ofTwoClocksTheEarlierEndsATtlAndTheLaterBeginsIt() {
        SplittableRandom random = new SplittableRandom(TestSize.seed(1));
        for (int i = 0; i < PROBES; i++) {
            long offsetMillis = random.nextLong(-HOUR_MILLIS, HOUR_MILLIS);
            boolean isOwnWrong = random.nextBoolean();
            ownOffsetMillis = isOwnWrong ? offsetMillis : 0;
            probe(0, isOwnWrong ? 0 : offsetMillis, 1, 1);
            assertThat(errorMillis()).isLessThan(ERROR_MILLIS);
            assertThat(errorMillis() + clock.doubtMillis(now())).isGreaterThan(-ERROR_MILLIS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 40})
    void noTimeHasSurelyPassedOnThisNodesWordAlone(int peerCount) {
        SplittableRandom random = new SplittableRandom(TestSize.seed(peerCount));
        for (int i = 0; i < PROBES; i++) {
            probe(random.nextInt(peerCount), 0, delayMillis(random), delayMillis(random));
            ownOffsetMillis = random.nextLong(-HOUR_MILLIS, HOUR_MILLIS);
            assertThat(clock.surelyPassedMillis(now())).isLessThan(EPOCH_MILLIS + passedMillis + ERROR_MILLIS);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR_MILLIS, -HOUR_MILLIS})
    void slowAcksDoNotDisturbACorrectedClock(long offsetMillis) {
        ownOffsetMillis = offsetMillis;
        probe(0, 0, 1, 1);
        probe(1, 0, 1, 1);
        // Two known peers, and a new one.
        for (int peer = 0; peer < 3; peer++) {
            probe(peer, 0, 1_000, 1_000);
            assertThat(errorMillis()).isBetween(-ERROR_MILLIS, ERROR_MILLIS);
        }
    }

    @Test
    void membersThatAreGoneDoNotAddUpToAMajority() {
        probe(0, 0, 1, 1);
        for (int peer = 1; peer < 10; peer++) {
            probe(peer, HOUR_MILLIS, 1, 1);
            peers.remove(originOf(peer));
            assertThat(errorMillis()).isZero();
        }
    }

    @Test
    void aNodeThatStaysAloneReturnsToItsOwnClock() {
        probe(0, HOUR_MILLIS, 1, 1);
        probe(1, HOUR_MILLIS, 1, 1);
        assertThat(errorMillis()).isGreaterThan(HOUR_MILLIS - ERROR_MILLIS);
        passedMillis += ClusterClock.MAX_AGE_NANOS / 1_000_000 + 1;
        assertThat(errorMillis()).isZero();
    }

    @Test
    void ignoresAcksWithoutAPingAndTimesThatWouldOverflow() {
        for (int peer = 0; peer < 2; peer++) {
            probe(peer, Long.MAX_VALUE / 2, 1, 1);
            clock.onAck(now(), 7, "node-" + peer, originOf(peer), EPOCH_MILLIS + HOUR_MILLIS);
        }
        assertThat(errorMillis()).isZero();
    }

    private void probe(int peer, long offsetMillis, long pingMillis, long ackMillis) {
        peers.add(originOf(peer));
        clock.onPingSent(now(), ++sequence);
        passedMillis += pingMillis;
        long wallMillis = EPOCH_MILLIS + passedMillis + offsetMillis;
        passedMillis += ackMillis;
        // The ping is repeated just before the ack arrives.
        clock.onPingSent(now(), sequence);
        clock.onAck(now(), sequence, "node-" + peer, originOf(peer), wallMillis);
    }

    private long errorMillis() {
        return clock.correct(now()).wallMillis() - EPOCH_MILLIS - passedMillis;
    }

    private Now now() {
        return new Now(passedMillis * 1_000_000, EPOCH_MILLIS + passedMillis + ownOffsetMillis);
    }

    private static long delayMillis(SplittableRandom random) {
        return random.nextLong(1L << random.nextInt(16));
    }

    private static Origin originOf(int peer) {
        return new Origin(1, peer);
    }
}
