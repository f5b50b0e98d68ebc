package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A node of the region "a" among 15 members in three regions: 1, 4, 7 … are in "a", 2, 5, 8 … in "b", 3, 6, 9 … in "c". */
final class RegionsTest {

    private static final int MEMBERS = 15;

    private final Side side = new Side(1);

    private static String region(int member) {
        return "cab".substring(member % 3, member % 3 + 1);
    }

    private void split(IntFunction<@Nullable String> regionOf) {
        side.meet(NOW, IntStream.rangeClosed(2, MEMBERS).toArray());
        side.regions.set("a", origin -> regionOf.apply(number(origin)));
    }

    private static int number(Origin origin) {
        return (int) origin.low();
    }

    private record Sent(int to, Item item) {}

    /** What the node sends now. */
    private List<Sent> sent(Now now) {
        List<Sent> sent = new ArrayList<>();
        for (AddressedMessage<ReplicationMessage> next = side.talks.poll(now); next != null; next = side.talks.poll(now)) {
            Address to = next.to();
            int number = IntStream.rangeClosed(1, MEMBERS).filter(member -> Side.address(member).equals(to)).findFirst().orElseThrow();
            ((Delta) next.message()).items().forEach(item -> sent.add(new Sent(number, item)));
        }
        return sent;
    }

    private static Set<Integer> receivers(List<Sent> sent, String region) {
        Set<Integer> receivers = new TreeSet<>();
        sent.stream().map(Sent::to).filter(to -> region(to).equals(region)).forEach(receivers::add);
        return receivers;
    }

    private static int hops(Item item) {
        return item instanceof Write write ? write.hops() : ((Deaths) item).hops();
    }

    @Test
    void aWriteGoesToItsRegionAndToTwoRelaysInEachOther() {
        split(RegionsTest::region);
        side.disseminator.onOwnWrite(NOW, side.put("k", "1"));
        List<Sent> sent = sent(NOW);
        assertThat(receivers(sent, "a")).containsExactly(4, 7, 10, 13);
        assertThat(receivers(sent, "b")).hasSize(2);
        assertThat(receivers(sent, "c")).hasSize(2);
        assertThat(sent).allSatisfy(one -> assertThat(hops(one.item())).isEqualTo(region(one.to()).equals("a") ? 0 : Disseminator.HAND_ON));
    }

    @Test
    void aRelayHandsOnWritesAndRemovalsInItsRegionOnly() {
        split(RegionsTest::region);
        Side writer = new Side(2);
        MapChange put = writer.put("k", "1");
        Write write = new Write(Side.entry(put).version(NOW), put.kills(), Disseminator.HAND_ON);
        side.intake.onItem(NOW, writer.address, write);
        List<Sent> sent = sent(NOW);
        assertThat(sent).extracting(Sent::to).containsExactlyInAnyOrder(4, 7, 10, 13);
        assertThat(sent).allSatisfy(one -> assertThat(hops(one.item())).isLessThan(Disseminator.NOT_FORWARDED));
        side.intake.onItem(NOW, writer.address, write);
        side.intake.onItem(NOW, writer.address, new Write(Side.entry(writer.put("direct", "1")).version(NOW), List.of(), 0));
        assertThat(sent(NOW)).as("known, or for this node only").isEmpty();
        side.meet(NOW);
        split(RegionsTest::region);
        side.intake.onItem(NOW, writer.address, new Deaths(List.of(Side.dot(put)), RemovalCause.REMOVED, Disseminator.HAND_ON));
        assertThat(sent(NOW)).extracting(Sent::to).containsExactlyInAnyOrder(4, 7, 10, 13);
    }

    /** The delta with the removal was lost, and what it said comes again with an entry that the relay has handed on already. */
    @Test
    void aRelayHandsOnRemovalsThatComeLaterThanTheEntry() {
        split(RegionsTest::region);
        Side writer = new Side(2);
        for (boolean isAnnounced : List.of(false, true)) {
            MapChange removed = writer.put("one copy of a set " + isAnnounced, "1");
            MapChange put = writer.put("another copy " + isAnnounced, "2");
            for (MapChange change : List.of(removed, put)) {
                side.intake.onItem(NOW, writer.address, new Write(Side.entry(change).version(NOW), List.of(), Disseminator.HAND_ON));
            }
            side.meet(NOW);
            split(RegionsTest::region);
            List<Dot> kills = List.of(Side.dot(removed));
            side.intake.onItem(NOW, writer.address, isAnnounced ? new Announcement(Side.dot(put), 1_000, kills, Disseminator.HAND_ON)
                    : new Write(Side.entry(put).version(NOW), kills, Disseminator.HAND_ON));
            List<Sent> sent = sent(NOW);
            assertThat(sent).extracting(Sent::to).containsExactlyInAnyOrder(4, 7, 10, 13);
            assertThat(sent).allSatisfy(one -> assertThat(one.item()).isInstanceOfSatisfying(Deaths.class, deaths -> assertThat(deaths.dots()).isEqualTo(kills)));
        }
    }

