package io.grapevine.tools.trial;

import java.util.List;

/** Any two majorities overlap. If both sides of a partition had one, each would miss the other's writes. */
final class OneMajority extends Judge {

    private final Troubles troubles;

    OneMajority(Troubles troubles) {
        super("a quorum read sees every majority write, even during a partition");
        this.troubles = troubles;
    }

    /**
     * A quorum read has missed an acknowledged write. A partition is no excuse, but a restart or an eviction since the
     * write is, because the node that both majorities share may have lost it.
     */
    void onMissed(
            String key, TestedNode writer, TestedNode reader, List<TestedNode> nodes, long fromNanos, long toNanos) {
        troubles.askLater(() -> {
            boolean mayBeLost = nodes.stream().anyMatch(node -> troubles.hasRestartedSince(node, fromNanos))
                    || troubles.wasFull(fromNanos, toNanos)
                    || troubles.canLoseIfStrong(key, fromNanos, toNanos);
            if (!mayBeLost) {
                fault(writer + " acknowledged " + key + " with a majority, but a quorum read at " + reader
                        + " missed it");
            }
        });
    }
}
