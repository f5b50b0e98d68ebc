package io.grapevine.app;

import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.metrics.NodeMetrics;
import io.grapevine.strong.StrongView;
import java.util.function.ToDoubleFunction;

/** Registers the metrics of strong keys. All are 0 if the cluster has none. */
final class StrongMetrics {

    private StrongMetrics() {}

    static void bind(NodeMetrics metrics, StrongKeys keys) {
        gauge(metrics, keys, "leader", "1 while this node is the leader of the strong keys.", view -> view.isLeader() ? 1 : 0);
        gauge(metrics, keys, "leader.known",
                "1 while this node knows a leader that takes commands. 0 for more than a few seconds: no majority of the voters is reachable.",
                view -> view.leader() == null ? 0 : 1);
        gauge(metrics, keys, "term", "The Raft term of the leader; 0 while none is known. Rises often: voters pause, or lose their connections.",
                StrongView::term);
        gauge(metrics, keys, "generation",
                "The generation of the Raft group. Rises when a majority of the voters has lost its log, which can lose answered writes.",
                StrongView::generation);
        gauge(metrics, keys, "applied.index", "The last index of the Raft log that this node has applied. Far below that of the leader: this node lags.",
                StrongView::appliedIndex);
        gauge(metrics, keys, "voters", "Voters in the Raft group, whether they are reachable or not.", view -> view.voters().size());
        metrics.gauge("grapevine.strong.bytes", "Size of the entries of strong keys, as it counts against cache.maxBytes.", keys, StrongKeys::bytes);
        metrics.gauge("grapevine.strong.limit.bytes",
                "Above it, writes that add data to strong keys get OOM, or evict the oldest ones with redis.strongEviction.", keys,
                all -> all.reserved().isEmpty() ? 0 : all.maxBytes());
    }

    private static void gauge(NodeMetrics metrics, StrongKeys keys, String name, String help, ToDoubleFunction<StrongView> value) {
        metrics.gauge("grapevine.strong." + name, help, keys, all -> {
            StrongView view = all.view();
            return view == null ? 0 : value.applyAsDouble(view);
        });
    }
}
