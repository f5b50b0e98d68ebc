package io.grapevine.replication.send;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.replication.Side;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PeerTableTest {

    private static final int PEERS = 20;

    private final Side side = new Side(1);

    @Test
    void choosesAllPeersEquallyOften() {
        int[] numbers = IntStream.rangeClosed(2, PEERS + 1).toArray();
        side.meet(NOW, numbers);
        int[] chosen = new int[PEERS + 2];
        for (int i = 0; i < 1_000; i++) {
            List<PeerState> some = side.peerTable.chooseRandom(4);
            assertThat(some).hasSize(4).doesNotHaveDuplicates();
            for (int number : numbers) {
                chosen[number] += Collections.frequency(some, side.peerState(number));
            }
        }
        // Each is chosen 200 times on average.
        assertThat(IntStream.of(numbers).map(number -> chosen[number])).allMatch(times -> times > 130 && times < 270);
    }

    @Test
    void choosesAllIfThereAreFewer() {
        side.meet(NOW, 2, 3);
        assertThat(side.peerTable.chooseRandom(4)).containsExactlyInAnyOrder(side.peerState(2), side.peerState(3));
    }
}
