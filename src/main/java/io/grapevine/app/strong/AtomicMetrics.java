package io.grapevine.app.strong;

import io.grapevine.node.atomic.Outcome;
import io.grapevine.ops.metrics.SampledMeters;
import io.grapevine.strong.AtomicService;

/** Registers the metrics of atomic keys and locks. */
final class AtomicMetrics {

    private AtomicMetrics() {}

    static void bind(SampledMeters meters, AtomicService atomic) {
        meters.gauge(
                "grapevine.atomic.voter",
                "1 while this node votes on atomic keys. It is 0 on a voter that has restarted and not"
                        + " rejoined yet.",
                () -> atomic.votes() ? 1 : 0);
        meters.gauge(
                "grapevine.atomic.voters",
                "Nodes that strong.voters names, or else the chosen voters; 0 while none are needed.",
                () -> atomic.voterNames().size());
        meters.gauge("grapevine.atomic.voters.present", "Voters that this node can reach.", atomic::presentVoterCount);
        meters.gauge(
                "grapevine.atomic.ready",
                "1 while a majority of the voters is there and holds all atomic keys. Restart no voter while"
                        + " it is 0.",
                () -> atomic.isReady() ? 1 : 0);
        meters.gauge(
                "grapevine.atomic.running",
                "Operations on atomic keys and locks that are running or queued. If this grows, many clients"
                        + " change one key, or the voters answer slowly.",
                atomic::runningCount);
        meters.gauge(
                "grapevine.idempotency.bytes",
                "Size of the idempotency keys of the last minute, with their replies.",
                atomic::idempotencyBytes);
        meters.gauge(
                "grapevine.idempotency.limit.bytes",
                "The size at which writes with a new Idempotency-Key get 503. Batches get it at 80 % of that.",
                atomic::maxIdempotencyBytes);
        SampledMeters.Family operations = meters.counters(
                "grapevine.atomic.operations",
                "Client operations on atomic keys and locks, by outcome. unavailable: no quorum, so nothing"
                        + " was done. unknown: timed out, and may have been done. full: no memory left for them.",
                "outcome");
        for (Outcome.Status outcome : Outcome.Status.values()) {
            operations.add(outcome, () -> atomic.endedCount(outcome));
        }
    }
}
