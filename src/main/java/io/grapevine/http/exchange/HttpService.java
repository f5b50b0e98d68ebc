package io.grapevine.http.exchange;

import io.grapevine.access.AccessControl;
import io.grapevine.access.ClientCounts;
import io.grapevine.access.CurrentAccess;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.ops.admin.Administration;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that its HTTP port uses, shared by all event loops. Thread-safe.
 *
 * @param loopLag receives how late each event loop was, in nanoseconds, once a second
 * @param scrape writes the response of {@code /metrics}
 * @param currentAccess who may do what, and how often
 * @param clients counts what each client does
 * @param load what the node did in the last hour
 * @param reports null if the node cannot ask others
 * @param administration null if the node cannot ask others
 * @param parts the optional parts that the node has
 */
public record HttpService(
        ByteKeyCache cache,
        Cluster cluster,
        RequestMeters meters,
        LongConsumer loopLag,
        MetricsSource scrape,
        CurrentAccess currentAccess,
        ClientCounts clients,
        LoadHistory load,
        @Nullable MemberReports reports,
        @Nullable Administration administration,
        List<HttpPart> parts) {

    /** As {@link CurrentAccess#enforced}. */
    public @Nullable AccessControl access() {
        return currentAccess.enforced();
    }
}
