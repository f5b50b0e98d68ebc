package io.grapevine.compare;

import io.grapevine.compare.SessionTraffic.Tally;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.ObjDoubleConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One round of {@link FullCacheCommand} for one product. The rows share three clusters, which run one after the other,
 * so that none takes CPU time from another: one with a mass expiry, a small one, and one with a steady expiry.
 */
final class FullCacheRound {

    static final int SMALL_COUNT = 10_000;

    private static final int ALL = SessionServers.COUNT;
    private static final int LAST = SessionServers.LAST;
    /** Lets the work of the previous step end, or that of this step come to light. */
    private static final Duration SETTLE = Duration.ofSeconds(4);
    /** The time in which clients open their connections, and reach their rate. */
    private static final Duration CONNECTING = Duration.ofMillis(300);

    private static final Duration IDLE = Duration.ofSeconds(15);
    /** The time over which the clients' own cost and throughput are measured. */
    private static final Duration BASELINE = Duration.ofSeconds(5);
    /** After the entries have gone, the servers may still agree on that. */
    private static final int MIN_AFTERMATH_BASELINES = 2;

    private static final int MAX_AFTERMATH_BASELINES = 12;
    /** The work is over when the servers use less than so many times the CPU time from before it. */
    private static final double CALM_FACTOR = 1.5;
    /** A server that is cut off misses 19,000 changes of 1.5 million sessions. */
    private static final double MISSED_SHARE = 19.0 / 1_500;

    private static final Duration MISSED_TTL = Duration.ofHours(2);
    private static final int CHECKED_COUNT = 100;
    /** The warm-up of the small cluster mostly overwrites, so that the cache stays nearly empty. */
    private static final int WARM_UP_NEW_ONE_IN = 10;
    /** Before a mass expiry, the clients warm the servers up at so many times their rate. */
    private static final int WARM_UP_RATE_FACTOR = 4;

    /** Creates the servers of the product. */
    interface Product {
        /** @param isTight whether the cache has to evict soon after it has loaded the sessions */
        SessionServers create(boolean isTight) throws IOException;
    }

    /**
     * @param startTime how long it may take to write the snapshots and start the servers
     * @param perSecond the calls of a {@link SessionTraffic}
     * @param seconds for how long a throughput is measured
     */
    record Plan(
            Set<FullCacheRow> rows,
            int sessionCount,
            Duration startTime,
            int perSecond,
            double warmUpSeconds,
            double seconds) {}

    private record CatchUp(long bytes, double throughputRatio) {}

    private final Product product;
    private final Plan plan;
    private final ObjDoubleConsumer<String> figures;
    private double idleCoresWithoutExpiry;
    private double smallReadsPerSecond;
    private double smallWritesPerSecond;

    /** @param figures takes each figure with the label of its row */
    FullCacheRound(Product product, Plan plan, ObjDoubleConsumer<String> figures) {
        this.product = product;
        this.plan = plan;
        this.figures = figures;
    }

    void run() throws IOException, InterruptedException {
        boolean wantsBurst = wants(FullCacheRow.MARKED, FullCacheRow.SLOWEST, FullCacheRow.EXPIRY_CPU);
        boolean wantsThroughput = wants(FullCacheRow.READS, FullCacheRow.EVICTION);
        if (wantsBurst || wants(FullCacheRow.IDLE)) {
            runBurstCluster(wantsBurst);
        }
        if (wantsThroughput) {
            runSmallCluster();
        }
        if (wantsThroughput || wantsCatchUp() || wants(FullCacheRow.IDLE, FullCacheRow.RESTART)) {
            runSteadyCluster();
        }
    }

    private boolean wants(FullCacheRow... rows) {
        return Stream.of(rows).anyMatch(plan.rows::contains);
    }

    private boolean wantsCatchUp() {
        return wants(FullCacheRow.MISSED_BYTES, FullCacheRow.CATCH_UP);
    }

