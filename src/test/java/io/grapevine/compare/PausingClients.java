package io.grapevine.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that write to the first node, each with its own thread, connection and keys. A client pauses for a random
 * time before each write, so the clients neither saturate the node nor fall into step with its batches.
 */
final class PausingClients implements AutoCloseable {

    static final int KEY_COUNT = 1_024;

    private static final String VALUE = "v".repeat(200);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A kind of write. */
    enum Write {
        PUT("`PUT`"),
        ADD("addition"),
        RENEW("renewal"),
        SET("`SET`");

        final String label;

        Write(String label) {
            this.label = label;
        }
    }

    private final GrapevineCopies nodes;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final long[] sums = new long[KEY_COUNT];
    private final AtomicInteger markedCount = new AtomicInteger();

    /** Writes the entries that the renewals need. */
    PausingClients(GrapevineCopies nodes) {
        this.nodes = nodes;
        try (Connection connection = new Connection(nodes.address(0))) {
            for (int key = 0; key < KEY_COUNT; key++) {
                call(connection, nodes.put(name(Write.RENEW, key), VALUE));
            }
        }
    }

    /**
     * Returns the latencies of all writes. A wrong reply ends the run with an exception.
     *
     * @param perSecond the rate of all clients together if writes took no time
     */
    Lags run(Write write, int clientCount, int perSecond, double seconds)
            throws InterruptedException, ExecutionException {
        List<Connection> connections = new ArrayList<>();
        try {
            while (connections.size() < clientCount) {
                connections.add(new Connection(write == Write.SET ? nodes.redisAddress(0) : nodes.address(0)));
            }
            long durationNanos = (long) (seconds * 1e9);
            Turn turn = new Turn(write, connections, 1e9 * clientCount / perSecond, System.nanoTime() + durationNanos);
            List<Callable<List<Long>>> clients = new ArrayList<>();
            for (int i = 0; i < clientCount; i++) {
                int client = i;
                clients.add(() -> runClient(turn, client));
            }
            Lags latencies = new Lags();
            for (Future<List<Long>> client :
                    threads.invokeAll(clients, durationNanos + PATIENCE_NANOS, TimeUnit.NANOSECONDS)) {
                if (client.isCancelled()) {
                    throw new IllegalStateException(write + " has had no reply for a minute");
                }
                client.get().forEach(latencies::add);
            }
            return latencies;
        } finally {
            connections.forEach(Connection::close);
        }
    }

    /** How many HTTP responses were marked as stale so far. */
    int markedCount() {
        return markedCount.get();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private record Turn(Write write, List<Connection> connections, double meanPauseNanos, long endNanos) {}

    private List<Long> runClient(Turn turn, int client) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int clientCount = turn.connections.size();
        List<Long> latencies = new ArrayList<>();
        while (true) {
            long pauseNanos = (long) (random.nextExponential() * turn.meanPauseNanos);
            if (System.nanoTime() + pauseNanos - turn.endNanos >= 0) {
                return latencies;
            }
            LockSupport.parkNanos(pauseNanos);
            int key = client + clientCount * random.nextInt(KEY_COUNT / clientCount);
            long startNanos = System.nanoTime();
            send(turn.connections.get(client), turn.write, key);
            latencies.add(System.nanoTime() - startNanos);
        }
    }

    private void send(Connection connection, Write write, int key) {
        String name = name(write, key);
        switch (write) {
            case PUT -> call(connection, nodes.put(name, newValue()));
            case ADD -> call(connection, nodes.count(name, ++sums[key]));
            case RENEW -> call(connection, nodes.readAndRenew(name, VALUE));
            case SET -> set(connection, name);
        }
    }

    private void call(Connection connection, HttpCall call) {
        Answer response = connection.ask(call.request().getBytes(ISO_8859_1));
        if (!call.check().isRight(response.status(), response.body())) {
            throw new IllegalStateException("the response " + response + " is wrong for " + call.request());
        }
        if (response.head().stream()
                .anyMatch(line -> line.toLowerCase(Locale.ROOT).startsWith("grapevine-stale:"))) {
            markedCount.incrementAndGet();
        }
    }

    private static void set(Connection connection, String name) {
        String command = PacedLoad.command("SET", name, newValue(), "EX", Integer.toString(HttpCopies.TTL_SECONDS));
        String reply = connection.askForLine(command.getBytes(ISO_8859_1));
        if (!reply.equals("+OK")) {
            throw new IllegalStateException("SET was answered with " + reply);
        }
    }

    private static String name(Write write, int key) {
        return write + "-" + key;
    }

    private static String newValue() {
        return ThreadLocalRandom.current().nextInt() + VALUE;
    }
}
