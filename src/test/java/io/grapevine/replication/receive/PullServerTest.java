package io.grapevine.replication.receive;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.LongRangeSet;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.WireSizes;
import io.grapevine.replication.Side;
import io.grapevine.types.SetValue;
import io.grapevine.types.Write;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PullServerTest {

    private final Side side = new Side(1);

    private List<PullAnswer> answers(Dots... dots) {
        side.donor.onPull(NOW, Side.address(2), new Pull(9, List.of(dots)));
        return side.messages().stream().map(message -> (PullAnswer) message).toList();
    }

    @Test
    void answersForEachDotWhetherItIsLiveDeadUnknownOrLarge() {
        side.put("live", "1");
        side.put("dies", "1");
        side.put("large", new byte[5_000], VersionedEntry.FOREVER);
        side.remove("dies");
        List<PullAnswer> answers = answers(new Dots(side.origin, LongRangeSet.of(1, 6)));
        assertThat(answers).hasSize(1);
        PullAnswer answer = answers.get(0);
        assertThat(answer.live()).extracting(version -> version.dot().number()).containsExactly(1L);
        assertThat(answer.dead()).containsExactly(new Dots(side.origin, numbers(2, 4)));
        assertThat(answer.large()).containsExactly(new Dots(side.origin, LongRangeSet.of(3)));
        assertThat(answer.unknown()).containsExactly(new Dots(side.origin, LongRangeSet.of(5, 6)));
        assertThat(answer.last()).isTrue();
    }

    private static LongRangeSet numbers(long... numbers) {
        LongRangeSet runs = new LongRangeSet();
        for (long number : numbers) {
            runs.add(number);
        }
        return runs;
    }

    @Test
    void aShedDotIsUnknownAndNotDead() {
        side.map.eviction().shed(Side.entry(side.put("a", "1")));
        assertThat(answers(new Dots(side.origin, LongRangeSet.of(1))).get(0).unknown()).hasSize(1);
    }

    @Test
    void limitsTheSizeAndNumberOfAnswers() {
        for (int i = 0; i < 3_000; i++) {
            side.put("k" + i, new byte[side.random.nextInt(1_400)], VersionedEntry.FOREVER);
        }
        List<PullAnswer> answers = answers(new Dots(side.origin, LongRangeSet.of(1, 3_000)));
        assertThat(answers).hasSize(16).allSatisfy(answer ->
                assertThat(WireSizes.of(side.origin, answer)).isLessThanOrEqualTo(Side.PAYLOAD_BYTES));
        assertThat(answers).noneMatch(PullAnswer::last);
    }

    @Test
    void anEmptyRequestGetsNoAnswer() {
        assertThat(answers()).isEmpty();
        assertThat(answers(new Dots(side.origin, new LongRangeSet()))).isEmpty();
    }

    /** The peer has waited for a change that was lost, and got a later version meanwhile. */
    @Test
    void noLargeValueIsSentToAPeerThatHasALaterVersion() {
        SetValue set = SetValue.EMPTY.addAll(new Write(side.origin, 1, false), IntStream.range(0, 200).mapToObj(i -> new byte[] {(byte) i}).toList());
        Entry old = Side.entry(side.map.typed().put(NOW, side.key("a"), 's', set, VersionedEntry.FOREVER, true));
        SetValue more = set.add(new Write(side.origin, 2, true), new byte[2]);
        Entry later = Side.entry(side.map.typed().put(NOW, side.key("a"), 's', more, VersionedEntry.FOREVER, true));
        side.replacedLarge.keep(NOW, old, later);
        List<Dots> wanted = List.of(new Dots(side.origin, LongRangeSet.of(old.number())));
        assertThat(side.donor.walk(new Pull(9, wanted, List.of())).next(NOW, 100_000, false).live()).hasSize(1);
        PullAnswer answer = side.donor.walk(new Pull(9, wanted, List.of(later.dot()))).next(NOW, 100_000, false);
        assertThat(answer.live()).isEmpty();
        assertThat(answer.edits()).isEmpty();
        assertThat(answer.dead()).isEqualTo(wanted);
    }

    /** Nothing was written to the value that the version before does not have. */
    @Test
    void aRemovedElementIsNotTakenForAnEarlierVersion() {
        SetValue set = SetValue.EMPTY.addAll(new Write(side.origin, 1, false), IntStream.range(0, 200).mapToObj(i -> new byte[] {(byte) i}).toList());
        Entry whole = Side.entry(side.map.typed().put(NOW, side.key("a"), 's', set, VersionedEntry.FOREVER, true));
        SetValue less = set.remove(new Write(side.origin, 2, true), new byte[] {7});
        Entry removed = Side.entry(side.map.typed().put(NOW, side.key("a"), 's', less, VersionedEntry.FOREVER, true));
        Entry last = Side.entry(side.map.typed().put(NOW, side.key("a"), 's', less.add(new Write(side.origin, 3, true), new byte[2]), VersionedEntry.FOREVER, true));
        side.replacedLarge.keep(NOW, whole, removed);
        side.replacedLarge.keep(NOW, removed, last);
        List<Dots> wanted = List.of(new Dots(side.origin, LongRangeSet.of(removed.number())));
        PullAnswer answer = side.donor.walk(new Pull(9, wanted, List.of(whole.dot()))).next(NOW, 100_000, false);
        assertThat(answer.edits()).hasSize(1);
        assertThat(answer.dead()).isEmpty();
    }

    @Test
    void aLargeEntryGetsAFrameOfItsOwn() {
        side.put("a", new byte[200_000], VersionedEntry.FOREVER);
        side.put("b", new byte[200_000], VersionedEntry.FOREVER);
        side.map.mergeDead(NOW, side.origin, LongRangeSet.of(3, 100_000), RemovalCause.UNKNOWN);
        PullServer.Walk walk = side.donor.walk(new Pull(1, List.of(new Dots(side.origin, LongRangeSet.of(1, 100_000)))));
        assertThat(walk.next(NOW, 64 << 10, false).live()).hasSize(1);
        assertThat(walk.next(NOW, 64 << 10, false).live()).hasSize(1);
        int frames = 0;
        while (!walk.isDone()) {
            walk.next(NOW, 64 << 10, false);
            frames++;
        }
        assertThat(frames).isLessThan(60);
    }
}