    private void report(FullCacheRow row, double value) {
        if (wants(row)) {
            figures.accept(row.label, value);
        }
    }

    private void runBurstCluster(boolean wantsBurst) throws IOException, InterruptedException {
        Duration idleTime = wants(FullCacheRow.IDLE) ? SETTLE.plus(IDLE) : Duration.ZERO;
        Duration untilBurst =
                plan.startTime.plus(idleTime).plus(warmUpTime()).plus(SETTLE).plus(BASELINE);
        Sessions sessions = Sessions.withBurst(plan.sessionCount, wantsBurst ? untilBurst : Sessions.TTL);
        try (SessionServers servers = product.create(false)) {
            start(servers, sessions);
            double loadMicros = servers.cpuNanos() / 1e3 / ALL / sessions.count();
            if (wants(FullCacheRow.IDLE)) {
                idleCoresWithoutExpiry = idleCores(servers);
                figures.accept("cores without clients or expiry", idleCoresWithoutExpiry);
            }
            if (wantsBurst) {
                figures.accept("CPU µs for loading an entry", loadMicros);
                measureBurst(servers, sessions, loadMicros);
            }
        }
    }

    private void measureBurst(SessionServers servers, Sessions sessions, double loadMicros)
            throws InterruptedException {
        SessionLoads loads = new SessionLoads(servers, sessions);
        loads.warmUp(warmUpTime(), WARM_UP_RATE_FACTOR * plan.perSecond);
        try (SessionTraffic traffic = loads.traffic(ALL, plan.perSecond)) {
            Duration untilBaseline = untilFirstDeadline(sessions).minus(BASELINE);
            if (untilBaseline.compareTo(SETTLE.dividedBy(2)) < 0) {
                throw new IllegalStateException("the servers took too long to start; raise --start-seconds");
            }
            pause(untilBaseline);
            traffic.takeTally();
            double baselineCores = cores(servers, BASELINE);
            figures.accept(
                    "the slowest call before a mass expiry, ms",
                    traffic.takeTally().slowestNanos() / 1e6);
            long startNanos = System.nanoTime();
            long cpuNanos = servers.cpuNanos();
            // The clients have renewed a few of them, and Redis hardly looks for the last ones.
            int leftCount = sessions.count() - sessions.burstCount() * 9 / 10;
            servers.await(
                    "the sessions have expired",
                    () -> IntStream.range(0, ALL)
                            .allMatch(server -> servers.entryCount(server) <= leftCount + sessions.begunCount()));
            figures.accept("seconds until 90 % of a mass expiry have gone", secondsSince(startNanos));
            // The time before includes work for the expiry, as the entries move down the timer wheel.
            double usualCores = Math.min(baselineCores, awaitCalm(servers, baselineCores));
            double extraNanos = servers.cpuNanos() - cpuNanos - usualCores * (System.nanoTime() - startNanos);
            double expiryMicros = extraNanos / 1e3 / ALL / sessions.burstCount();
            Tally tally = traffic.finish();
            figures.accept("CPU µs for an expiry", expiryMicros);
            report(FullCacheRow.MARKED, 100.0 * tally.badCount() / tally.callCount());
            report(FullCacheRow.SLOWEST, tally.slowestNanos() / 1e6);
            report(FullCacheRow.EXPIRY_CPU, expiryMicros / loadMicros);
        }
    }

    private Duration warmUpTime() {
        return Duration.ofMillis((long) (plan.warmUpSeconds * 1_000));
    }

    /** Returns how many cores the servers use in the end. */
    private static double awaitCalm(SessionServers servers, double baselineCores) throws InterruptedException {
        for (int count = 1; count <= MAX_AFTERMATH_BASELINES; count++) {
            double cores = cores(servers, BASELINE);
            if (cores < CALM_FACTOR * baselineCores && count >= MIN_AFTERMATH_BASELINES) {
                return cores;
            }
        }
        System.err.println("The servers are still busy, so the CPU time for an expiry is a lower bound.");
        return baselineCores;
    }

