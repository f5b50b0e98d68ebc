package io.grapevine.cache.traffic;

import static io.grapevine.cache.traffic.KeyTrafficLaws.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the figures that a node reports, their bytes, and their sum over a cluster. */
final class TrafficReportTest {

    private static final long SECOND = 1_000_000_000L;

    private static LatencyHistogram latency(long nanos, int count) {
        LatencyHistogram latency = new LatencyHistogram();
        latency.record(nanos, count);
        return latency;
    }

    private static TrafficReport report(String node, double reads, long commandNanos) {
        return new TrafficReport(node, List.of(new KeyRate(key("ключ"), reads, 1, 2, 3, "client of " + node, reads)),
                List.of(new ClientRate(node, "token", "name", "10.0.0.1", 7, 8, reads, 0.5, 0.25)), List.of(new CommandRate("get", reads, 1, latency(commandNanos, (int) reads))),
                List.of(new SlowCommand(node, 1, commandNanos, 20_000, List.of("KEYS", "*"), "10.0.0.1:5", "")));
    }

    @Test
    void aPercentileIsAtMostAThirdTooHigh() {
        for (long nanos = 100; nanos < 80 * SECOND; nanos += nanos / 17) {
            assertThat(latency(nanos, 1).percentileNanos(0.5)).isBetween(nanos, nanos * 4 / 3 + 1);
        }
        assertThat(latency(Long.MAX_VALUE / 2, 1).percentileNanos(1)).isEqualTo(80 * SECOND);
        assertThat(new LatencyHistogram().percentileNanos(0.99)).isZero();
    }

    @Test
    void reportsOfSeveralNodesAddUpAndEvictionsCountOnce() {
        ClusterTraffic traffic = new ClusterTraffic(List.of(report("a", 2, 1_000_000), report("b", 98, 1_000)), List.of());
        assertThat(traffic.mostRead(5)).containsExactly(new KeyRate(key("ключ"), 100, 2, 4, 3, "client of b", 98));
        assertThat(traffic.clients(5)).extracting(ClientRate::node).containsExactly("b", "a");
        assertThat(traffic.slowCommands(1)).extracting(SlowCommand::node).containsExactly("a");
        LatencyHistogram latency = traffic.commands(5).get(0).latency();
        assertThat(List.of(latency.percentileNanos(0.98), latency.percentileNanos(0.99))).containsExactly(1_000L, 1_000_000L);
    }

    @Test
    void reportsAndQueriesSurviveTheirEncodingAndDamageIsRefused() throws IOException {
        TrafficQuery query = new TrafficQuery(TrafficQuery.Topic.KEY_SAMPLE, key("a:"));
        assertThat(TrafficCodec.decodeQuery(TrafficCodec.encode(query))).isEqualTo(query);
        TrafficReport report = report("a", 5, 1_000);
        ByteBuffer bytes = TrafficCodec.encode(report);
        assertThat(TrafficCodec.decodeReport("a", bytes)).usingRecursiveComparison().isEqualTo(report);
        for (int at = 0; at < bytes.remaining(); at++) {
            ByteBuffer cut = bytes.slice(0, at);
            if (at == bytes.remaining() - Float.BYTES) {
                assertThat(TrafficCodec.decodeReport("a", cut).keys()).as("the report of an earlier release")
                        .containsExactly(new KeyRate(key("ключ"), 5, 1, 2, 3, "client of a", 3.5));
            } else {
                assertThatThrownBy(() -> TrafficCodec.decodeReport("a", cut)).isInstanceOf(IOException.class);
            }
            byte[] flipped = new byte[bytes.remaining()];
            bytes.get(0, flipped);
            flipped[at] = (byte) ~flipped[at];
            try {
                assertThat(TrafficCodec.decodeReport("a", ByteBuffer.wrap(flipped)).keys()).allMatch(rate -> Double.isFinite(rate.requests()));
            } catch (IOException e) {
                // That is the one exception that damage may cause.
            }
        }
    }

    @Test
    void ratesOfCommandsAreThoseOfTheLastMinute() {
        AtomicLong calls = new AtomicLong();
        RecentCommands recent = new RecentCommands(0, () -> Map.of("get", new CommandTotals(calls.get(), 0, 0, latency(1_000, (int) calls.get()))));
        for (int second = 1; second <= 200; second++) {
            calls.addAndGet(second <= 100 ? 1_000 : 10);
            recent.tick(second * SECOND);
        }
        assertThat(recent.rates(200 * SECOND)).singleElement().extracting(CommandRate::calls).isEqualTo(10.0);
    }

    @Test
    void theMonitorBufferRecordsOnlyWhileItIsPolledAndCountsWhatItDrops() {
        MonitorBuffer buffer = new MonitorBuffer();
        assertThat(buffer.isRecording()).isFalse();
        long next = buffer.poll(0, -1).next();
        for (int i = 0; i < MonitorBuffer.MAX_LINES + 7; i++) {
            if (buffer.reserve()) {
                buffer.add("line " + i);
            }
        }
        MonitorBuffer.Page page = buffer.poll(SECOND, next);
        assertThat(page.lines()).hasSize(MonitorBuffer.MAX_LINES).startsWith("line 0");
        assertThat(page.dropped()).isEqualTo(7);
        assertThat(buffer.poll(SECOND, page.next())).isEqualTo(new MonitorBuffer.Page(List.of(), 0, page.next()));
        buffer.tick(2 * SECOND);
        assertThat(buffer.isRecording()).isTrue();
        buffer.tick(10 * SECOND);
        assertThat(buffer.isRecording()).isFalse();
    }

    /** Each text has the requests for one key at one node: a small letter is a read by that client, and a capital letter a write. */
    private static ClusterTraffic traffic(String... nodes) {
        return new ClusterTraffic(Stream.of(nodes).map(requests -> {
            KeySketch sketch = new KeySketch(4, new SplittableRandom(1));
            requests.chars().forEach(letter -> sketch.add(key("hot"), Character.isUpperCase(letter) ? KeyAccess.WRITE : KeyAccess.HIT, 1,
                    Character.toString(Character.toLowerCase(letter))));
            return new TrafficReport("node", sketch.ownRates(1), List.of(), List.of(), List.of());
        }).toList(), List.of());
    }

    @Test
    void aClientIsNamedOnlyIfItHasSentMostOfTheRowOnAllNodes() {
        assertThat(traffic("aaaa", "bbbb", "cccc").mostRead(1).get(0).client()).isNull();
        assertThat(traffic("aaaaaa", "bbbbb").mostRead(1).get(0).client()).isNull();
        assertThat(traffic("bbbb", "aaa", "aaa", "aaa").mostRead(1).get(0).client()).isEqualTo("a");
        assertThat(traffic("aaaAAA").mostWritten(1).get(0).client()).isEqualTo("a");

        ClusterTraffic oneWriter = traffic("AAAAAAAAAAAAabc");
        assertThat(oneWriter.mostWritten(1).get(0).client()).isEqualTo("a");
        assertThat(oneWriter.mostRead(1).get(0).client()).isNull();
    }
}
