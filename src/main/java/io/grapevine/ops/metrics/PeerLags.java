package io.grapevine.ops.metrics;

import io.grapevine.replication.Replication;
import io.grapevine.replication.ReplicationLag;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How far peers are behind, by name. In a large cluster only those furthest behind are shown. */
final class PeerLags {

    /**
     * The most peers that are shown. If each of 1,000 nodes showed all others, Prometheus would get a million series.
     */
    static final int MAX_PEERS = 64;

    private static final Comparator<Map.Entry<String, ReplicationLag>> FURTHEST_FIRST = Comparator
            .comparingLong((Map.Entry<String, ReplicationLag> peer) -> peer.getValue().dots())
            .thenComparingLong(peer -> peer.getValue().nanos())
            .reversed()
            .thenComparing(Map.Entry::getKey);

    private final MultiGauge dots;
    private final MultiGauge seconds;

    PeerLags(MeterRegistry registry) {
        dots = MultiGauge.builder("grapevine.peer.behind.dots")
                .description("Writes and removals that a peer is not known to have, for the 64 peers furthest behind. A few, for milliseconds, are normal.")
                .register(registry);
        seconds = MultiGauge.builder("grapevine.peer.behind.seconds")
                .description(
                        "Replication lag: the age of the oldest write that a peer lacks. If all nodes report it, the peer is slow;"
                        + " if only one does, suspect that node or the network.")
                .register(registry);
    }

    void show(List<Replication.Queue> queues) {
        // For a moment, two origins of one node may both be peers.
        Map<String, ReplicationLag> byName = new LinkedHashMap<>();
        for (Replication.Queue queue : queues) {
            byName.merge(queue.name(), queue.lag(), (one, other) ->
                    new ReplicationLag(Math.max(one.dots(), other.dots()), Math.max(one.nanos(), other.nanos())));
        }
        List<Row<?>> dotRows = new ArrayList<>();
        List<Row<?>> secondRows = new ArrayList<>();
        byName.entrySet().stream().sorted(FURTHEST_FIRST).limit(MAX_PEERS).forEach(peer -> {
            Tags tags = Tags.of("peer", peer.getKey());
            dotRows.add(Row.of(tags, peer.getValue().dots()));
            secondRows.add(Row.of(tags, peer.getValue().nanos() / 1e9));
        });
        dots.register(dotRows, true);
        seconds.register(secondRows, true);
    }
}
