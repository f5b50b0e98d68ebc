package io.grapevine.replication;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.MapChange;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Batch;
import io.grapevine.protocol.ReplicationMessage.BatchAck;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first of three nodes runs a command, and the third one fetches an entry of it. */
final class HeldAnswersTest {

    private static final long STREAM = 2;

    private final Side side = new Side(1);
    private final HeldAnswers answers = new HeldAnswers(side.wire, side.talks, side.map, side.counters);

    @BeforeEach
    void meet() {
        side.readsBatches = true;
        side.meet(NOW, 2, 3);
        side.talks.setMemberCount(NOW, 3);
    }

    /** Returns the batch for the second node. */
    private Batch runCommand(MapChange change) {
        side.disseminator.setTogether(true);
        side.disseminator.onOwnChange();
        side.disseminator.onOwnWrite(NOW, change);
        side.disseminator.setTogether(false);
        side.talks.sendBatches(NOW);
        side.streamed();
        return (Batch) side.takeMessages().stream().filter(sent -> sent.to().equals(Side.address(2))).findFirst().orElseThrow().message();
    }

    private void acknowledge(Batch batch) {
        side.talks.onAck(NOW, side.peerState(2), new BatchAck(batch.session(), batch.number(), true));
    }

    private PullAnswer answer(MapChange change) {
        PullAnswer answer = new PullAnswer(1, List.of(Side.entry(change).version(NOW)), List.of(), List.of(), List.of(), true);
        side.wire.send(Side.address(3), answer);
        return answer;
    }

    private StreamOutput frame(MapChange change) {
        StreamEntries entries = new StreamEntries(List.of(Side.entry(change).version(NOW)));
        side.wire.send(STREAM, entries);
        return new StreamOutput.Send(STREAM, entries);
    }

    private List<ReplicationMessage> sent(Now now) {
        List<ReplicationMessage> sent = new ArrayList<>();
        for (AddressedMessage<ReplicationMessage> next = answers.pollMessage(now); next != null; next = answers.pollMessage(now)) {
            sent.add(next.message());
        }
        return sent;
    }

    private List<StreamOutput> streamed(Now now) {
        List<StreamOutput> streamed = new ArrayList<>();
        for (StreamOutput next = answers.pollStream(now); next != null; next = answers.pollStream(now)) {
            streamed.add(next);
        }
        return streamed;
    }

    @Test
    void anAnswerWaitsUntilAMajorityHasTheCommand() {
        MapChange change = side.put("job", "taken");
        Batch batch = runCommand(change);
        PullAnswer answer = answer(change);
        BatchAck other = new BatchAck(1, 1, true);
        side.wire.send(Side.address(3), other);
        assertThat(sent(NOW)).containsExactly(other);
        acknowledge(batch);
        assertThat(sent(NOW)).containsExactly(answer);
        assertThat(answers.nextWakeupNanos()).isEqualTo(Deadlines.NEVER);
    }

    @Test
    void onlyFramesWithNewEntriesWaitAndTheyKeepTheirOrder() {
        MapChange old = side.put("old", "value");
        Batch first = runCommand(old);
        StreamOutput ofOld = frame(old);
        assertThat(streamed(NOW)).isEmpty();
        acknowledge(first);
        assertThat(streamed(NOW)).containsExactly(ofOld);

        MapChange change = side.put("job", "taken");
        Batch second = runCommand(change);
        ofOld = frame(old);
        StreamOutput ofNew = frame(change);
        side.wire.close(STREAM);
        assertThat(streamed(NOW)).containsExactly(ofOld);
        acknowledge(second);
        assertThat(streamed(NOW)).containsExactly(ofNew, new StreamOutput.Close(STREAM));
    }

    @Test
    void aCommandThatGetsNoMajorityStopsNoExchangeForLong() {
        MapChange change = side.put("job", "taken");
        runCommand(change);
        answer(change);
        StreamOutput frame = frame(change);
        assertThat(streamed(NOW)).isEmpty();
        assertThat(sent(NOW)).isEmpty();
        assertThat(answers.nextWakeupNanos()).isEqualTo(NOW.nanos() + HeldAnswers.MAX_WAIT_NANOS);

        Now later = new Now(answers.nextWakeupNanos(), NOW.wallMillis());
        assertThat(streamed(later)).containsExactly(frame);
        assertThat(sent(later)).as("an old datagram is dropped").isEmpty();
        PullAnswer again = answer(change);
        assertThat(sent(later)).containsExactly(again);
    }

    @Test
    void nothingWaitsInAMinority() {
        side.talks.setMemberCount(NOW, 7);
        MapChange change = side.put("job", "taken");
        runCommand(change);
        PullAnswer answer = answer(change);
        assertThat(sent(NOW)).containsExactly(answer);
    }
}
