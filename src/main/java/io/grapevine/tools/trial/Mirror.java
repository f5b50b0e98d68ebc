package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The keys of a node under a prefix, as a client keeps them that follows the change feed. For all threads. */
final class Mirror {

    private final TestedNode node;
    private final String prefix;
    private final FeedsComplete judge;
    private final Map<String, FeedEvent> rows = new HashMap<>();
    private String lastId = "";
    private boolean isConnected;
    private boolean hasFollowed;

    Mirror(TestedNode node, String prefix, FeedsComplete judge) {
        this.node = node;
        this.prefix = prefix;
        this.judge = judge;
    }

    TestedNode node() {
        return node;
    }

    String prefix() {
        return prefix;
    }

    /** The id to resume after; empty until the node has listed its keys. */
    synchronized String lastId() {
        return lastId;
    }

    synchronized void onEvent(FeedEvent event, long nowNanos) {
        isConnected = true;
        hasFollowed = true;
        if (event.kind().equals("reset")) {
            rows.clear();
            lastId = "";
        } else if (event.isLive() || event.isGone()) {
            FeedEvent before = event.isLive() ? rows.put(event.key(), event) : rows.remove(event.key());
            judge.onChange(this, event, before, nowNanos);
        }
        lastId = event.id().isEmpty() ? lastId : event.id();
    }

    synchronized boolean hasFollowed() {
        return hasFollowed;
    }

    synchronized void onDisconnected() {
        isConnected = false;
    }

    /** The keys with their ETags; null while it does not follow the node, or has only a part of the list. */
    synchronized @Nullable Map<String, String> etags() {
        Map<String, String> etags = new TreeMap<>();
        rows.forEach((key, row) -> etags.put(key, row.etag()));
        return isConnected && !lastId.isEmpty() ? etags : null;
    }
}
