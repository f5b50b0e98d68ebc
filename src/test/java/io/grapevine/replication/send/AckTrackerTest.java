package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class AckTrackerTest {

    private final AckTracker ackTracker = new AckTracker();

    private void arrives(int session, long sequence) {
        ackTracker.onDelta(NOW, new Delta(session, sequence, List.of()));
    }

    @Test
    void acknowledgesTheHighestAndThe64BeforeIt() {
        for (int seed = 1; seed <= 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            AckTracker one = new AckTracker();
            TreeSet<Long> arrived = new TreeSet<>();
            for (int i = 0; i < 100; i++) {
                long sequence = arrived.isEmpty()
                        ? 1 + random.nextInt(3)
                        : Math.max(1, arrived.last() + random.nextInt(-70, random.nextInt(2, 130)));
                if (arrived.isEmpty() || sequence >= arrived.last() - 64) {
                    arrived.add(sequence);
                }
                one.onDelta(NOW, new Delta(5, sequence, List.of()));
                DeltaAck ack = one.ack(NOW);
                assertThat(ack.highest()).isEqualTo(arrived.last());
                for (int bit = 0; bit < 64; bit++) {
                    boolean said = (ack.before() >>> bit & 1) == 1;
                    if (said) {
                        assertThat(arrived).contains(ack.highest() - 1 - bit);
                    } else if (arrived.contains(ack.highest() - 1 - bit)) {
                        assertThat(said).as("seed %s: %s of %s", seed, ack, arrived).isTrue();
                    }
                }
            }
        }
    }

    @Test
    void aNewSessionResetsTheSequence() {
        arrives(1, 9);
        arrives(2, 1);
        assertThat(ackTracker.ack(NOW)).isEqualTo(new DeltaAck(2, 1, 0));
    }

    @Test
    void acceptsTheLargestSequence() {
        arrives(1, 1);
        arrives(1, Long.MAX_VALUE);
        arrives(1, Long.MAX_VALUE - 64);
        arrives(1, 1);
        assertThat(ackTracker.ack(NOW)).isEqualTo(new DeltaAck(1, Long.MAX_VALUE, 1L << 63));
    }

    @Test
    void oneAloneIsAcknowledgedAtOnceAndThoseThatFollowIt1MsLater() {
        ackTracker.onDelta(NOW, delta(1));
        assertThat(ackTracker.isDue(NOW)).isTrue();
        ackTracker.ack(NOW);
        assertThat(ackTracker.hasPendingAck()).isFalse();
        assertThat(ackTracker.dueNanos()).isEqualTo(Deadlines.NEVER);

        Now soon = NOW.plusNanos(MILLI / 10);
        ackTracker.onDelta(soon, delta(2));
        ackTracker.onDelta(soon, delta(3));
        assertThat(ackTracker.isDue(soon)).isFalse();
        assertThat(ackTracker.dueNanos()).isEqualTo(NOW.nanos() + MILLI);
        assertThat(ackTracker.isDue(NOW.plusNanos(MILLI))).isTrue();
        ackTracker.ack(NOW.plusNanos(MILLI));

        Now late = NOW.plusNanos(5 * MILLI);
        ackTracker.onDelta(late, delta(4));
        assertThat(ackTracker.isDue(late)).isTrue();
    }

    @Test
    void asManyAsTheSmallestWindowHoldsDoNotWait() {
        ackTracker.onDelta(NOW, delta(1));
        ackTracker.ack(NOW);
        for (int sequence = 2; sequence <= CongestionWindow.MIN_DATAGRAMS; sequence++) {
            ackTracker.onDelta(NOW, delta(sequence));
            assertThat(ackTracker.isDue(NOW)).isFalse();
        }
        ackTracker.onDelta(NOW, delta(CongestionWindow.MIN_DATAGRAMS + 1));
        assertThat(ackTracker.isDue(NOW)).isTrue();
    }

    /** The peer has sent nine without an acknowledgement, so it does not wait for one after four. After a loss, it may. */
    @Test
    void asManyAsTheWindowIsKnownToHoldShareAnAcknowledgement() {
        deltas(1, 9);
        ackTracker.ack(NOW);
        deltas(10, 17);
        assertThat(ackTracker.isDue(NOW)).isFalse();
        deltas(18, 18);
        assertThat(ackTracker.isDue(NOW)).isTrue();
        deltas(20, 20);
        ackTracker.ack(NOW);
        deltas(21, 20 + CongestionWindow.MIN_DATAGRAMS);
        assertThat(ackTracker.isDue(NOW)).isTrue();
    }

    private void deltas(int first, int last) {
        for (int sequence = first; sequence <= last; sequence++) {
            ackTracker.onDelta(NOW, delta(sequence));
        }
    }

    @Test
    void whatTellsOfALossDoesNotWait() {
        for (long sequence : new long[] {3, 1}) {
            AckTracker one = new AckTracker();
            one.onDelta(NOW, delta(1));
            one.ack(NOW);
            one.onDelta(NOW, delta(sequence));
            assertThat(one.isDue(NOW)).as("%s after 1", sequence).isTrue();
        }
    }

    private static Delta delta(long sequence) {
        return new Delta(7, sequence, List.of());
    }
}
