package io.grapevine.compare;

import io.grapevine.compare.ResponseReader.Response;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that log in, check and renew sessions, and log out, until they are closed. Each follows a schedule, and skips
 * the calls that fall due while it waits for an answer.
 *
 * <p>A login is wrong if a session is unknown before its logout or deadline, or works afterwards. To know the
 * deadlines, the clients renew only sessions whose number is a multiple of 4, and expect only odd ones to expire.
 */
final class SessionTraffic implements AutoCloseable {

    static final int CLIENTS = 16;
    /** A session is checked only this far from its deadline, which exceeds the timeout of a call. */
    static final Duration MARGIN = Duration.ofMillis(PlainConnection.TIMEOUT_MILLIS + 5_000);

    /** A client spreads its calls over several connections, so that it reads at other servers than it has written. */
    private static final int CONNECTIONS_PER_CLIENT = 3;
    /** Half of the checks and renewals concern so many sessions that are closest to their deadlines. */
    private static final int NEAR_COUNT = 1_000;

    private static final int MAX_PRINTED_FAULTS = 10;

    /** @param badCount the calls that are marked as stale, failed or wrong */
    record Tally(int callCount, int failedCount, int wrongCount, int badCount, long slowestNanos, long nanos) {

        double perSecond() {
            return (callCount - failedCount) * 1e9 / nanos;
        }
    }

    private enum Outcome {
        RIGHT,
        WRONG,
        FAILED
    }

    private final SessionServers servers;
    private final Sessions sessions;
    private final Supplier<Optional<InetSocketAddress>> balancer;
    private final long periodNanos;
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<CompletableFuture<Void>> clients;
    private volatile boolean isClosed;

    // Guarded by this.
    private long sinceNanos = System.nanoTime();
    private int callCount;
    private int failedCount;
    private int wrongCount;
    private int badCount;
    private long slowestNanos;

    SessionTraffic(
            SessionServers servers, Sessions sessions, Supplier<Optional<InetSocketAddress>> balancer, int perSecond) {
        this.servers = servers;
        this.sessions = sessions;
        this.balancer = balancer;
        this.periodNanos = CLIENTS * 1_000_000_000L / perSecond;
        this.clients = IntStream.range(0, CLIENTS)
                .mapToObj(number -> CompletableFuture.runAsync(new Client(number), threads))
                .toList();
    }

    /** Returns the calls that have ended since the last tally. */
    synchronized Tally takeTally() {
        long nowNanos = System.nanoTime();
        Tally tally = new Tally(callCount, failedCount, wrongCount, badCount, slowestNanos, nowNanos - sinceNanos);
        sinceNanos = nowNanos;
        callCount = 0;
        failedCount = 0;
        wrongCount = 0;
        badCount = 0;
        slowestNanos = 0;
        return tally;
    }

    /** Waits for the calls that are under way, and includes them in the tally. */
    Tally finish() {
        close();
        return takeTally();
    }

    /** Returns whether the call is one of the first faults. */
    private synchronized boolean count(Outcome outcome, boolean isMarked, long nanos) {
        callCount++;
        failedCount += outcome == Outcome.FAILED ? 1 : 0;
        wrongCount += outcome == Outcome.WRONG ? 1 : 0;
        badCount += outcome != Outcome.RIGHT || isMarked ? 1 : 0;
        slowestNanos = Math.max(slowestNanos, nanos);
        return outcome != Outcome.RIGHT && failedCount + wrongCount <= MAX_PRINTED_FAULTS;
    }

    @Override
    public void close() {
        isClosed = true;
        threads.shutdown();
        clients.forEach(CompletableFuture::join);
    }

    private final class Client implements Runnable {

        private final Random random;
        private final List<PlainConnection> connections = Stream.generate(() -> new PlainConnection(balancer))
                .limit(CONNECTIONS_PER_CLIENT)
                .toList();
        private final List<Integer> loggedIn = new ArrayList<>();
        private final List<Integer> loggedOut = new ArrayList<>();
        private final List<Integer> renewed = new ArrayList<>();
        private final Set<Integer> marked = new HashSet<>();

