package io.grapevine.tools.sim;

import io.grapevine.lease.FreshnessLease;
import io.grapevine.node.Datagram;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one scenario with one seed: forms a cluster, lets clients write while faults happen, heals everything, and waits
 * until all replicas are equal.
 *
 * <p>Each run is single-threaded; several may run in parallel. The same scenario and seed give the same run on every JVM.
 */
public final class Simulation implements ClusterObserver {

    private static final long START_WITHIN_NANOS = 1_000_000_000L;
    private static final long QUIET_NANOS = 3_000_000_000L;
    /** Replicas may differ for so long, because an entry does not expire at the same instant on all of them. */
    private static final long EXPIRY_NANOS = 2_000_000_000L;
    /** Nodes go on sending digests for so long after the last change. Then the cluster is idle. */
    private static final long BECOMES_IDLE_NANOS = 5_000_000_000L;
    /** The same for large clusters: a thousand nodes that joined at once need longer to spread all member updates. */
    private static final long MANY_BECOME_IDLE_NANOS = 25_000_000_000L;
    private static final long IDLE_NANOS = 20_000_000_000L;
    private static final long LOOK_AT_ALL_NANOS = 1_000_000_000L;
    /** The most exchanges that each node may need with each other node until all are equal, after everything has healed. */
    private static final long MAX_SETTLING_EXCHANGES = 8;
    private static final long PROGRESS_NANOS = 100_000_000L;

    private final long seed;
    private final Scenario scenario;
    private final SimulatedHosts cluster;
    private final WriteHistory history;
    private final Oracle oracle;
    private final CounterClients counters;
    private final Clients clients;
    private final Nemesis nemesis;
    private final ConvergenceCheck convergenceCheck;
    private final QueueBoundsCheck bounds;
    private final PropagationTimes propagation;
    private final Traffic traffic;
    private final DetectionTimes detection;
    private final Trace trace = new Trace();
    private final LongConsumer progress;
    private final Consumer<Node> look;
    private long sentDatagrams;
    private long sentBytes;
    private long refusals;
    private long formedNanos;
    private long settledNanos;
    private long settlingExchanges;
    private long endedExchanges;

    private Simulation(Scenario scenario, long seed, LongConsumer progress, Consumer<Node> look) {
        this.scenario = scenario;
        this.seed = seed;
        this.progress = progress;
        this.look = look;
        SplittableRandom random = new SplittableRandom(seed);
        cluster = new SimulatedHosts(scenario, random.split(), this);
        cluster.addHosts();
        history = new WriteHistory(scenario.load().keys());
        propagation = new PropagationTimes(cluster, scenario.limits());
        oracle = new Oracle(cluster, history, propagation, evicts());
        counters = new CounterClients(cluster, history, new SplittableRandom(seed));
        clients = new Clients(cluster, oracle, counters, random.split());
        nemesis = new Nemesis(cluster, random.split(), trace);
        convergenceCheck = new ConvergenceCheck(cluster, history);
        bounds = new QueueBoundsCheck(cluster, evicts());
        traffic = new Traffic(cluster, scenario.limits());
        detection = new DetectionTimes(cluster);
    }

    /** Runs the scenario to its end, or to its first violation. */
    public static SimulationResult run(Scenario scenario, long seed) {
        return run(scenario, seed, nanos -> {});
    }

    /** @param progress is called with the simulated time now and then */
    public static SimulationResult run(Scenario scenario, long seed, LongConsumer progress) {
        return run(scenario, seed, progress, node -> {});
    }

    /** @param look is called with each node after each of its inputs; it must not change the node */
    static SimulationResult run(Scenario scenario, long seed, LongConsumer progress, Consumer<Node> look) {
        return new Simulation(scenario.checked(), seed, progress, look).run();
    }

    private SimulationResult run() {
        try {
            form();
            if (isCalm()) {
                runIdle(scenario.durationNanos());
            } else {
                runWithLoad();
            }
            oracle.judgeAtEnd();
            counters.judgeAtEnd(evicts());
            convergenceCheck.judge(oracle.anyShed());
            return outcome(null, List.of());
        } catch (ViolatedException e) {
            return outcome(e.violation, trace.lastEvents());
        }
    }

