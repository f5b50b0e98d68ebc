package io.grapevine.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.grapevine.node.Handmade;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the delay, loss, duplication and reordering of datagrams. */
final class NetworkTest {

    private static final int SENT = 20_000;
    private static final long MIN = Stage.MILLI;
    private static final long MAX = 3 * Stage.MILLI;
    private static final LinkConditions SOUND = new LinkConditions(0, 0, 0, MIN, MAX);

    private record Arrived(int number, long atNanos, long transitNanos) {}

    private final Stage stage = new Stage(2);
    private final ProcessRun one = stage.runs.get(0);
    private final ProcessRun other = stage.runs.get(1);
    private final List<Arrived> arrived = new ArrayList<>();
    private Network network = with(SOUND);

    private Network with(LinkConditions links) {
        network = stage.network(1, links, (to, from, bytes, transit) -> {
            assertThat(to).isSameAs(other);
            assertThat(from).isSameAs(one);
            arrived.add(new Arrived(ByteBuffer.wrap(bytes).getInt(), stage.agenda.nanos(), transit));
        });
        return network;
    }

    private void send(int number) {
        byte[] bytes = ByteBuffer.allocate(4).putInt(number).array();
        network.send(one, Handmade.datagram(other.address, bytes));
    }

    private void sendAll(LinkConditions links) {
        with(links);
        for (int i = 0; i < SENT; i++) {
            send(i);
        }
        stage.runUntil(stage.agenda.nanos() + Stage.SECOND);
    }

    private List<Integer> numbers() {
        return arrived.stream().map(Arrived::number).toList();
    }

    @Test
    void everythingArrivesOnceWithinTheDelay() {
        sendAll(SOUND);
        assertThat(numbers()).hasSize(SENT).doesNotHaveDuplicates();
        assertThat(arrived).allSatisfy(each -> assertThat(each.transitNanos()).isBetween(MIN, MAX));
        assertThat(arrived).allMatch(each -> each.atNanos() == each.transitNanos());
        assertThat(network.delivered).isEqualTo(SENT);
        assertThat(network.lost + network.duplicated).isZero();
    }

    @Test
    void losesTheConfiguredShare() {
        sendAll(SOUND.withLoss(0.3));
        assertThat((double) arrived.size() / SENT).isCloseTo(0.7, within(0.015));
        assertThat(numbers()).doesNotHaveDuplicates();
        assertThat(network.delivered + network.lost).isEqualTo(SENT);
    }

    @Test
    void losesEverythingAtALossOfOne() {
        sendAll(SOUND.withLoss(1));
        assertThat(arrived).isEmpty();
    }

    @Test
    void duplicatesTheConfiguredShare() {
        sendAll(new LinkConditions(0, 0.2, 0, MIN, MAX));
        assertThat((double) arrived.size() / SENT).isCloseTo(1.2, within(0.015));
        assertThat(new LinkedHashSet<>(numbers())).hasSize(SENT);
        assertThat(network.duplicated).isEqualTo(arrived.size() - SENT);
    }

    @Test
    void reordersTheConfiguredShareByUpToTenDelays() {
        sendAll(new LinkConditions(0, 0, 0.5, MIN, MAX));
        assertThat(numbers()).hasSize(SENT).doesNotHaveDuplicates();
        assertThat(arrived).allSatisfy(each -> assertThat(each.transitNanos()).isBetween(MIN, MAX + 10 * MAX));
        long late = arrived.stream().filter(each -> each.transitNanos() > MAX).count();
        assertThat((double) late / SENT).isBetween(0.42, 0.5);
    }

    @Test
    void keepsTheOrderIfAllDelaysAreEqual() {
        sendAll(new LinkConditions(0, 0, 0, MIN, MIN));
        assertThat(numbers()).isSorted();
    }

    @Test
    void datagramsWaitForAShortlyPausedProcess() {
        stage.pause(other, 500 * Stage.MILLI);
        send(7);
        stage.runUntil(Stage.SECOND);
        assertThat(arrived).containsExactly(new Arrived(7, 500 * Stage.MILLI, 500 * Stage.MILLI));
    }

    @Test
    void datagramsToAProcessInALongPauseAreLost() {
        stage.pause(other, Stage.longPauseNanos());
        send(7);
        stage.runUntil(2 * Stage.longPauseNanos());
        assertThat(arrived).isEmpty();
        send(8);
        stage.runUntil(3 * Stage.longPauseNanos());
        assertThat(numbers()).containsExactly(8);
    }

    @Test
    void aPartitionLosesDatagramsOnTheirWay() {
        send(7);
        network.partitions.add(Partitions.between(Stage.hosts(0), Stage.hosts(1), false), 0, Stage.SECOND, 0);
        stage.runUntil(Stage.SECOND);
        send(8);
        stage.runUntil(2 * Stage.SECOND);
        assertThat(numbers()).containsExactly(8);
        assertThat(network.lost).isEqualTo(1);
    }

    @Test
    void datagramsToUnusedAddressesAndEndedProcessesAreLost() {
        network.detach(other.host);
        send(7);
        stage.runUntil(Stage.SECOND);
        network.attach(other.host);
        other.up = false;
        send(8);
        stage.runUntil(2 * Stage.SECOND);
        assertThat(arrived).isEmpty();
        assertThat(network.lost).isEqualTo(2);
    }

    @Test
    void knowsWhenItLastLostSomething() {
        assertThat(network.isClearSince(0)).isTrue();
        stage.runUntil(Stage.SECOND);
        network.countAsLost();
        assertThat(network.isClearSince(Stage.SECOND)).isFalse();
        assertThat(network.isClearSince(Stage.SECOND + 1)).isTrue();
    }
}
