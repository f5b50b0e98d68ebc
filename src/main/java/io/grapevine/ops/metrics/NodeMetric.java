package io.grapevine.ops.metrics;

/** A metric whose value is read from the node at each scrape. */
enum NodeMetric {
    ENTRIES(Kind.GAUGE, "grapevine.entries", "", "", "Entries on this node, including local ones."),
    ENTRY_BYTES(Kind.GAUGE, "grapevine.entries.bytes", "", "", "Size of all entries, as it counts against cache.maxBytes."),
    PINNED_BYTES(Kind.GAUGE, "grapevine.entries.pinned.bytes", "", "",
            "Size of the entries that are not evicted to make room for others: strong keys, scripts, and manifests of blobs."),
    ENTRY_LIMIT_BYTES(Kind.GAUGE, "grapevine.entries.limit.bytes", "", "",
            "The value of cache.maxBytes. Above it, entries are evicted from the cluster. Above 1.25 times as much, this node also drops entries locally."),
    DIGEST(Kind.GAUGE, "grapevine.digest", "", "", "52 bits of the digest, equal on nodes that hold the same entries. Compare it between nodes, never over time."),
    ORIGINS(Kind.GAUGE, "grapevine.origins", "", "",
            "Origins (one for each start of a node) whose writes this node has seen, about 32 bytes each. Grows fast if a node is in a crash loop."),
    CONNECTED(Kind.GAUGE, "grapevine.connected", "", "",
            "1 while the node takes part in gossip. 0 if an operator has disconnected it; POST /v1/cluster/connect reconnects it."),
    READY(Kind.GAUGE, "grapevine.ready", "", "", "1 while /health/ready answers 200. Otherwise, that response gives the reason."),
    MEMBERS_ALIVE(Kind.GAUGE, "grapevine.members", "state", "alive", Help.MEMBERS),
    MEMBERS_SUSPECT(Kind.GAUGE, "grapevine.members", "state", "suspect", Help.MEMBERS),
    MEMBERS_DEAD(Kind.GAUGE, "grapevine.members", "state", "dead", Help.MEMBERS),
    MEMBERS_LEFT(Kind.GAUGE, "grapevine.members", "state", "left", Help.MEMBERS),
    QUEUED_CHANGES(Kind.GAUGE, "grapevine.queue.changes", "", "", "Changes that wait to be sent, to all peers together."),
    PEER_QUEUE_BYTES(Kind.GAUGE, "grapevine.queue.bytes", "queue", "peer", Help.QUEUE_BYTES),
    FLIGHT_QUEUE_BYTES(Kind.GAUGE, "grapevine.queue.bytes", "queue", "flight", Help.QUEUE_BYTES),
    SOCKET_QUEUE_BYTES(Kind.GAUGE, "grapevine.queue.bytes", "queue", "socket", Help.QUEUE_BYTES),
    PEER_QUEUE_LIMIT_BYTES(Kind.GAUGE, "grapevine.queue.limit.bytes", "queue", "peer", Help.QUEUE_LIMIT_BYTES),
    FLIGHT_QUEUE_LIMIT_BYTES(Kind.GAUGE, "grapevine.queue.limit.bytes", "queue", "flight", Help.QUEUE_LIMIT_BYTES),
    SOCKET_QUEUE_LIMIT_BYTES(Kind.GAUGE, "grapevine.queue.limit.bytes", "queue", "socket", Help.QUEUE_LIMIT_BYTES),
    DOTS_ISSUED(Kind.COUNTER, "grapevine.dots.issued", "", "",
            "Writes, removes and evictions of this node since it started. It returns to 0 when the node restarts or fences itself."),
    PUTS(Kind.COUNTER, "grapevine.puts", "", "", "Puts that clients sent to this node. If this is far above other nodes, clients are not spread evenly."),
    REMOVES(Kind.COUNTER, "grapevine.removes", "", "", "Removes that clients sent to this node."),
    EVICTIONS(Kind.COUNTER, "grapevine.evictions", "", "", "Entries that this node evicted from the whole cluster, because the cache is full."),
    EVICTED_RECENT(Kind.COUNTER, "grapevine.evicted.recent", "", "",
            "Entries that were evicted less than a minute after they were read. If this is a large share of all evictions, the cache is too small."),
    EVICTED_RETURNED(Kind.COUNTER, "grapevine.evicted.returned", "", "",
            "Entries that were evicted and soon written again. With twice the cache.maxBytes, about this many more reads would be hits."),
    ENDED_OVERWRITTEN(Kind.COUNTER, "grapevine.entries.ended", "cause", "overwritten", Help.ENDED),
    ENDED_REMOVED(Kind.COUNTER, "grapevine.entries.ended", "cause", "removed", Help.ENDED),
    ENDED_EVICTED(Kind.COUNTER, "grapevine.entries.ended", "cause", "evicted", Help.ENDED),
    ENDED_EXPIRED(Kind.COUNTER, "grapevine.entries.ended", "cause", "expired", Help.ENDED),
    ENDED_OUTRANKED(Kind.COUNTER, "grapevine.entries.ended", "cause", "outranked", Help.ENDED),
    ENDED_UNKNOWN(Kind.COUNTER, "grapevine.entries.ended", "cause", "unknown", Help.ENDED),
    ENDED_SHED(Kind.COUNTER, "grapevine.entries.ended", "cause", "shed", Help.ENDED),
    MALFORMED(Kind.COUNTER, "grapevine.messages.refused", "reason", "malformed", Help.REFUSED),
    FOREIGN(Kind.COUNTER, "grapevine.messages.refused", "reason", "foreign", Help.REFUSED),
    FORGED(Kind.COUNTER, "grapevine.messages.refused", "reason", "forged", Help.REFUSED),
    OTHER_VERSION(Kind.COUNTER, "grapevine.messages.refused", "reason", "version", Help.REFUSED),
    SET_ASIDE(Kind.COUNTER, "grapevine.messages.refused", "reason", "set-aside", Help.REFUSED),
    TOO_LARGE(Kind.COUNTER, "grapevine.messages.oversized", "", "", "Messages that were too large for a datagram. Any value above 0 indicates a bug."),
    MESSAGES_DROPPED(Kind.COUNTER, "grapevine.messages.dropped", "", "", "Messages for which there was no room. Any value above 0 indicates a bug."),
    DELTAS_SENT(Kind.COUNTER, "grapevine.deltas.sent", "", "", "Datagrams with changes, including repeated ones."),
    DELTAS_RESENT(Kind.COUNTER, "grapevine.deltas.resent", "", "",
            "Datagrams with changes that were not acknowledged in time, and sent again."
            + " If these are more than a few percent of those sent, the network loses packets, or a peer is too slow."),
    CHANGES_DROPPED(Kind.COUNTER, "grapevine.changes.dropped", "", "",
            "Changes dropped because the queue for a peer was full. The peer lags until anti-entropy repair delivers them."),
    CHANGES_GIVEN_UP(Kind.COUNTER, "grapevine.changes.abandoned", "", "",
            "Changes that were never acknowledged, because a peer is down or unreachable. Anti-entropy repair delivers them later."),
    CHANGES_NOT_SYNCED(Kind.COUNTER, "grapevine.changes.unsynced", "", "",
            "Changes that were acknowledged to the client without waiting for a lagging member. If this grows, a member is too slow or unreachable."),
    EXCHANGES_STARTED(Kind.COUNTER, "grapevine.exchanges", "stage", "started", Help.EXCHANGES),
    EXCHANGES_DONE(Kind.COUNTER, "grapevine.exchanges", "stage", "done", Help.EXCHANGES),
    EXCHANGES_BROKEN_OFF(Kind.COUNTER, "grapevine.exchanges", "stage", "broken-off", Help.EXCHANGES),
    DOTS_REPAIRED(Kind.COUNTER, "grapevine.dots.repaired", "", "",
            "Writes and removals that this node got through anti-entropy repair. That is normal after a failure."
            + " If it keeps growing, changes are lost although probes arrive."),
    BOOTSTRAPS(Kind.COUNTER, "grapevine.bootstraps", "", "", "Transfers of all entries from another node, one for each start."),
    ATOMIC_VOTER(Kind.GAUGE, "grapevine.atomic.voter", "", "",
            "1 while this node votes on atomic keys. It is 0 on a voter that has restarted and not rejoined yet."),
    ATOMIC_VOTERS(Kind.GAUGE, "grapevine.atomic.voters", "", "", "Nodes that strong.voters names, or else the chosen voters; 0 while none are needed."),
    ATOMIC_VOTERS_PRESENT(Kind.GAUGE, "grapevine.atomic.voters.present", "", "", "Voters that this node can reach."),
    ATOMIC_READY(Kind.GAUGE, "grapevine.atomic.ready", "", "",
            "1 while a majority of the voters is there and holds all atomic keys. Restart no voter while it is 0."),
    ATOMIC_RUNNING(Kind.GAUGE, "grapevine.atomic.running", "", "",
            "Operations on atomic keys and locks that are running or queued. If this grows, many clients change one key, or the voters answer slowly."),
    ATOMIC_DONE(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "done", Help.ATOMIC),
    ATOMIC_NOT_FOUND(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "not-found", Help.ATOMIC),
    ATOMIC_CONDITION_FAILED(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "condition-failed", Help.ATOMIC),
    ATOMIC_NOT_A_NUMBER(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "not-a-number", Help.ATOMIC),
    ATOMIC_FULL(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "full", Help.ATOMIC),
    ATOMIC_UNAVAILABLE(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "unavailable", Help.ATOMIC),
    ATOMIC_UNKNOWN(Kind.COUNTER, "grapevine.atomic.operations", "outcome", "unknown", Help.ATOMIC);