    /** Whether there are neither writes nor planned faults. Datagrams may still get lost. */
    private boolean isCalm() {
        return scenario.load().writesPerSecond() == 0 && !hasFaults();
    }

    private boolean hasFaults() {
        return scenario.faults().perMinute() + scenario.mishaps().perMinute() + scenario.regions().regionCuts() > 0;
    }

    private void runWithLoad() {
        if (!hasFaults()) {
            // Wait until the member updates of the start have spread, so that they do not count as traffic of the writes.
            runFor(becomesIdleNanos());
        }
        traffic.beginWrites();
        clients.begin();
        nemesis.begin();
        runFor(scenario.durationNanos());
        clients.stop();
        nemesis.heal();
        settle();
        traffic.endWrites(clients.payloadBytes, clients.puts + clients.removes);
        runFor(QUIET_NANOS);
        awaitExpiries();
        checkReplies();
        if (scenario.limits().maxIdleBytesPerSecond() < Double.POSITIVE_INFINITY) {
            // A node renews its lease for so long after its last request.
            runFor(FreshnessLease.IDLE_NANOS);
            runIdle(becomesIdleNanos() + IDLE_NANOS);
        }
    }

    private void checkReplies() {
        for (ProcessRun run : cluster.running()) {
            if (run.heldReplyCount > 0) {
                throw cluster.violated("every write gets a reply", run + " still holds " + run.heldReplyCount);
            }
        }
    }

    /**
     * Expired entries count in the digest until they are freed, which does not happen at the same instant on all nodes.
     * So digests may differ for as long as entries keep being freed, but the visible entries may not.
     */
    private void awaitExpiries() {
        long fewestDots = Long.MAX_VALUE;
        long began = cluster.nanos();
        boolean hasShownTheSame = false;
        for (String unsettled = unsettled(); unsettled != null; unsettled = unsettled()) {
            long dots = convergenceCheck.liveDotCount();
            hasShownTheSame = hasShownTheSame || isSmall() && convergenceCheck.allShowTheSame();
            if (dots < fewestDots && hasShownTheSame) {
                began = cluster.nanos();
                hasShownTheSame = false;
            }
            fewestDots = Math.min(fewestDots, dots);
            if (cluster.nanos() - began > EXPIRY_NANOS) {
                throw cluster.violated("what has settled stays so",
                        "not within " + EXPIRY_NANOS / 1_000_000 + " ms: " + unsettled);
            }
            runFor(pollNanos());
        }
    }

    private long pollNanos() {
        return isSmall() ? 50_000_000L : 1_000_000_000L;
    }

    private void runIdle(long lengthNanos) {
        long before = Math.min(becomesIdleNanos(), lengthNanos / 2);
        runFor(before);
        traffic.beginIdle();
        runFor(lengthNanos - before);
        traffic.endIdle();
        nemesis.heal();
        settle();
    }

    private void form() {
        SplittableRandom random = new SplittableRandom(seed ^ START_WITHIN_NANOS);
        for (Host host : cluster.hosts) {
            cluster.events.at(random.nextLong(START_WITHIN_NANOS), () -> nemesis.startProcess(host));
        }
        runFor(START_WITHIN_NANOS);
        formedNanos = START_WITHIN_NANOS + awaitSettled("a cluster forms in time", scenario.settleNanos());
    }

    private void settle() {
        long before = exchanges();
        settledNanos = awaitSettled("replicas become equal", scenario.settleNanos());
        settlingExchanges = exchanges() - before;
        long members = cluster.running().size();
        if (settlingExchanges > MAX_SETTLING_EXCHANGES * members * members) {
            throw cluster.violated("replicas become equal within " + MAX_SETTLING_EXCHANGES
                    + " exchanges of each with each", "it took " + settlingExchanges + " of " + members + " members");
        }
    }

    /** All exchanges started since the beginning, also by processes that have ended. */
    private long exchanges() {
        long exchanges = endedExchanges;
        for (ProcessRun run : cluster.running()) {
            exchanges += run.node.replication().counters().exchangesStarted();
        }
        return exchanges;
    }

    private long awaitSettled(String invariant, long limitNanos) {
        long began = cluster.nanos();
        String unsettled = unsettled();
        while (unsettled != null) {
            if (cluster.nanos() - began > limitNanos) {
                throw cluster.violated(invariant, "not within " + limitNanos / 1_000_000 + " ms: " + unsettled);
            }
            runFor(pollNanos());
            unsettled = unsettled();
        }
        return cluster.nanos() - began;
    }

