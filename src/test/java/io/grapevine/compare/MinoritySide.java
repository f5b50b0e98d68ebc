package io.grapevine.compare;

import io.grapevine.testkit.Links;
import io.grapevine.testkit.Namespaces;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Counts the requests that fail at a server that is cut off from the other two. The first servers of all products
 * share a network namespace, so one partition hits them all. Their clients still reach them.
 */
final class MinoritySide {

    /** Of reads, and of writes. With the timeout, this needs fewer connections than a load has. */
    private static final int PER_SECOND = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int KEYS = 4 * CheckedLoad.CONNECTIONS;
    private static final int ISOLATED = 0;

    /** Reads and writes have keys of their own, because a failed write leaves the value of its key unknown. */
    private record Clients(WebSessions reads, WebSessions writes) {}

    private MinoritySide() {}

    /** Cuts the first namespace off for so many seconds, and returns the conditions. The partition is not healed. */
    static String measure(Namespaces namespaces, List<HttpCopies> sides, int seconds, ResultTable table)
            throws IOException, InterruptedException, ExecutionException {
        List<Clients> clients = new ArrayList<>();
        for (HttpCopies side : sides) {
            clients.add(new Clients(new WebSessions(side, "read-", KEYS), new WebSessions(side, "write-", KEYS)));
        }
        List<Zone> zones = IntStream.range(0, HttpCopies.SERVERS)
                .mapToObj(slot -> new Zone(namespaces, slot, namespaces.address(slot)))
                .toList();
        Links links = new Links();
        links.add(FailoverCommand.cutsAround(zones.get(ISOLATED), zones));
        namespaces.apply(links);
        List<Callable<CheckedLoad.Result>> loads = new ArrayList<>();
        for (Clients each : clients) {
            loads.add(() -> run(each.reads, 0, seconds));
            loads.add(() -> run(each.writes, 100, seconds));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<CheckedLoad.Result>> results = threads.invokeAll(loads);
        threads.shutdown();
        for (int i = 0; i < sides.size(); i++) {
            HttpCopies side = sides.get(i);
            side.requireAlive();
            if (clients.get(i).writes.hasLastWrite(ISOLATED + 1)) {
                throw new IllegalStateException(side.name() + ": a write has crossed the partition");
            }
            CheckedLoad.Result writes = results.get(2 * i + 1).get();
            table.add(
                    "minority side: failed reads",
                    side.name(),
                    results.get(2 * i).get().failedCount());
            table.add("minority side: failed writes", side.name(), writes.failedCount());
            if (writes.latencies().count() > 0) {
                table.add(
                        "minority side: slowest write that succeeded, ms",
                        side.name(),
                        writes.latencies().millis(1));
            }
        }
        return String.format(
                Locale.ROOT,
                "There is one partition of %d s, with %,d reads and as many writes, and a timeout of %d s.",
                seconds,
                seconds * PER_SECOND,
                TIMEOUT.toSeconds());
    }

    private static CheckedLoad.Result run(WebSessions sessions, int writePercent, int seconds) throws IOException {
        return CheckedLoad.countingFailures(
                sessions.copies().endpoint(ISOLATED), sessions.mix(writePercent), PER_SECOND, seconds, TIMEOUT);
    }
}