        Client(int number) {
            random = new Random(sessions.begunCount() * (long) CLIENTS + number);
        }

        @Override
        public void run() {
            long dueNanos = System.nanoTime() + random.nextLong(periodNanos);
            try {
                while (!isClosed) {
                    long waitNanos = dueNanos - System.nanoTime();
                    if (waitNanos > 0) {
                        LockSupport.parkNanos(waitNanos);
                    } else {
                        step();
                        dueNanos += ((System.nanoTime() - dueNanos) / periodNanos + 1) * periodNanos;
                    }
                }
            } finally {
                connections.forEach(PlainConnection::close);
            }
        }

        private void step() {
            switch (random.nextInt(10)) {
                case 0, 1 -> logIn();
                case 2 -> logOut();
                case 3, 4 -> renew();
                case 5 -> checkOneOf(loggedIn, true);
                case 6 -> checkOneOf(loggedOut, false);
                case 7 -> checkOneOf(renewed, true);
                case 8 -> checkExpired();
                default -> check(liveNumber(), true);
            }
        }

        private void logIn() {
            int number = sessions.begin();
            if (call(number, key -> servers.put(key, Sessions.TTL), true)) {
                loggedIn.add(number);
            }
        }

        private void logOut() {
            if (loggedIn.isEmpty()) {
                logIn();
                return;
            }
            int number = loggedIn.remove(/* index */ random.nextInt(loggedIn.size()));
            if (call(number, servers::remove, true)) {
                loggedOut.add(number);
            }
        }

        private void renew() {
            int number = (liveNumber() + 3) / 4 * 4;
            if (call(number, key -> servers.renew(key, Sessions.TTL), true)) {
                renewed.add(number);
            }
        }

        /** Half of the time, this checks the latest one. */
        private void checkOneOf(List<Integer> numbers, boolean exists) {
            if (numbers.isEmpty()) {
                check(liveNumber(), true);
            } else {
                check(numbers.get(random.nextBoolean() ? numbers.size() - 1 : random.nextInt(numbers.size())), exists);
            }
        }

        private void checkExpired() {
            int pairCount = sessions.expiredCount(MARGIN.negated()) / 2;
            if (pairCount == 0) {
                check(liveNumber(), true);
            } else {
                check(2 * random.nextInt(pairCount) + 1, false);
            }
        }

        private void check(int number, boolean exists) {
            call(number, servers::read, exists);
        }

        /** Leaves room to round up to a multiple of 4. */
        private int liveNumber() {
            int first = sessions.expiredCount(MARGIN);
            int liveCount = sessions.count() - 4 - first;
            if (liveCount <= 0) {
                throw new IllegalStateException("the run has outlasted the sessions of the snapshot");
            }
            return first + random.nextInt(random.nextBoolean() ? liveCount : Math.min(liveCount, NEAR_COUNT));
        }

        /** Returns whether the answer is right. */
        private boolean call(int number, UnaryOperator<String> requestOfKey, boolean exists) {
            String request = requestOfKey.apply(Sessions.key(number));
            PlainConnection connection = connections.get(random.nextInt(CONNECTIONS_PER_CLIENT));
            long startNanos = System.nanoTime();
            Response response = connection.call(request);
            Outcome outcome;
            if (response.status() / 100 == 2 || response.status() == 404) {
                outcome = exists == (response.status() != 404) ? Outcome.RIGHT : Outcome.WRONG;
            } else {
                outcome = Outcome.FAILED;
            }
            if (connection.wasMarked()) {
                marked.add(number);
            }
            if (count(outcome, connection.wasMarked(), System.nanoTime() - startNanos)) {
                System.err.printf(
                        "%s: session %d of %d loaded ones got %s; %s answer about it was marked as stale%n",
                        outcome,
                        number,
                        sessions.count(),
                        outcome == Outcome.WRONG ? response.status() : response,
                        connection.wasMarked() ? "this" : marked.contains(number) ? "an earlier" : "no");
            }
            return outcome == Outcome.RIGHT;
        }
    }
}