    /** Why the cluster has not settled yet; null if it has. */
    private @Nullable String unsettled() {
        String unfinished = nemesis.unfinished();
        return unfinished != null ? unfinished : convergenceCheck.unsettled();
    }

    private void runFor(long lengthNanos) {
        long until = cluster.nanos() + lengthNanos;
        while (cluster.nanos() < until) {
            long next = Math.min(until, (cluster.nanos() / PROGRESS_NANOS + 1) * PROGRESS_NANOS);
            cluster.events.run(next);
            progress.accept(next);
            if (next % LOOK_AT_ALL_NANOS == 0 && scenario.load().keys() > Oracle.LOOKED_AT && isSmall()) {
                oracle.checkAllKeys();
            }
        }
    }

    private long becomesIdleNanos() {
        return isSmall() ? BECOMES_IDLE_NANOS : MANY_BECOME_IDLE_NANOS;
    }

    private boolean isSmall() {
        return scenario.nodes() <= Oracle.CLOSELY_WATCHED_NODES;
    }

    /** Whether the load may exceed the nodes' memory limit, so that entries are evicted. */
    private boolean evicts() {
        WriteLoad load = scenario.load();
        long entryBytes = Math.max(load.maxValueBytes(), load.largeShare() > 0 ? load.largeValueBytes() : 0) + 512L;
        return load.keys() * entryBytes + CounterClients.mostBytes(scenario) > scenario.tuning().maxBytes();
    }

    private SimulationResult outcome(@Nullable Violation violation, List<String> lastEvents) {
        return new SimulationResult(seed, scenario.nodes(), trace.hash(), violation, lastEvents, new RunStats(
                cluster.events.done(), cluster.nanos(), formedNanos, settledNanos, settlingExchanges,
                nemesis.faultCount, cluster.runCount(), refusals, clients.puts, clients.removes,
                sentDatagrams, sentBytes, cluster.sentBytes() - sentBytes,
                Quantiles.of(propagation.nanos()), Quantiles.of(propagation.hops()),
                traffic.copies(), traffic.farBytesPerWrite(), traffic.farDatagramsPerWrite(), traffic.idle(), detection.suspected(), detection.dead(), detection.falseDeaths(),
                cluster.livedNanos() / 1_000_000_000L));
    }

    // ---- ClusterObserver

    @Override
    public void onStarted(ProcessRun run) {
        oracle.onStarted(run);
        detection.onStarted(run);
    }

    @Override
    public void onEnded(ProcessRun run) {
        oracle.onEnded(run);
        counters.onEnded(run);
        detection.onEnded(run);
        endedExchanges += run.node.replication().counters().exchangesStarted();
    }

    @Override
    public void beforeWrite(ProcessRun run, int key) {
        oracle.beforeWrite(run, key);
    }

    @Override
    public void onArrival(ProcessRun to, ProcessRun from, byte[] bytes) {
        trace.arrival(cluster.nanos(), from, to, bytes);
    }

    @Override
    public void afterInput(ProcessRun run, @Nullable ProcessRun from, long transitNanos) {
        if (run.up) {
            oracle.afterInput(run, from, transitNanos);
            counters.afterInput(run);
            bounds.afterInput(run);
            look.accept(run.node);
        }
    }

    @Override
    public void afterFrame(ProcessRun to, ProcessRun from) {
        nemesis.afterFrame(to, from);
    }

    @Override
    public void onSent(ProcessRun from, Datagram datagram) {
        sentDatagrams++;
        sentBytes += datagram.bytes().length;
        bounds.onSent(from, datagram);
    }

    @Override
    public void onEvent(ProcessRun run, NodeEvent event) {
        detection.onEvent(run, event);
        switch (event.kind()) {
            case "message-set-aside" -> throw cluster.violated("no exception escapes", run + ": " + event.text());
            case "self-fenced" -> throw cluster.violated("no dot is issued twice", run + ": " + event.text());
            case "join-refused" -> {
                refusals++;
                cluster.events.in(1, () -> {
                    if (run.host.run == run) {
                        nemesis.onExit(run.host);
                    }
                });
            }
            default -> {
                // only detection needs it
            }
        }
    }
}