    @Test
    void whileAMemberHasNoRegionEachGetsEveryWrite() {
        split(member -> member == 9 ? null : region(member));
        side.disseminator.onOwnWrite(NOW, side.put("k", "1"));
        assertThat(sent(NOW)).hasSize(MEMBERS - 1).allSatisfy(one -> assertThat(hops(one.item())).isZero());
    }

    /** Its traits come a little later than its record. */
    @Test
    void aNewMemberWithoutARegionIsNearAtFirst() {
        split(RegionsTest::region);
        assertThat(side.regions.relays()).hasSize(4);
        side.regions.set("a", origin -> number(origin) == 9 ? null : region(number(origin)));
        assertThat(side.regions.relays()).hasSize(4);
        assertThat(side.regions.nearCount()).isEqualTo(5);
        side.regions.onTick(NOW.plusNanos(Regions.UNTOLD_NANOS));
        assertThat(side.regions.relays()).isEmpty();
        assertThat(side.regions.nearCount()).isEqualTo(MEMBERS - 1);
    }

    @Test
    void whoDoesNotAcknowledgeIsNoRelayAnyMore() {
        split(RegionsTest::region);
        side.disseminator.onOwnWrite(NOW, side.put("k", "1"));
        Set<Integer> first = receivers(sent(NOW), "b");
        Now later = NOW.plusNanos(SECOND);
        side.regions.onTick(later);
        side.disseminator.onOwnWrite(later, side.put("k2", "1"));
        assertThat(receivers(sent(later), "b")).hasSize(2).doesNotContainAnyElementsOf(first);
    }

    @Test
    void aLongLinkDoesNotHoldAWriteBackUntilTheAcknowledgementOfTheOneBefore() {
        split(RegionsTest::region);
        side.disseminator.onOwnWrite(NOW, side.put("k", "1"));
        sent(NOW);
        side.disseminator.onOwnWrite(NOW, side.put("k2", "1"));
        assertThat(receivers(sent(NOW), "b")).isEmpty();
        Now later = NOW.plusNanos(DeltaQueue.RELAY_WAIT_NANOS);
        side.talks.onWakeup(later);
        assertThat(receivers(sent(later), "b")).hasSize(2);
    }

    /** Each node finds out by itself whether it is one of the two. */
    @Test
    void twoMembersOfEachRegionCompareThemselvesWithTwoOfEachOther() {
        int relays = 0;
        for (int number = 1; number <= MEMBERS; number++) {
            Side member = new Side(number);
            int self = number;
            member.meet(NOW, IntStream.rangeClosed(1, MEMBERS).filter(other -> other != self).toArray());
            member.regions.set(region(number), origin -> region(number(origin)));
            List<Integer> far = IntStream.rangeClosed(1, MEMBERS).filter(other -> !region(other).equals(region(self)))
                    .filter(other -> member.regions.isCompared(member.peerState(other))).boxed().toList();
            assertThat(far.size()).isIn(0, 4);
            relays += far.isEmpty() ? 0 : 1;
        }
        assertThat(relays).isEqualTo(6);
    }

    /** Those that do it now may not reach each other. */
    @Test
    void inTheEndEachMemberComparesItselfWithAllOfOtherRegions() {
        split(RegionsTest::region);
        Set<Integer> compared = new TreeSet<>();
        for (int turn = 0; turn < 100; turn++) {
            side.regions.onTick(NOW.plusNanos(turn * Regions.TURN_MILLIS * MILLI));
            IntStream.rangeClosed(2, MEMBERS).filter(other -> !region(other).equals("a") && side.regions.isCompared(side.peerState(other))).forEach(compared::add);
        }
        assertThat(compared).hasSize(10);
    }

    @Test
    void aDotIsHandedOnThoughAComparisonHasQueuedItsKeyBefore() {
        split(RegionsTest::region);
        MapChange put = side.put("k", "1");
        PendingChange change = new PendingChange(put.key(), Side.dot(put), List.of(), RemovalCause.OVERWRITTEN, Disseminator.NOT_FORWARDED);
        Dot next = Side.dot(side.put("k", "2"));
        change.absorb(new PendingChange(put.key(), next, List.of(Side.dot(put)), RemovalCause.OVERWRITTEN, Disseminator.HAND_ON));
        assertThat(change.hops).isEqualTo(Disseminator.HAND_ON);
    }
}
