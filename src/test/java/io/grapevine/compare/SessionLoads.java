package io.grapevine.compare;

import io.grapevine.compare.ResponseReader.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The loads that clients put on one cluster of {@link SessionServers}. */
final class SessionLoads {

    private static final int SENDERS = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration BRIEF_TTL = Duration.ofSeconds(1);
    /** A node that has to wait for the CPU may turn stale, and close its connections. */
    private static final int MAX_FAILED_OF = 100;

    /** @param compilerPercent what the JIT compilers have added to the CPU time; much if the warm-up was too short */
    record Throughput(double perSecond, double cpuMicros, double compilerPercent) {}

    private final SessionServers servers;
    private final Sessions sessions;
    private final Random random = new Random(1);

    SessionLoads(SessionServers servers, Sessions sessions) {
        this.servers = servers;
        this.sessions = sessions;
    }

    /** Starts clients of the first {@code serverCount} servers. */
    SessionTraffic traffic(int serverCount, int perSecond) {
        return new SessionTraffic(servers, sessions, inTurn(serverCount), perSecond);
    }

    private Supplier<Optional<InetSocketAddress>> inTurn(int serverCount) {
        AtomicInteger turn = new AtomicInteger();
        int count = Math.min(serverCount, servers.writableCount());
        return () -> Optional.of(servers.address(turn.getAndIncrement() % count));
    }

    /** Lets clients call, and sessions expire, so that the servers have compiled the code that they run all day. */
    void warmUp(Duration time, int perSecond) throws InterruptedException {
        long endNanos = System.nanoTime() + time.toNanos();
        try (SessionTraffic traffic = traffic(SessionServers.COUNT, perSecond)) {
            while (System.nanoTime() - endNanos < 0) {
                send(SessionServers.COUNT, perSecond, index -> servers.put("brief:" + index, BRIEF_TTL));
                FullCacheRound.pause(BRIEF_TTL);
            }
            traffic.finish();
        }
    }

    /** Begins a session for each one that has expired, and renews as many. */
    void replaceExpired() {
        int count = Math.max(0, sessions.expiredCount(Duration.ZERO) - sessions.begunCount());
        List<String> keys = liveKeys(count, 0);
        send(SessionServers.COUNT, count, any -> servers.put(Sessions.key(sessions.begin()), Sessions.TTL));
        send(SessionServers.COUNT, keys.size(), index -> servers.renew(keys.get(index), Sessions.TTL));
    }

    /** Picks sessions with minutes left, which a {@link SessionTraffic} neither renews nor expects to expire. */
    List<String> spareKeys(int count) {
        return liveKeys(count, 2);
    }

    private List<String> liveKeys(int count, int remainderOf4) {
        int from = sessions.expiredCount(Duration.ofMinutes(3)) / 4 + 1;
        int to = sessions.count() / 4;
        return random.ints(from, to)
                .distinct()
                .limit(Math.min(count, (to - from) / 2))
                .mapToObj(quarter -> Sessions.key(4 * quarter + remainderOf4))
                .toList();
    }

    /** Sends requests to the first {@code serverCount} servers, as fast as they answer. All have to succeed. */
    void send(int serverCount, int count, IntFunction<String> request) {
        AtomicInteger next = new AtomicInteger();
        Supplier<Optional<InetSocketAddress>> balancer = inTurn(serverCount);
        Runnable sender = () -> {
            try (PlainConnection connection = new PlainConnection(balancer)) {
                for (int index = next.getAndIncrement(); index < count; index = next.getAndIncrement()) {
                    Response response = connection.call(request.apply(index));
                    if (response.status() / 100 != 2) {
                        throw new IllegalStateException("a write has failed: " + response);
                    }
                }
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(SENDERS);
        CompletableFuture<?>[] senders = Stream.generate(() -> CompletableFuture.runAsync(sender, threads))
                .limit(SENDERS)
                .toArray(CompletableFuture<?>[]::new);
        threads.shutdown();
        CompletableFuture.allOf(senders).join();
    }

    /** Reads or renews random sessions, with equal chances. */
    Throughput readAndRenew(double seconds) throws IOException {
        int first = sessions.expiredCount(TIMEOUT.plusSeconds((long) seconds));
        return flood(seconds, any -> {
            String key = Sessions.key(random.nextInt(first, sessions.count()));
            return new HttpCall(
                    random.nextBoolean() ? servers.read(key) : servers.renew(key, Sessions.TTL),
                    (status, body) -> status == 200 && body.equals(Sessions.VALUE));
        });
    }

    /** Writes sessions, of which one in {@code newOneIn} is new. */
    Throughput write(double seconds, int newOneIn) throws IOException {
        return flood(seconds, any -> {
            int number = random.nextInt(newOneIn) == 0 ? sessions.begin() : random.nextInt(sessions.count());
            return new HttpCall(servers.put(Sessions.key(number), Sessions.TTL), (status, body) -> status / 100 == 2);
        });
    }

    private Throughput flood(double seconds, CheckedLoad.Script script) throws IOException {
        Endpoint first = new Endpoint(servers.address(0), null);
        long cpuNanos = servers.cpuNanos();
        long compilerNanos = servers.compilerNanos();
        CheckedLoad.Result result = CheckedLoad.countingFailures(first, script, 0, seconds, TIMEOUT);
        if (result.failedCount() > result.requestCount() / MAX_FAILED_OF) {
            throw new IllegalStateException(result.failedCount() + " of " + result.requestCount() + " calls failed");
        }
        double usedNanos = (double) (servers.cpuNanos() - cpuNanos);
        int count = result.requestCount() - result.failedCount();
        return new Throughput(
                count * 1e9 / result.nanos(),
                usedNanos / 1e3 / count,
                100 * (servers.compilerNanos() - compilerNanos) / usedNanos);
    }
}
