package io.grapevine.replication;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.StreamRequest;
import io.grapevine.protocol.ReplicationMessage.StreamSeen;
import io.grapevine.replication.common.StreamOutput;
import io.grapevine.replication.receive.PullClient;
import io.grapevine.replication.receive.PullListener;
import io.grapevine.replication.receive.PullServer;
import io.grapevine.replication.receive.StreamServer;
import io.grapevine.replication.repair.Bootstrap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The largest frames that a node sends. None exceeds what a receiver accepts, whatever is in the map. */
final class StreamFramesTest {

    private static final int MANY = 100_000;
    private static final EnvelopeCodec CODEC = new EnvelopeCodec("frames", new ClusterKey("a secret"));

    private final Side here = new Side(1);
    private final Side there = new Side(2);

    /** Encodes and decodes a message. */
    private static <T extends ReplicationMessage> T sent(Side from, T message) {
        try {
            byte[] frame = CODEC.encode(new Envelope(from.origin, 0, List.of(message)));
            @SuppressWarnings("unchecked")
            T same = (T) CODEC.decode(frame).messages().get(0);
            return same;
        } catch (MalformedDatagramException e) {
            throw new AssertionError(e);
        }
    }

    private static LongRangeSet everySecond(int count) {
        return LongRangeSet.ofRanges(LongStream.range(0, 2L * count).map(i -> 1 + 2 * (i / 2)).toArray());
    }

    private static List<Dots> oneOfEach(int origins) {
        return LongStream.range(0, origins).mapToObj(i -> new Dots(new Origin(i * 0x9e3779b97f4a7c15L, i), LongRangeSet.of(3))).toList();
    }

    /** Streams everything from the source node to a new node, which merges it. */
    private List<ReplicationMessage> streamed() {
        Bootstrap bootstrap = new Bootstrap(here.map, here.wire, here.budget, here.counters);
        bootstrap.start(NOW, there.address);
        List<ReplicationMessage> frames = new ArrayList<>();
        there.serving.onMessage(NOW, 2, new StreamRequest(1), null);
        for (List<StreamOutput> outputs = there.streamed(); !outputs.isEmpty(); outputs = there.streamed()) {
            for (StreamOutput output : outputs) {
                ReplicationMessage frame = sent(there, ((StreamOutput.Send) output).message());
                frames.add(frame);
                bootstrap.onMessage(NOW, frame, here.intake);
            }
            there.serving.onWritable(NOW, 2);
        }
        for (Now next = NOW; bootstrap.isRunning(); next = next.plusNanos(Side.MILLI)) {
            bootstrap.onWakeup(next);
        }
        assertThat(here.counters.bootstraps).isEqualTo(1);
        assertThat(here.map.digest()).isEqualTo(there.map.digest());
        return frames;
    }

    @Test
    void splitsAHundredThousandRangesIntoSeveralFrames() {
        there.map.mergeDead(NOW, Side.origin(3), everySecond(MANY), RemovalCause.UNKNOWN);
        there.put("k", "1");
        assertThat(streamed()).filteredOn(StreamSeen.class::isInstance).hasSizeBetween(10, 20);
    }

    @Test
    void splitsThousandsOfOriginsIntoSeveralFrames() {
        oneOfEach(20_000).forEach(of -> there.map.mergeDead(NOW, of.origin(), of.numbers(), RemovalCause.UNKNOWN));
        there.put("k", "1");
        assertThat(streamed()).filteredOn(StreamSeen.class::isInstance).hasSizeBetween(6, 10);
    }

    /** The smallest entries: a key of two letters and an empty value. */
    @Test
    void theSmallestEntriesFillTheirFrames() {
        for (char first = '0'; first <= 'z'; first++) {
            for (char second = '0'; second <= 'z'; second++) {
                there.put("" + first + second, "");
            }
        }
        assertThat(streamed()).filteredOn(StreamEntries.class::isInstance).hasSizeBetween(2, 4);
    }

    @Test
    void splitsRequestsForScatteredDotsIntoFrames() {
        assertThat(asked(List.of(new Dots(there.origin, everySecond(MANY))))).hasSize(1 + MANY / PullClient.DOTS_PER_FRAME);
        assertThat(asked(oneOfEach(20_000))).hasSizeBetween(4, 20);
    }

    private List<Pull> asked(List<Dots> dots) {
        List<Pull> pulls = new ArrayList<>();
        long stream = here.pulls.stream(there.address, dots, new PullListener() {
            @Override
            public void onAnswer(Now now, Address from, PullAnswer answer) {}

            @Override
            public void onStreamEnd(Now now, boolean whole) {}
        });
        here.pulls.onWritable(stream);
        while (here.pulls.owns(stream)) {
            for (StreamOutput output : here.streamed()) {
                if (output instanceof StreamOutput.Send send) {
                    pulls.add(sent(here, (Pull) send.message()));
                }
            }
            here.pulls.onMessage(NOW, stream, new PullAnswer(1, List.of(), List.of(), List.of(), List.of(), true, List.of()));
        }
        here.streamed();
        assertThat(pulls.stream().flatMap(pull -> pull.dots().stream()).mapToLong(of -> of.numbers().size()).sum())
                .isEqualTo(dots.stream().mapToLong(of -> of.numbers().size()).sum());
        return pulls;
    }

    /** Thousands of origins with one dead and one unknown dot each. */
    @Test
    void answersAboutThousandsOfOriginsFillTheirFrames() {
        List<Dots> dead = oneOfEach(4_000);
        dead.forEach(of -> there.map.mergeDead(NOW, of.origin(), of.numbers(), RemovalCause.UNKNOWN));
        PullServer.Walk walk = there.donor.walk(new Pull(1, dead.stream().map(of -> new Dots(of.origin(), LongRangeSet.of(3, 4))).toList()));
        int frames = 0;
        while (!walk.isDone()) {
            sent(there, walk.next(NOW, StreamServer.FRAME_BYTES, false));
            frames++;
        }
        assertThat(frames).isEqualTo(4);
    }

    /** That version limits frames only by their bytes. */
    @Test
    void readsFramesOfThePreviousVersion() {
        sent(there, new Pull(1, List.of(new Dots(here.origin, everySecond(PullClient.DOTS_PER_FRAME)))));
        List<Dots> seen = oneOfEach(3_121).stream().map(of -> new Dots(of.origin(), LongRangeSet.of(1, 500))).toList();
        sent(there, new StreamSeen(seen, 1, 1));
    }
}