    private void runSmallCluster() throws IOException {
        Sessions sessions = Sessions.steady(SMALL_COUNT, Sessions.TTL);
        try (SessionServers servers = product.create(false)) {
            start(servers, sessions);
            SessionLoads loads = new SessionLoads(servers, sessions);
            if (wants(FullCacheRow.READS)) {
                loads.readAndRenew(plan.warmUpSeconds);
                smallReadsPerSecond = perSecond("reads and renewals, 10,000 keys", loads.readAndRenew(plan.seconds));
            }
            if (wants(FullCacheRow.EVICTION)) {
                loads.write(writeWarmUpSeconds(), WARM_UP_NEW_ONE_IN);
                smallWritesPerSecond = perSecond("new keys, empty cache", loads.write(plan.seconds, 1));
                if (servers.evictedCount() > 0) {
                    throw new IllegalStateException("the empty cache has filled up; lower --seconds");
                }
            }
        }
    }

    /** Renewals warm up much of the code for writes. */
    private double writeWarmUpSeconds() {
        return wants(FullCacheRow.READS) ? plan.warmUpSeconds / 2 : plan.warmUpSeconds;
    }

    private void runSteadyCluster() throws IOException, InterruptedException {
        Sessions sessions = Sessions.steady(plan.sessionCount, plan.startTime);
        try (SessionServers servers = product.create(true)) {
            start(servers, sessions);
            SessionLoads loads = new SessionLoads(servers, sessions);
            try (SessionTraffic traffic = loads.traffic(ALL, plan.perSecond)) {
                pause(SETTLE);
                pause(untilFirstDeadline(sessions));
                traffic.finish();
            }
            if (wants(FullCacheRow.IDLE)) {
                double cores = idleCores(servers);
                figures.accept("cores without clients, with expiry", cores);
                report(FullCacheRow.IDLE, cores / idleCoresWithoutExpiry);
            }
            if (wants(FullCacheRow.RESTART)) {
                loads.replaceExpired();
                measureRestart(servers);
            }
            if (wantsCatchUp()) {
                measureCatchUps(servers, loads);
            }
            if (wants(FullCacheRow.READS)) {
                loads.replaceExpired();
                loads.readAndRenew(plan.warmUpSeconds);
                double perSecond = perSecond("reads and renewals, full cache", loads.readAndRenew(plan.seconds));
                report(FullCacheRow.READS, perSecond / smallReadsPerSecond);
            }
            if (wants(FullCacheRow.EVICTION)) {
                measureEviction(servers, loads);
            }
        }
    }

    private void measureRestart(SessionServers servers) throws IOException, InterruptedException {
        servers.stop(LAST);
        long snapshotBytes = servers.snapshotBytes(LAST);
        long startNanos = System.nanoTime();
        servers.start(LAST);
        servers.awaitFresh();
        figures.accept("seconds until a restarted server is fresh", secondsSince(startNanos));
        pause(SETTLE);
        report(FullCacheRow.RESTART, (double) servers.receivedBytes(LAST) / snapshotBytes);
    }

    private void measureCatchUps(SessionServers servers, SessionLoads loads) throws InterruptedException {
        double perSecond;
        try (SessionTraffic traffic = loads.traffic(LAST, plan.perSecond)) {
            pause(CONNECTING);
            traffic.takeTally();
            pause(BASELINE);
            perSecond = traffic.takeTally().perSecond();
        }
        CatchUp overwrites = catchUp(servers, loads, "overwrites", key -> servers.put(key, MISSED_TTL), perSecond);
        CatchUp renewals = catchUp(servers, loads, "renewals", key -> servers.renew(key, MISSED_TTL), perSecond);
        report(FullCacheRow.MISSED_BYTES, (double) renewals.bytes / overwrites.bytes);
        report(FullCacheRow.CATCH_UP, renewals.throughputRatio);
    }

