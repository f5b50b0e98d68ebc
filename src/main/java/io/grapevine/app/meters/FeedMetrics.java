package io.grapevine.app.meters;

import io.grapevine.http.feed.OpenFeeds;
import io.grapevine.ops.metrics.NodeMetrics;

/** Registers the metrics of {@code GET /v1/changes}. */
public final class FeedMetrics {

    private FeedMetrics() {}

    public static void bind(NodeMetrics metrics, OpenFeeds feeds) {
        metrics.gauge("grapevine.feed.readers",
                "Clients of the change feed. Above 1,000, further ones are refused, so spread them over the nodes.", feeds, OpenFeeds::readers);
        metrics.counter("grapevine.feed.sent", "Changes and listed entries sent to all clients of the change feed.", feeds, OpenFeeds::sent);
        metrics.counter("grapevine.feed.cut",
                "Clients that were disconnected because they read the change feed too slowly. Let them follow a longer prefix, or leave out the values.",
                feeds, OpenFeeds::cut);
    }
}
