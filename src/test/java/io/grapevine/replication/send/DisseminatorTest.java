package io.grapevine.replication.send;

import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.dot;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Announce;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.protocol.WireSizes;
import io.grapevine.replication.Side;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DisseminatorTest {

    private static final Now LATER = new Now(NOW.nanos() + Announcements.WAIT_NANOS, NOW.wallMillis());

    private final Side side = new Side(1);
    private final Side writer = new Side(2);

    private void announce() {
        side.disseminator.flushAnnouncements(NOW);
        side.disseminator.flushAnnouncements(LATER);
    }

    private void members(int count) {
        side.meet(NOW, IntStream.rangeClosed(2, count).toArray());
    }

    private long told() {
        return side.peerTable.met().filter(peerState -> peerState.changeCount() > 0).count();
    }

    private Set<Address> addressesTold() {
        return side.peerTable.met().filter(peerState -> peerState.changeCount() > 0)
                .map(peerState -> peerState.address()).collect(Collectors.toSet());
    }

    /** A write of member 2 that arrives from a member. */
    private MapChange arrives(String key, int hops, int from) {
        MapChange put = writer.map.live(writer.key(key)) == null ? writer.put(key, "1") : null;
        if (put == null) {
            put = new MapChange(writer.key(key), writer.map.live(writer.key(key)), List.of(), RemovalCause.OVERWRITTEN, null);
        }
        Write write = new Write(Side.entry(put).version(NOW), put.kills(), hops);
        side.intake.onItem(NOW, Side.address(from), write);
        return put;
    }

    /** The peer would drop the overwritten value before it has the new one, and the key would be missing meanwhile. */
    @Test
    void cancellingALateWriteDoesNotReportOverwrittenValuesAsRemoved() {
        members(2);
        side.put("a", "overwritten");
        MapChange current = side.put("a", "current");
        side.disseminator.onOwnWrite(NOW, current);
        List<Dot> late = List.of(dot(writer.put("a", "late")));
        side.map.mergeDead(NOW, late, RemovalCause.REMOVED);
        side.disseminator.onOwnWrite(NOW, new MapChange(current.key(), null, late, RemovalCause.REMOVED, null));

        Delta sent = requireNonNull(requireNonNull(side.peerState(2).deltaQueue).next(NOW));
        assertThat(sent.items()).hasSize(2);
        assertThat(((Write) sent.items().get(0)).kills()).containsAll(current.kills());
        assertThat(((Deaths) sent.items().get(1)).dots()).isEqualTo(late);
    }

    @Test
    void upTo16MembersAWriteGoesToEachMemberDirectly() {
        members(16);
        side.disseminator.onOwnWrite(NOW, side.put("a", "1"));
        assertThat(told()).isEqualTo(15);
        Side other = new Side(2);
        other.meet(NOW, IntStream.rangeClosed(3, 17).toArray());
        MapChange change = side.put("b", "1");
        other.intake.onItem(NOW, side.address, new Write(Side.entry(change).version(NOW), List.of(), 0));
        other.intake.onItem(NOW, side.address, new Deaths(List.of(dot(change)), RemovalCause.REMOVED, 0));
        assertThat(other.peerTable.met()).allMatch(peerState -> peerState.isIdle());
        assertThat(other.takeMessages()).isEmpty();
    }

    @Test
    void above16MembersAWriteGoesToFanoutMembers() {
        members(17);
        side.disseminator.onOwnWrite(NOW, side.put("a", "1"));
        assertThat(told()).isEqualTo(3);
    }

    @Test
    void aNewDeltaIsForwardedButNotToItsSender() {
        for (int i = 0; i < 200; i++) {
            members(40);
            arrives("k" + i, 0, 2);
            assertThat(addressesTold()).hasSizeBetween(2, 3).doesNotContain(Side.address(2));
            side.meet(NOW);
        }
    }

    @Test
    void onlyWhatIsNewIsForwarded() {
        members(40);
        arrives("a", 0, 2);
        side.meet(NOW);
        members(40);
        arrives("a", 0, 3);
        announce();
        assertThat(told()).isZero();
        assertThat(side.takeMessages()).isEmpty();
    }

    @Test
    void aDeltaAfterTheLastHopIsAnnounced() {
        members(40);
        MapChange put = arrives("a", 9, 2);
        assertThat(told()).isZero();
        side.disseminator.flushAnnouncements(NOW);
        assertThat(side.takeMessages()).as("it waits for others to share its datagram").isEmpty();
        side.disseminator.flushAnnouncements(LATER);
        List<AddressedMessage<ReplicationMessage>> said = side.takeMessages();
        assertThat(said).hasSize(4).allSatisfy(outgoing ->
                assertThat(((Announce) outgoing.message()).announcements().get(0).dot()).isEqualTo(dot(put)));
        side.disseminator.onTick();
        assertThat(side.takeMessages()).hasSize(Announcements.TOLD_AGAIN);
        side.disseminator.onTick();
        assertThat(side.takeMessages()).isEmpty();
    }

    @Test
    void anEntryThatEndedIsNotAnnouncedAgain() {
        members(40);
        arrives("a", 9, 2);
        announce();
        side.takeMessages();
        side.remove("a");
        side.disseminator.onTick();
        assertThat(side.takeMessages()).isEmpty();
    }

    @Test
    void whatCameByRepairIsNotForwarded() {
        members(40);
        arrives("a", Disseminator.NOT_FORWARDED, 2);
        arrives("b", Integer.MAX_VALUE, 2);
        announce();
        assertThat(told()).isZero();
        assertThat(side.takeMessages()).isEmpty();
    }

    @Test
    void deathsThatAreNewArePushedAllTheWay() {
        members(40);
        Dot dot = new Dot(Side.origin(3), 1);
        side.intake.onItem(NOW, Side.address(2), new Deaths(List.of(dot), RemovalCause.REMOVED, 20));
        List<AddressedMessage<ReplicationMessage>> said = side.takeMessages();
        assertThat(said).hasSizeBetween(3, 4).allSatisfy(outgoing -> {
            assertThat(outgoing.to()).isNotEqualTo(Side.address(2));
            assertThat(((Deaths) ((Delta) outgoing.message()).items().get(0)).hops()).isEqualTo(21);
        });
        side.intake.onItem(NOW, Side.address(2), new Deaths(List.of(dot), RemovalCause.REMOVED, 20));
        assertThat(side.takeMessages()).isEmpty();
    }

    /** The writer's origin takes one byte in its own datagrams, and seventeen in those of others. */
    @Test
    void removalsThatNoLongerFitAreForwardedInTwoParts() {
        members(40);
        List<Dot> dots = new ArrayList<>();
        for (long number = 1; deltaBytes(Side.origin(2), dots) < Side.PAYLOAD_BYTES; number += 2) {
            dots.add(new Dot(Side.origin(2), number));
        }
        assertThat(deltaBytes(side.origin, dots)).isGreaterThan(Side.PAYLOAD_BYTES);
        side.intake.onItem(NOW, Side.address(2), new Deaths(dots, RemovalCause.REMOVED, 0));
        Map<Address, List<Dot>> told = new HashMap<>();
        for (AddressedMessage<ReplicationMessage> outgoing : side.takeMessages()) {
            assertThat(WireSizes.of(side.origin, outgoing.message())).isLessThanOrEqualTo(Side.PAYLOAD_BYTES);
            Deaths deaths = (Deaths) ((Delta) outgoing.message()).items().get(0);
            told.computeIfAbsent(outgoing.to(), to -> new ArrayList<>()).addAll(deaths.dots());
        }
        assertThat(told).hasSizeBetween(3, 4).allSatisfy((to, all) -> assertThat(all).isEqualTo(dots));
    }

    private static int deltaBytes(Origin sender, List<Dot> dots) {
        return WireSizes.of(sender, new Delta(Delta.UNACKNOWLEDGED, 1, List.of(new Deaths(dots, RemovalCause.REMOVED, 1))));
    }

    @Test
    void removalsWithTheHighestHopCountAreNotForwarded() {
        members(40);
        side.intake.onItem(NOW, Side.address(2),
                new Deaths(List.of(new Dot(Side.origin(3), 1)), RemovalCause.REMOVED, Integer.MAX_VALUE));
        assertThat(side.takeMessages()).isEmpty();
    }

    @Test
    void limitsAnnouncements() {
        members(40);
        for (int i = 0; i < Announcements.MAX_ANNOUNCED + 10; i++) {
            MapChange put = side.put("k" + i, "1");
            side.disseminator.forward(NOW, Side.address(2), requireNonNull(put.entry()).version(NOW), List.of(), 9);
        }
        assertThat(side.counters.changesDropped).isEqualTo(10);
    }

    @Test
    void sendsManyAnnouncementsInSeveralRounds() {
        members(40);
        int count = 12_000;
        for (int i = 0; i < count; i++) {
            MapChange put = side.put("k" + i, "1");
            side.disseminator.forward(NOW, Side.address(2), requireNonNull(put.entry()).version(NOW), List.of(), 9);
        }
        Map<Dot, Integer> rounds = new HashMap<>();
        announce();
        Now now = LATER;
        for (List<AddressedMessage<ReplicationMessage>> said = side.takeMessages(); !said.isEmpty(); said = side.takeMessages()) {
            Map<Address, Integer> datagrams = new HashMap<>();
            for (AddressedMessage<ReplicationMessage> outgoing : said) {
                assertThat(WireSizes.of(side.origin, outgoing.message())).isLessThanOrEqualTo(Side.PAYLOAD_BYTES);
                datagrams.merge(outgoing.to(), 1, Integer::sum);
            }
            assertThat(datagrams).hasSizeBetween(1, 4).allSatisfy((to, sent) ->
                    assertThat(sent).isLessThanOrEqualTo(2 * Announcements.MAX_DATAGRAMS_PER_ROUND));
            said.forEach(outgoing -> ((Announce) outgoing.message()).announcements().forEach(each ->
                    rounds.merge(each.dot(), 1, Integer::sum)));
            now = new Now(now.nanos() + side.settings.intervalNanos(), now.wallMillis());
            side.disseminator.onTick();
            side.disseminator.flushAnnouncements(now);
        }
        assertThat(rounds).hasSize(count).allSatisfy((dot, told) ->
                assertThat(told).isEqualTo(4 + Announcements.TOLD_AGAIN));
    }

    @Test
    void whatAnExchangePushesLeavesRoomForWhatClientsWrite() {
        members(3);
        int pushed = 0;
        MapChange put;
        do {
            put = side.put("k" + pushed++, new byte[900], VersionedEntry.FOREVER);
        } while (side.disseminator.pushTo(NOW, Side.origin(2), Side.entry(put)));
        side.disseminator.advanceRepairs(NOW);
        assertThat(pushed).isBetween(1_000, 3_000);
        assertThat(side.peerState(2).queuedBytes()).as("bytes ahead of the next write").isLessThan(40 << 10);
        side.disseminator.onOwnWrite(NOW, side.put("mine", "1"));
        assertThat(side.counters.changesDropped).isZero();
    }
}