    /** Cuts the last server off, changes sessions at the others, and lets it return while those have clients. */
    private CatchUp catchUp(
            SessionServers servers, SessionLoads loads, String changes, UnaryOperator<String> change, double perSecond)
            throws InterruptedException {
        loads.replaceExpired();
        servers.awaitFresh();
        List<String> keys = loads.spareKeys((int) (plan.sessionCount * MISSED_SHARE));
        servers.cutOffLast();
        servers.await("the server is lost", servers::hasLostLast);
        loads.send(LAST, keys.size(), index -> change.apply(keys.get(index)));
        long bytesBefore = servers.receivedBytes(LAST);
        Tally tally;
        try (SessionTraffic traffic = loads.traffic(LAST, plan.perSecond)) {
            pause(CONNECTING);
            servers.reconnect();
            traffic.takeTally();
            servers.await("the server is fresh", () -> servers.isFresh(LAST));
            tally = traffic.takeTally();
        }
        for (String key : keys.subList(0, Math.min(keys.size(), CHECKED_COUNT))) {
            if (servers.ttlSeconds(LAST, key) <= Sessions.TTL.toSeconds()) {
                throw new IllegalStateException("a fresh server lacks the " + changes + " of " + key);
            }
        }
        pause(SETTLE);
        long bytes = servers.receivedBytes(LAST) - bytesBefore;
        figures.accept("seconds until fresh after missed " + changes, tally.nanos() / 1e9);
        figures.accept("MB after missed " + changes, bytes / 1e6);
        return new CatchUp(bytes, tally.perSecond() / perSecond);
    }

    private void measureEviction(SessionServers servers, SessionLoads loads) throws IOException {
        servers.limitMemory();
        while (servers.evictedCount() == 0) {
            loads.write(1, 1);
        }
        loads.write(writeWarmUpSeconds(), 1);
        double perSecond = perSecond("new keys, evicting cache", loads.write(plan.seconds, 1));
        report(FullCacheRow.EVICTION, perSecond / smallWritesPerSecond);
    }

    /** Reports the figures of a load, and returns its calls a second. */
    private double perSecond(String load, SessionLoads.Throughput throughput) {
        figures.accept(load + ": calls a second", throughput.perSecond());
        figures.accept(load + ": CPU µs per call", throughput.cpuMicros());
        figures.accept(load + ": JIT compilers, % more CPU", throughput.compilerPercent());
        return throughput.perSecond();
    }

    /** Requires all sessions at each server, so that no figure comes from one that has skipped its snapshot. */
    static void start(SessionServers servers, Sessions sessions) throws IOException {
        long startNanos = System.nanoTime();
        servers.startAll(sessions);
        for (int server = 0; server < ALL; server++) {
            long count = servers.entryCount(server);
            if (count < sessions.count() - sessions.expiredCount(SETTLE)) {
                throw new IllegalStateException("a server has only " + count + " of " + sessions.count() + " sessions");
            }
        }
        System.err.printf("Started with %,d sessions in %.0f s%n", sessions.count(), secondsSince(startNanos));
    }

    private static double idleCores(SessionServers servers) throws InterruptedException {
        pause(SETTLE);
        return cores(servers, IDLE);
    }

    /** How many cores the servers use during the next time. */
    private static double cores(SessionServers servers, Duration time) throws InterruptedException {
        long startNanos = System.nanoTime();
        long cpuNanos = servers.cpuNanos();
        pause(time);
        // The kernel counts in ticks, and 0 would be no divisor.
        long usedNanos = Math.max(ProcessTimes.TICK_NANOS, servers.cpuNanos() - cpuNanos);
        return (double) usedNanos / (System.nanoTime() - startNanos);
    }

    static Duration untilFirstDeadline(Sessions sessions) {
        return Duration.ofMillis(sessions.deadlineMillis(0) - System.currentTimeMillis());
    }

    static void pause(Duration time) throws InterruptedException {
        Thread.sleep(Math.max(0, time.toMillis()));
    }

    static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
