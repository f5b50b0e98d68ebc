package io.grapevine.app.strong;

import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.ops.metrics.NodeMetrics;
import io.grapevine.strong.StrongHealth;
import io.grapevine.strong.StrongView;
import io.grapevine.strong.VoterHealth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Registers the metrics of strong keys. All are 0 if the cluster has none. */
final class StrongMetrics {

    private StrongMetrics() {}

    static void bind(NodeMetrics metrics, StrongKeys keys) {
        gauge(metrics, keys, "leader", "1 while this node is the leader of the strong keys.", view -> view.isLeader() ? 1 : 0);
        gauge(metrics, keys, "leader.known",
                "1 while this node knows a leader that takes commands. If it is 0 for more than a few seconds, no quorum of the voters is reachable.",
                view -> view.leader() == null ? 0 : 1);
        gauge(metrics, keys, "term", "The Raft term of the leader; 0 while none is known. If it rises often, voters are pausing or losing their connections.",
                StrongView::term);
        gauge(metrics, keys, "generation",
                "The generation of the Raft group. Rises when a majority of the voters has lost its log, which can lose answered writes.",
                StrongView::generation);
        gauge(metrics, keys, "applied.index",
                "The last index of the Raft log that this node has applied. If it is far below the leader's, this node is lagging.",
                StrongView::appliedIndex);
        gauge(metrics, keys, "voters", "Voters in the Raft group, whether they are reachable or not.", view -> view.voters().size());
        metrics.gauge("grapevine.strong.bytes", "Size of the entries of strong keys, as it counts against cache.maxBytes.", keys, StrongKeys::bytes);
        metrics.gauge("grapevine.strong.limit.bytes",
                "The memory limit for strong keys. Above it, strong.evictionPolicy evicts some of them, or else writes that add data get OOM.",
                keys,
                all -> all.reserved().isEmpty() ? 0 : all.maxBytes());
        metrics.gauge("grapevine.strong.full", "1 while writes that add data to strong keys get OOM, because their memory is full and none of them may be evicted.",
                keys, all -> all.isFull() ? 1 : 0);
        metrics.counter("grapevine.strong.malformed.messages", "Messages about strong keys that were dropped or refused because they could not be decoded.", keys,
                all -> {
                    StrongView view = all.view();
                    return view == null ? 0 : view.malformedCount();
                });
        bindHealth(metrics, keys);
        AtomicMetrics.bind(metrics.sampled(), Objects.requireNonNull(keys.service()).atomic());
    }

    private static void bindHealth(NodeMetrics metrics, StrongKeys keys) {
        gauge(metrics, keys, "enabled", "1 if this node or its cluster has strong keys, and so needs a leader.", view -> 1);
        healthGauge(metrics, keys, "failure.tolerance", "How many more voters can fail without stopping strong keys.", StrongHealth::failureTolerance);
        healthGauge(metrics, keys, "at.risk",
                "1 while the group lacks a voter, and one more failure stops strong keys. 0 for a lone node, and while there is no leader.",
                health -> health.state() == StrongHealth.State.AT_RISK ? 1 : 0);
        healthGauge(metrics, keys, "conflict", "1 while conflicting histories of strong keys wait for an operator's choice, even if this node has a leader.",
                health -> health.isInConflict() ? 1 : 0);
        healthGauge(metrics, keys, "conflict.writes",
                "In a conflict, about how many writes only the history of this node has.",
                StrongHealth::contestedWriteCount);
        healthGauge(metrics, keys, "lag.seconds", "How far this node lags behind the leader's log. Up to 0.2 s is normal under load.",
                health -> health.lagNanos() / 1e9);
        metrics.gauges("grapevine.strong.voter.healthy", "1 for a voter that is in sync; 0 if it is missing, lagging, loading, joining, or its disk fails.",
                "voter", () -> byVoter(keys, voter -> voter.isHealthy() ? 1 : 0));
        metrics.gauges("grapevine.strong.voter.lag.seconds", "How far a voter lags behind the leader's log. Above 1 s, it counts as lagging.",
                "voter", () -> byVoter(keys, voter -> voter.lagNanos() / 1e9));
    }

    private static Map<String, Double> byVoter(StrongKeys keys, ToDoubleFunction<VoterHealth> value) {
        StrongHealth health = keys.health();
        List<VoterHealth> voters = health == null ? List.of() : health.voters();
        return voters.stream().collect(Collectors.toMap(VoterHealth::name, value::applyAsDouble));
    }

    private static void healthGauge(NodeMetrics metrics, StrongKeys keys, String name, String help, ToDoubleFunction<StrongHealth> value) {
        metrics.gauge("grapevine.strong." + name, help, keys, all -> {
            StrongHealth health = all.health();
            return health == null ? 0 : value.applyAsDouble(health);
        });
    }

    private static void gauge(NodeMetrics metrics, StrongKeys keys, String name, String help, ToDoubleFunction<StrongView> value) {
        metrics.gauge("grapevine.strong." + name, help, keys, all -> {
            StrongView view = all.view();
            return view == null ? 0 : value.applyAsDouble(view);
        });
    }
}
