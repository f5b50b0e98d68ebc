package io.grapevine.replication.receive;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.SECOND;
import static io.grapevine.replication.Side.dot;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.protocol.WireSizes;
import io.grapevine.replication.Side;
import io.grapevine.replication.common.StreamOutput;
import io.grapevine.testkit.CpuTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Announced entries, from the announcement to the merge. */
final class EntryFetcherTest {

    private final Side side = new Side(1);
    private final Side other = new Side(2);

    private void announced(Dot dot, int blockBytes, List<Dot> kills, int from) {
        side.intake.onAnnouncement(NOW, Side.address(from), new Announcement(dot, blockBytes, kills, 1));
    }

    private List<AddressedMessage<ReplicationMessage>> asked(Now now) {
        side.fetches.flush(now);
        return side.takeMessages();
    }

    private static PullAnswer unknown(Pull pull) {
        return new PullAnswer(pull.request(), List.of(), List.of(), pull.dots(), List.of(), true, List.of());
    }

    private Now timeout() {
        Now now = new Now(side.fetches.nextWakeupNanos(), NOW.wallMillis());
        side.fetches.onWakeup(now);
        return now;
    }

    @Test
    void asksTheAnnouncerAndAppliesRemovalsWithTheEntry() {
        Dot kill = new Dot(Side.origin(5), 3);
        MapChange put = other.put("a", "1");
        announced(dot(put), 100, List.of(kill), 2);
        List<AddressedMessage<ReplicationMessage>> asked = asked(NOW);
        assertThat(asked).hasSize(1);
        assertThat(asked.get(0).to()).isEqualTo(other.address);
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.UNKNOWN);
        other.donor.onPull(NOW, side.address, (Pull) asked.get(0).message());
        side.pulls.onAnswer(NOW, other.address, (PullAnswer) other.messages().get(0));
        assertThat(side.value("a")).isEqualTo("1");
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.DEAD);
        assertThat(side.fetches.size()).isZero();
    }

    @Test
    void dropsAnEntryThatNobodyKnowsWithItsRemovals() {
        Dot kill = new Dot(Side.origin(5), 3);
        side.meet(NOW, 2, 3);
        announced(new Dot(Side.origin(6), 1), 100, List.of(kill), 2);
        List<Integer> ports = new ArrayList<>();
        for (List<AddressedMessage<ReplicationMessage>> asked = asked(NOW); !asked.isEmpty(); asked = asked(NOW)) {
            ports.add(asked.get(0).to().port());
            side.pulls.onAnswer(NOW, asked.get(0).to(), unknown((Pull) asked.get(0).message()));
        }
        assertThat(ports).containsExactly(Side.address(2).port(), Side.address(3).port());
        assertThat(side.fetches.size()).isZero();
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.UNKNOWN);
    }

    @Test
    void givesUpNodesThatNeverAnswer() {
        side.meet(NOW, 2, 3, 4, 5, 6, 7, 8);
        announced(new Dot(Side.origin(6), 1), 100, List.of(), 2);
        Now now = NOW;
        int asked = asked(now).size();
        while (side.fetches.nextWakeupNanos() != Long.MAX_VALUE) {
            assertThat(side.fetches.nextWakeupNanos()).isGreaterThan(now.nanos());
            now = timeout();
            asked += asked(now).size();
            assertThat(asked).isLessThan(20);
        }
        assertThat(asked).isBetween(2, 16);
        assertThat(side.fetches.size()).isZero();
    }

    /** If answers are lost at random, the node that announced the entry is the most likely to have it. */
    @Test
    void asksTheAnnouncerAgainBeforeOtherNodes() {
        side.overallRtt.measure(MILLI);
        side.meet(NOW, 2, 3);
        announced(new Dot(Side.origin(6), 1), 100, List.of(), 2);
        List<Integer> ports = new ArrayList<>();
        Now now = NOW;
        for (List<AddressedMessage<ReplicationMessage>> asked = asked(now); !asked.isEmpty(); asked = asked(now)) {
            ports.add(asked.get(0).to().port());
            assertThat(side.fetches.nextWakeupNanos()).isLessThanOrEqualTo(now.nanos() + 20 * MILLI);
            now = timeout();
        }
        int announcer = Side.address(2).port();
        int stranger = Side.address(3).port();
        assertThat(ports).containsExactly(
                announcer, announcer, announcer, announcer, stranger, stranger, stranger, stranger);
    }

    @Test
    void doesNotRequestAnEntryThatArrivedMeanwhile() {
        MapChange put = other.put("a", "1");
        announced(dot(put), 100, List.of(), 2);
        side.intake.mergeEntry(NOW, other.address, Side.entry(put).version(NOW), List.of(), 0);
        assertThat(asked(NOW)).isEmpty();
        announced(dot(put), 100, List.of(), 2);
        assertThat(asked(NOW)).isEmpty();
    }

    @Test
    void appliesRemovalsAtOnceIfTheEntryIsHere() {
        MapChange put = other.put("a", "1");
        Dot kill = new Dot(Side.origin(5), 3);
        side.intake.mergeEntry(NOW, other.address, Side.entry(put).version(NOW), List.of(), 0);
        announced(dot(put), 100, List.of(kill), 2);
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.DEAD);
    }

    @Test
    void fetchesALargeEntryOverAStream() {
        announced(new Dot(Side.origin(2), 1), 100, List.of(), 2);
        Pull pull = (Pull) asked(NOW).get(0).message();
        PullAnswer answer = new PullAnswer(pull.request(), List.of(), List.of(), List.of(), pull.dots(), true, List.of());
        side.pulls.onAnswer(NOW, other.address, answer);
        assertThat(asked(NOW)).isEmpty();
        assertThat(side.streamed()).hasSize(1).allMatch(output -> output instanceof StreamOutput.Open);
    }

    /** A thousand large values are announced in a thousand datagrams. With a connection for each, most would be refused. */
    @Test
    void oneStreamAtATimeFetchesFromOneHolder() {
        List<Dot> dots = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            dots.add(dot(other.put("k" + i, new byte[5_000], VersionedEntry.FOREVER)));
            announced(dots.get(i), 5_000, List.of(), 2);
            side.fetches.flush(NOW);
        }
        List<Long> opened = new ArrayList<>();
        int most = 0;
        int open = 0;
        List<StreamOutput> outputs = side.streamed();
        for (int turn = 0; turn < 10_000 && !outputs.isEmpty(); turn++) {
            for (StreamOutput output : outputs) {
                if (output instanceof StreamOutput.Open) {
                    opened.add(output.stream());
                    most = Math.max(most, ++open);
                } else if (output instanceof StreamOutput.Close) {
                    open--;
                } else if (output instanceof StreamOutput.Send send) {
                    PullServer.Walk walk = other.donor.walk((Pull) send.message());
                    while (!walk.isDone()) {
                        side.pulls.onMessage(NOW, send.stream(), walk.next(NOW, 64 << 10, false));
                    }
                }
            }
            opened.forEach(side.pulls::onWritable);
            side.fetches.flush(NOW);
            outputs = side.streamed();
        }
        assertThat(side.map.counts().entries()).isEqualTo(100);
        assertThat(most).isEqualTo(1);
        assertThat(opened).hasSizeLessThan(5);
    }

    /** The first version is on its way while clients write the others. */
    @Test
    void ofVersionsThatWaitForTheStreamOnlyTheLastOneIsFetched() {
        MapChange shown = other.put("a", "shown");
        side.intake.mergeEntry(NOW, other.address, Side.entry(shown).version(NOW), List.of(), 0);
        List<Dot> versions = new ArrayList<>(List.of(dot(shown)));
        for (int i = 1; i <= 20; i++) {
            versions.add(dot(other.put("a", new byte[5_000 + i], VersionedEntry.FOREVER)));
            announced(versions.get(i), 5_000 + i, List.of(versions.get(i - 1)), 2);
            side.fetches.flush(NOW);
        }
        assertThat(side.fetches.size()).isEqualTo(2);
        assertThat(side.value("a")).isEqualTo("shown");
        assertThat(side.map.dots().state(versions.get(1))).as("on its way").isEqualTo(OrMap.State.UNKNOWN);
        long asked = 0;
        List<Long> opened = new ArrayList<>();
        List<StreamOutput> outputs = side.streamed();
        for (int turn = 0; turn < 100 && !outputs.isEmpty(); turn++) {
            for (StreamOutput output : outputs) {
                if (output instanceof StreamOutput.Open) {
                    opened.add(output.stream());
                } else if (output instanceof StreamOutput.Send send) {
                    Pull pull = (Pull) send.message();
                    asked += pull.dots().stream().mapToLong(dots -> dots.numbers().size()).sum();
                    side.pulls.onMessage(NOW, send.stream(), other.donor.walk(pull).next(NOW, 64 << 10, false));
                }
            }
            opened.forEach(side.pulls::onWritable);
            side.fetches.flush(NOW);
            outputs = side.streamed();
        }
        assertThat(asked).isEqualTo(2);
        assertThat(side.value("a")).hasSize(5_020);
        assertThat(versions.subList(0, 20)).allMatch(dot -> side.map.dots().state(dot) == OrMap.State.DEAD);
    }

    /** A client has removed the key and written it again at once. The removal was lost, so it comes with a second announcement. */
    @Test
    void appliesRemovalsOfWhichAnAnnouncementTellsWhileTheEntryIsOnItsWay() {
        Dot kill = new Dot(Side.origin(5), 3);
        MapChange put = other.put("a", "1");
        announced(dot(put), 100, List.of(), 2);
        Pull pull = (Pull) asked(NOW).get(0).message();
        announced(dot(put), 100, List.of(kill), 2);
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.UNKNOWN);
        other.donor.onPull(NOW, side.address, pull);
        side.pulls.onAnswer(NOW, other.address, (PullAnswer) other.messages().get(0));
        assertThat(side.value("a")).isEqualTo("1");
        assertThat(side.map.dots().state(kill)).isEqualTo(OrMap.State.DEAD);
    }

    /** The node that has written the new value says that it has ended, but not what it had replaced. */
    @Test
    void aKeyIsGoneIfItWasRemovedBeforeItsNewValueArrived() {
        for (boolean isAnswered : List.of(false, true)) {
            MapChange old = other.put("a", "old");
            side.intake.mergeEntry(NOW, other.address, Side.entry(old).version(NOW), List.of(), 0);
            MapChange put = other.put("a", new byte[5_000], VersionedEntry.FOREVER);
            announced(dot(put), 5_000, put.kills(), 2);
            side.fetches.flush(NOW);
            MapChange removal = other.remove("a");
            if (isAnswered) {
                answerStreams();
                assertThat(side.value("a")).as("nobody has told yet how the new one ended").isEqualTo("old");
            }
            side.intake.onItem(NOW, other.address, new Deaths(removal.kills(), RemovalCause.REMOVED, 0));
            assertThat(side.value("a")).isEqualTo("nothing");
            answerStreams();
            assertThat(side.value("a")).isEqualTo("nothing");
            assertThat(side.fetches.size()).isZero();
        }
    }

    /** The three writes come from one node; the datagrams overtake each other. */
    @Test
    void whatWasReplacedStaysDeadInAnyOrderOfAnnouncements() {
        MapChange old = other.put("a", "old");
        side.intake.mergeEntry(NOW, other.address, Side.entry(old).version(NOW), List.of(), 0);
        Dot copy = new Dot(Side.origin(5), 3);
        MapChange second = other.put("a", new byte[5_000], VersionedEntry.FOREVER);
        MapChange third = other.put("a", "third");
        side.intake.mergeEntry(NOW, other.address, Side.entry(third).version(NOW), third.kills(), 0);
        announced(dot(second), 5_000, List.of(dot(old), copy), 2);
        assertThat(side.map.dots().state(copy)).isEqualTo(OrMap.State.DEAD);
        assertThat(side.value("a")).isEqualTo("third");
    }

    /** The answer was on its way already when a client gave the entry a ttl. */
    @Test
    void aTouchThatComesBeforeTheEntryIsKept() {
        MapChange put = other.put("a", "1");
        announced(dot(put), 100, List.of(), 2);
        other.donor.onPull(NOW, side.address, (Pull) asked(NOW).get(0).message());
        PullAnswer answer = (PullAnswer) other.messages().get(0);
        Entry touched = other.map.touch(NOW, Side.entry(put), 10 * SECOND).get(0);
        side.intake.onItem(NOW, other.address, new Touch(touched.dot(), touched.touch(), 10 * SECOND, touched.wholeBytes(), touched.contentTag(), 0));
        Now later = NOW.plusNanos(SECOND);
        side.pulls.onAnswer(later, other.address, answer);
        assertThat(side.map.dots().entry(dot(put))).isNotNull().satisfies(entry -> {
            assertThat(entry.touch()).isEqualTo(touched.touch());
            assertThat(entry.leftNanos(later.nanos())).isEqualTo(9 * SECOND);
        });
        assertThat(side.map.digest()).isEqualTo(other.map.digest());
    }

    private void answerStreams() {
        for (StreamOutput output : side.streamed()) {
            if (output instanceof StreamOutput.Open) {
                side.pulls.onWritable(output.stream());
            }
        }
        for (StreamOutput output : side.streamed()) {
            if (output instanceof StreamOutput.Send send) {
                side.pulls.onMessage(NOW, send.stream(), other.donor.walk((Pull) send.message()).next(NOW, 64 << 10, false));
            }
        }
    }

    @Test
    void triesTheNextNodeAfterARefusedStream() {
        announced(new Dot(Side.origin(9), 1), 5_000, List.of(), 2);
        announced(new Dot(Side.origin(9), 1), 5_000, List.of(), 3);
        side.fetches.flush(NOW);
        StreamOutput.Open first = (StreamOutput.Open) side.streamed().get(0);
        side.pulls.onClosed(NOW, first.stream());
        side.fetches.flush(NOW);
        StreamOutput.Open second = (StreamOutput.Open) side.streamed().get(0);
        assertThat(second.to()).isEqualTo(Side.address(3));
        side.pulls.onClosed(NOW, second.stream());
        side.fetches.flush(NOW);
        assertThat(side.streamed()).isEmpty();
        assertThat(side.fetches.size()).isZero();
    }

    @Test
    void aRequestFitsIntoTheSmallestDatagram() {
        Side small = new Side(3, 474, 1 << 20);
        for (int i = 0; i < 200; i++) {
            Dot dot = new Dot(Side.origin(100 + i), (1L << 59) + 7L * i);
            small.intake.onAnnouncement(NOW, other.address, new Announcement(dot, 100, List.of(), 1));
        }
        small.fetches.flush(NOW);
        LongRangeSet asked = new LongRangeSet();
        for (AddressedMessage<ReplicationMessage> said : small.takeMessages()) {
            assertThat(WireSizes.of(small.origin, said.message())).isLessThanOrEqualTo(474);
            for (Dots dots : ((Pull) said.message()).dots()) {
                asked.addAll(dots.numbers());
            }
        }
        assertThat(asked.size()).isEqualTo(200);
    }

    @Test
    void limitsWantedEntriesAndRequestsThemInConstantTime() {
        for (int i = 1; i <= EntryFetcher.MAX_WANTED; i++) {
            announced(new Dot(Side.origin(9), i), 100, List.of(), 2);
        }
        assertThat(asked(NOW)).hasSizeGreaterThan(100);
        announced(new Dot(Side.origin(9), EntryFetcher.MAX_WANTED + 1), 100, List.of(), 2);
        assertThat(side.counters.changesDropped).isEqualTo(1);
        long began = CpuTime.now();
        for (int i = 1; i <= 5_000; i++) {
            side.fetches.onArrived(new Dot(Side.origin(9), i), List.of());
            announced(new Dot(Side.origin(9), EntryFetcher.MAX_WANTED + 1 + i), 100, List.of(), 2);
            side.fetches.flush(NOW);
        }
        assertThat(CpuTime.now() - began).isLessThan(SECOND / 2);
        assertThat(side.fetches.size()).isEqualTo(EntryFetcher.MAX_WANTED);
    }

    @Test
    void forgetsRequestsWhoseEntriesAreNotWanted() {
        for (int round = 0; round < 50; round++) {
            Now now = NOW.plusNanos(round * SECOND);
            MapChange put = other.put("k" + round, "1");
            side.intake.onAnnouncement(now, other.address, new Announcement(dot(put), 100, List.of(), 1));
            Pull pull = (Pull) asked(now).get(0).message();
            if (round % 2 == 0) {
                other.donor.onPull(now, side.address, pull);
                side.pulls.onAnswer(now, other.address, (PullAnswer) other.messages().get(0));
            }
            while (side.fetches.nextWakeupNanos() != Long.MAX_VALUE) {
                asked(timeout());
            }
        }
        assertThat(side.fetches.size()).isZero();
        assertThat(side.fetches.requestCount()).isZero();
        assertThat(side.pulls.listenerCount()).isZero();
    }

    @Test
    void asksNothingAfterStop() {
        announced(new Dot(Side.origin(9), 1), 100, List.of(), 2);
        announced(new Dot(Side.origin(9), 2), 5_000, List.of(), 2);
        announced(new Dot(Side.origin(9), 3), 100, List.of(), 3);
        asked(NOW);
        announced(new Dot(Side.origin(9), 4), 100, List.of(), 3);
        side.streamed();
        side.fetches.stop();
        assertThat(side.streamed()).hasSize(1).allMatch(output -> output instanceof StreamOutput.Close);
        assertThat(asked(NOW.plusNanos(400 * MILLI))).isEmpty();
        assertThat(side.fetches.size()).isZero();
        assertThat(side.fetches.requestCount()).isZero();
        assertThat(side.fetches.nextWakeupNanos()).isEqualTo(Long.MAX_VALUE);
    }
}