    /** How a metric's value may change. */
    enum Kind {
        /** Goes up and down. */
        GAUGE,
        /** Only grows, while the process lives. */
        COUNTER
    }

    /** The help texts of metrics that have several values here. A metric has only one text. */
    private static final class Help {

        static final String MEMBERS =
                "Members by state, this node included. If nodes see different numbers alive, "
                        + "the network is partitioned. Dead and left ones are forgotten after 24 h.";
        static final String QUEUE_BYTES = "Bytes in the fullest queue of each kind: peer (changes for one peer), flight (sent to one peer, "
                + "not acknowledged), socket (datagrams that wait to be sent).";
        static final String QUEUE_LIMIT_BYTES =
                "The limit of each kind of queue. Once a peer's queue is half full, responses to writes are delayed (backpressure).";
        static final String ENDED =
                "Entries that disappeared from this node, by cause. outranked: lost to a concurrent write. unknown: removed by repair after lost messages."
                + " shed: dropped locally, because this node has less memory than the others.";
        static final String REFUSED =
                "Messages dropped: malformed (not from a node), foreign (another cluster), forged (another secret, "
                        + "or damaged), version (another release), set-aside (could not be merged: a bug).";
        static final String ATOMIC =
                "Client operations on atomic keys and locks, by outcome. unavailable: no quorum, so nothing was done."
                + " unknown: timed out, and may have been done. full: no memory left for them.";
        static final String EXCHANGES =
                "Anti-entropy rounds that this node started. Many broken-off ones indicate partitions, pauses or a full node;"
                + " the next round continues their work.";

        private Help() {}
    }

    final Kind kind;
    final String metric;
    final String label;
    final String labelValue;
    final String help;

    NodeMetric(Kind kind, String metric, String label, String labelValue, String help) {
        this.kind = kind;
        this.metric = metric;
        this.label = label;
        this.labelValue = labelValue;
        this.help = help;
    }
}
