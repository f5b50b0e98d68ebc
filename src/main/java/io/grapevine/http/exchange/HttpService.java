package io.grapevine.http.exchange;

import io.grapevine.access.AccessControl;
import io.grapevine.access.ClientCounts;
import io.grapevine.access.CurrentAccess;
import io.grapevine.blobs.BlobService;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.ops.admin.Administration;
import io.grapevine.ops.history.ClusterHistory;
import io.grapevine.ops.verify.Verifier;
import io.grapevine.source.Sources;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that its HTTP port uses, shared by all event loops. Thread-safe.
 *
 * @param loopLag receives how late each event loop was, in nanoseconds, ten times a second
 * @param scrape writes the response of {@code /metrics}
 * @param blobs null if the config has no directory for blobs
 * @param history null if the node keeps no log of writes
 * @param verifier null if the node cannot talk to others
 * @param currentAccess who may do what, and how often
 * @param clients counts what each client does
 * @param load what the node did in the last hour
 * @param redis null if the node runs no Redis commands
 * @param sources null if the node has copies of no other server's values
 * @param reports null if the node cannot ask others
 * @param administration null if the node cannot ask others
 */
public record HttpService(
        ByteKeyCache cache,
        Cluster cluster,
        RequestMeters meters,
        LongConsumer loopLag,
        MetricsSource scrape,
        @Nullable BlobService blobs,
        @Nullable ClusterHistory history,
        @Nullable Verifier verifier,
        CurrentAccess currentAccess,
        ClientCounts clients,
        LoadHistory load,
        @Nullable RedisCommands redis,
        @Nullable Sources sources,
        @Nullable MemberReports reports,
        @Nullable Administration administration) {

    /** Without a log of writes, and alone. */
    public HttpService(ByteKeyCache cache, Cluster cluster, RequestMeters meters, LongConsumer loopLag, MetricsSource scrape, @Nullable BlobService blobs,
            @Nullable AccessControl access) {
        this(cache, cluster, meters, loopLag, scrape, blobs, null, null, CurrentAccess.of(access), new ClientCounts(), new LoadHistory(),
                null, null, null, null);
    }

    /** Without blobs. */
    public HttpService(
            ByteKeyCache cache, Cluster cluster, RequestMeters meters, LongConsumer loopLag, MetricsSource scrape, @Nullable AccessControl access) {
        this(cache, cluster, meters, loopLag, scrape, null, access);
    }

    /** As {@link CurrentAccess#enforced}. */
    public @Nullable AccessControl access() {
        return currentAccess.enforced();
    }
}
