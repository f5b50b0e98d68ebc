package io.grapevine.replication;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import io.grapevine.protocol.ReplicationMessage.OriginList;
import io.grapevine.protocol.ReplicationMessage.OriginQuery;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DrainCheckTest {

    private final Side here = new Side(1);
    private final Side there = new Side(2);
    private final long[] lastStream = {-1};
    private final Replication replication =
            new Replication(here.settings, here.map, here.random, () -> lastStream[0] += 2, NOW);

    DrainCheckTest() {
        replication.connect(NOW);
        replication.onPeer(NOW, there.peer);
    }

    /** Sends this node's messages, and delivers the answers to its questions about origins. Returns the sent messages. */
    private List<ReplicationMessage> exchange(Now now) {
        List<ReplicationMessage> said = new ArrayList<>();
        for (AddressedMessage<ReplicationMessage> next = replication.pollOutgoing(now); next != null; next = replication.pollOutgoing(now)) {
            said.add(next.message());
            if (next.message() instanceof OriginQuery query) {
                there.comparing.onOriginQuery(here.address, query);
                for (AddressedMessage<ReplicationMessage> answer = there.wire.pollMessage(); answer != null; answer = there.wire.pollMessage()) {
                    replication.onMessage(now, there.address, there.origin, answer.message());
                }
            }
        }
        return said;
    }

    private void acknowledge(Now now, List<ReplicationMessage> said) {
        for (ReplicationMessage message : said) {
            if (message instanceof Delta delta) {
                replication.onMessage(now, there.address, there.origin, new DeltaAck(delta.session(), delta.sequence(), 0));
            }
        }
    }

    @Test
    void anAcknowledgedAnnouncementIsNotEnough() {
        MapChange put = here.put("large", new byte[10_000], VersionedEntry.FOREVER);
        replication.writes().onOwnWrite(NOW, put);
        acknowledge(NOW, exchange(NOW));
        replication.drain(NOW);
        exchange(NOW);
        assertThat(replication.isDrained(NOW)).as("acknowledged is not fetched").isFalse();
        there.map.merge(NOW, requireNonNull(here.map.dots().entry(Side.dot(put))).version(NOW), put.kills());
        Now later = NOW.plusNanos(25 * MILLI);
        assertThat(replication.nextWakeupNanos()).isLessThanOrEqualTo(later.nanos());
        replication.onWakeup(later);
        exchange(later);
        assertThat(replication.isDrained(later)).isTrue();
    }

    /** A request that arrived before the node was told to stop can write while the others are asked. */
    @Test
    void waitsForWritesMadeWhileItChecks() {
        MapChange first = here.put("first", new byte[10_000], VersionedEntry.FOREVER);
        replication.writes().onOwnWrite(NOW, first);
        there.map.merge(NOW, requireNonNull(here.map.dots().entry(Side.dot(first))).version(NOW), first.kills());
        acknowledge(NOW, exchange(NOW));
        replication.drain(NOW);
        exchange(NOW);
        assertThat(replication.isDrained(NOW)).isTrue();
        MapChange second = here.put("second", new byte[10_000], VersionedEntry.FOREVER);
        replication.writes().onOwnWrite(NOW, second);
        acknowledge(NOW, exchange(NOW));
        assertThat(replication.isDrained(NOW)).as("acknowledged is not fetched").isFalse();
        there.map.merge(NOW, requireNonNull(here.map.dots().entry(Side.dot(second))).version(NOW), second.kills());
        Now later = NOW.plusNanos(25 * MILLI);
        replication.onWakeup(later);
        exchange(later);
        assertThat(replication.isDrained(later)).isTrue();
    }

    /** A member that stopped earlier may have sent its writes to this node only. */
    @Test
    void waitsForWritesOfMembersThatAreGone() {
        Side gone = new Side(3);
        replication.onPeer(NOW, gone.peer);
        MapChange put = gone.put("large", new byte[10_000], VersionedEntry.FOREVER);
        VersionedEntry version = requireNonNull(gone.map.dots().entry(Side.dot(put))).version(NOW);
        here.map.merge(NOW, version, put.kills());
        replication.drain(NOW);
        exchange(NOW);
        assertThat(replication.isDrained(NOW)).as("the writer is still a member").isTrue();
        replication.onPeerGone(gone.origin);
        assertThat(replication.isDrained(NOW)).as("no other member has it").isFalse();
        there.map.merge(NOW, version, put.kills());
        Now later = NOW.plusNanos(25 * MILLI);
        assertThat(replication.nextWakeupNanos()).isLessThanOrEqualTo(later.nanos());
        replication.onWakeup(later);
        exchange(later);
        assertThat(replication.isDrained(later)).isTrue();
    }

    @Test
    void aNodeWithoutWritesIsDoneAtOnce() {
        replication.drain(NOW);
        assertThat(replication.isDrained(NOW)).isTrue();
    }

    /** It may be back at any moment, and nobody else has the write. */
    @Test
    void waitsForAPeerThatDoesNotAnswer() {
        replication.writes().onOwnWrite(NOW, here.put("key", new byte[10], VersionedEntry.FOREVER));
        replication.drain(NOW);
        assertThat(replication.isDrained(NOW)).isFalse();
        Now later = NOW.plusNanos(4_000 * MILLI);
        replication.onWakeup(later);
        exchange(later);
        later = later.plusNanos(4_000 * MILLI);
        assertThat(replication.isDrained(later)).isFalse();
        replication.onPeerGone(there.origin);
        assertThat(replication.isDrained(later)).isFalse();
        assertThat(replication.backlog().unsharedCount()).isEqualTo(1);
    }

    @Test
    void anAnswerWithoutTheOriginDoesNotCount() {
        replication.writes().onOwnWrite(NOW, here.put("key", new byte[10], VersionedEntry.FOREVER));
        acknowledge(NOW, exchange(NOW));
        replication.drain(NOW);
        replication.onMessage(NOW, there.address, there.origin, new OriginList(DrainCheck.EXCHANGE, 12, 0, true, List.of(), 0));
        assertThat(replication.isDrained(NOW)).isFalse();
    }

    @Test
    void asksNothingMoreOnceItIsDone() {
        DrainCheck handover = new DrainCheck(here.map, here.peerTable, here.wire);
        assertThat(handover.nextWakeupNanos()).isEqualTo(Deadlines.NEVER);
        handover.begin(NOW);
        assertThat(handover.nextWakeupNanos()).as("nothing was written").isEqualTo(Deadlines.NEVER);
    }
}
