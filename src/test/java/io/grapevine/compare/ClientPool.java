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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The request threads of a service. Each has a connection and a key of its own, sends one write to four reads, and
 * works for 10 ms after each answer. So their throughput falls when writes get slow.
 */
final class ClientPool {

    static final int CLIENT_COUNT = 16;

    private static final int REQUESTS_PER_WRITE = 5;
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final String PADDING = "v".repeat(100);

    /** @param badCount the answers that were marked, refused or wrong */
    record Result(double perSecond, Lags writes, int badCount) {}

    private record Sample(boolean isWrite, long nanos, boolean isBad) {}

    private ClientPool() {}

    /** @param servers those among which the clients are divided */
    static Result run(HttpCopies product, List<Integer> servers, double seconds)
            throws InterruptedException, ExecutionException {
        long durationNanos = (long) (seconds * 1e9);
        long endNanos = System.nanoTime() + durationNanos;
        List<Callable<List<Sample>>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENT_COUNT; client++) {
            int server = servers.get(client % servers.size());
            String key = "client-" + client;
            clients.add(() -> runClient(product, server, key, endNanos));
        }
        List<Sample> samples = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENT_COUNT);
        try {
            for (Future<List<Sample>> client :
                    threads.invokeAll(clients, durationNanos + PATIENCE_NANOS, TimeUnit.NANOSECONDS)) {
                if (client.isCancelled()) {
                    throw new IllegalStateException(product.name() + " has not answered for a minute");
                }
                samples.addAll(client.get());
            }
        } finally {
            threads.shutdownNow();
        }
        Lags writes = new Lags();
        samples.stream().filter(Sample::isWrite).forEach(sample -> writes.add(sample.nanos));
        return new Result(samples.size() / seconds, writes, (int)
                samples.stream().filter(Sample::isBad).count());
    }

    private static List<Sample> runClient(HttpCopies product, int server, String key, long endNanos) {
        List<Sample> samples = new ArrayList<>();
        Connection connection = new Connection(product.address(server));
        try {
            String value = "";
            for (int turn = 0; System.nanoTime() - endNanos < 0; turn++) {
                boolean isWrite = turn % REQUESTS_PER_WRITE == 0;
                value = isWrite ? System.nanoTime() + PADDING : value;
                HttpCall call = isWrite ? product.put(key, value) : product.get(key, value);
                long beganNanos = System.nanoTime();
                Answer answer = connection.ask(call.request().getBytes(ISO_8859_1));
                long nanos = System.nanoTime() - beganNanos;
                boolean isRight = call.check().isRight(answer.status(), answer.body());
                samples.add(new Sample(isWrite, nanos, !isRight || has(answer, "grapevine-stale:")));
                if (has(answer, "connection: close")) {
                    connection.close();
                    connection = new Connection(product.address(server));
                }
                LockSupport.parkNanos(WORK_NANOS);
            }
        } finally {
            connection.close();
        }
        return samples;
    }

    private static boolean has(Answer answer, String header) {
        return answer.head().stream()
                .anyMatch(line -> line.toLowerCase(Locale.ROOT).startsWith(header));
    }
}
