package io.grapevine.app;

import io.grapevine.app.meters.AccessMetrics;
import io.grapevine.app.meters.BlobMetrics;
import io.grapevine.app.meters.DiskMetrics;
import io.grapevine.app.meters.FeedMetrics;
import io.grapevine.app.meters.HttpsMetrics;
import io.grapevine.app.meters.LogMetrics;
import io.grapevine.app.meters.PortMetrics;
import io.grapevine.app.meters.ReadMetrics;
import io.grapevine.app.meters.RedisMetrics;
import io.grapevine.app.meters.SourceMetrics;
import io.grapevine.app.meters.StrongMetrics;
import io.grapevine.app.meters.TrafficMetrics;
import io.grapevine.base.ProductVersion;
import io.grapevine.blobs.BlobService;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.config.NodeConfig;
import io.grapevine.disk.SnapshotCounters;
import io.grapevine.ops.metrics.NodeMetrics;
import io.grapevine.redis.contention.ContentionLog;
import io.grapevine.source.Sources;
import org.jspecify.annotations.Nullable;

/** Registers the metrics of the parts of a node that {@code metrics} does not know. */
final class PartMetrics {

    private PartMetrics() {}

    /**
     * @param blobs null if the node keeps none
     * @param sources null if there are none
     */
    static void bind(NodeMetrics metrics, NodeConfig config, NodeFiles files, SnapshotCounters disk, ClientPorts ports, GossipVerticle gossip, ByteKeyCache cache,
            @Nullable BlobService blobs, @Nullable Sources sources, ContentionLog contention) {
        metrics.info(config.name(), config.cluster(), ProductVersion.number());
        PortMetrics.bind(metrics, gossip.socketCounters(), gossip.streamCounters());
        DiskMetrics.bind(metrics, disk);
        AccessMetrics.bind(metrics, files.access(), StartupWarnings.isOpen(config));
        HttpsMetrics.bind(metrics, ports.http());
        FeedMetrics.bind(metrics, ports.http().feeds());
        RedisMetrics.bind(metrics, ports.redis().counters(), contention);
        TrafficMetrics.bind(metrics, ports.redis().counters().traffic(), ports.clients(), cache);
        ReadMetrics.bind(metrics, ports.redis().counters(), cache);
        StrongMetrics.bind(metrics, cache.strongKeys());
        BlobMetrics.bind(metrics, blobs);
        LogMetrics.bind(metrics, files.log());
        SourceMetrics.bind(metrics, sources);
    }
}
