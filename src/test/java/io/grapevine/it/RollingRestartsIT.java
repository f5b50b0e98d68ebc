package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops and restarts three processes one after the other while clients write and read, as a rolling restart of a StatefulSet does. Each round
 * is a step in which the gossip secret is replaced, as docs/SECURITY.md describes. {@code -Dgrapevine.rolling.restarts=100} makes it a long
 * run.
 */
class RollingRestartsIT {

    private static final int RESTARTS = Integer.getInteger("grapevine.rolling.restarts", 9);
    private static final int NODES = 3;
    private static final int WRITERS = 4;
    private static final int KEYS_PER_WRITER = 200;
    /** Makes a value too large for a datagram, so that it is announced and fetched. */
    private static final String LARGE = " " + "x".repeat(5_000);

    @TempDir
    private Path directory;

    private Processes processes;
    private Service service;

    /** The last acknowledged value of each key. Each key has one writer. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    /** Those of them since the last node ended. */
    private final Map<String, String> unchecked = new ConcurrentHashMap<>();

    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private volatile boolean running = true;

    @BeforeEach
    void prepare() {
        processes = new Processes(directory, NODES);
        for (int node = 0; node < NODES; node++) {
            processes.start(node, config -> {
                config.gossip().put("secret", word(0));
                return config;
            });
        }
        processes.awaitReady(NODES);
        service = new Service();
    }

    @AfterEach
    void close() {
        running = false;
        processes.close();
    }

    private static String word(int number) {
        return "secret-word-" + number;
    }

    /** Starts a node with the secrets of a round: the next one is added, then it is used, and then the last one is removed. */
    private NodeProcess start(int node, int round) {
        int last = round / 3;
        List<String> secrets = switch (round % 3) {
            case 0 -> List.of(word(last), word(last + 1));
            case 1 -> List.of(word(last + 1), word(last));
            default -> List.of(word(last + 1));
        };
        return processes.start(node, config -> {
            config.gossip().put("salt", word(0));
            secrets.forEach(config.gossip().putArray("secrets")::add);
            return config;
        });
    }

    /** The ready nodes according to the last probes. Each call goes to one of them, and after a failure to the others. */
    private final class Service {
        private volatile List<Integer> ready = List.of(0, 1, 2);

        void probe() {
            List<Integer> now = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                if (processes.client(i).ready() == 200) {
                    now.add(i);
                }
            }
            ready = now;
        }

        /** Where the machine is so busy that nodes have noticed it, none may be ready for a moment. */
        private List<Integer> awaitReady() {
            List<Integer> now = ready;
            while (now.isEmpty() && running && IntStream.range(0, NODES).anyMatch(i -> processes.process(i).output().contains("event=paused"))) {
                pause(100);
                now = ready;
            }
            return now;
        }

        /** Returns the response, after at most one retry on each other node. If all fail, records the failure and returns null. */
        NodeClient.@Nullable Answer call(SplittableRandom random, String method, String path, byte[] body) {
            List<String> failures = new ArrayList<>();
            List<Integer> targets = awaitReady();
            int first = random.nextInt(Math.max(1, targets.size()));
            for (int i = 0; i < targets.size(); i++) {
                int node = targets.get((first + i) % targets.size());
                try {
                    NodeClient.Answer answer =
                            processes.client(node).call(method, path, body, "Content-Type", "text/plain");
                    if (answer.statusCode() < 500) {
                        return answer;
                    }
                    failures.add("node-" + (node + 1) + " answered " + answer.statusCode());
                } catch (IOException e) {
                    failures.add("node-" + (node + 1) + ": " + e.getCause());
                }
                retries.incrementAndGet();
            }
            if (running) {
                wrong.add(method + " " + path + " was not cured by another node: ready " + targets + ", " + failures);
            }
            return null;
        }
    }

    @Test
    void loseNoWriteAndCauseNoErrorThatARetryDoesNotCureWhileTheSecretChanges() throws Exception {
        List<Thread> threads = new ArrayList<>();
        threads.add(new Thread(this::probe, "probes"));
        for (int i = 0; i < WRITERS; i++) {
            int writer = i;
            threads.add(new Thread(() -> write(writer), "writer-" + i));
        }
        threads.add(new Thread(this::read, "reader"));
        threads.forEach(Thread::start);
        long slowestExitMillis = 0;
        for (int i = 0; i < RESTARTS; i++) {
            int node = i % NODES;
            NodeProcess process = processes.process(node);
            long began = System.nanoTime();
            process.signal("TERM");
            assertThat(process.awaitExit()).as(process::output).isZero();
            slowestExitMillis = Math.max(slowestExitMillis, (System.nanoTime() - began) / 1_000_000);
            assertThat(process.outputOfItsOwn()).doesNotContain("ALARM", "Exception", "secret-word");
            remainingNodesHoldNewWrites(node);
            start(node, i / NODES).awaitReady();
            expectNoMessageRefused();
        }
        running = false;
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(wrong).isEmpty();
        assertThat(writes.get()).isGreaterThan(RESTARTS);
        assertThat(reads.get()).isGreaterThan(RESTARTS);
        processes.awaitEqual(NODES);
        for (int i = 0; i < NODES; i++) {
            for (Map.Entry<String, String> entry : acknowledged.entrySet()) {
                assertThat(processes.client(i).get(entry.getKey())).as(entry.getKey()).isEqualTo(entry.getValue());
            }
        }
        aNodeThatForgetsTheSaltExitsAndTheOthersGoOn();
        System.out.printf("rolling restarts: %d, %d writes and %d reads, %d retries, slowest exit %d ms%n", RESTARTS,
                writes.get(), reads.get(), retries.get(), slowestExitMillis);
    }

    private void expectNoMessageRefused() {
        for (int node = 0; node < NODES; node++) {
            assertThat(processes.client(node).metric("grapevine_messages_refused_total{reason=\"forged\"}"))
                    .as("messages that node-%s refused", node + 1)
                    .isZero();
        }
    }

    private void aNodeThatForgetsTheSaltExitsAndTheOthersGoOn() {
        int node = NODES - 1;
        int round = Math.max(0, RESTARTS / NODES - 1);
        NodeProcess process = processes.process(node);
        process.signal("TERM");
        assertThat(process.awaitExit()).isZero();
        NodeProcess wrong = processes.start(node, config -> {
            config.gossip().put("secret", word((round + 2) / 3));
            return config;
        });
        assertThat(wrong.awaitExit()).isEqualTo(1);
        assertThat(wrong.output()).contains("gossip.salt differs from that of node-").doesNotContain("secret-word");
        await().atMost(Patience.TIME).until(() -> processes.client(0).ready() == 200 && processes.client(1).ready() == 200);
        start(node, round).awaitReady();
        assertThat(processes.client(node).entryCount()).isEqualTo(processes.client(0).entryCount());
    }

    /** Looks at what was written since the last node ended. At the end of the test, all nodes have to hold all. */
    private void remainingNodesHoldNewWrites(int gone) {
        for (Map.Entry<String, String> each : Map.copyOf(unchecked).entrySet()) {
            String key = each.getKey();
            unchecked.remove(key, each.getValue());
            long least = number(each.getValue());
            List<String> shown = new ArrayList<>();
            for (int i = 0; i < NODES && shown.size() < NODES; i++) {
                String value = i == gone ? "<gone>" : processes.client(i).get(key);
                if (!value.startsWith("<") && number(value) >= least) {
                    break;
                }
                shown.add("node-" + (i + 1) + ": " + value.split(" ")[0]);
            }
            if (shown.size() == NODES) {
                wrong.add("node-" + (gone + 1) + " took " + key + " along, of which " + least + " was acknowledged, "
                        + (each.getValue().endsWith(LARGE) ? "large" : "small") + ": " + shown);
            }
        }
    }

    private void probe() {
        while (running) {
            service.probe();
            pause(200);
        }
    }

    private void write(int writer) {
        SplittableRandom random = new SplittableRandom(writer);
        for (long i = 0; running; i++) {
            String key = "writer-" + writer + "/" + random.nextInt(KEYS_PER_WRITER);
            String value = i + (random.nextInt(8) == 0 ? LARGE : "");
            NodeClient.Answer answer =
                    service.call(random, "PUT", "/v1/entries/" + key, value.getBytes(StandardCharsets.UTF_8));
            if (answer != null && answer.statusCode() < 300) {
                acknowledged.put(key, value);
                unchecked.put(key, value);
                writes.incrementAndGet();
            } else if (answer != null) {
                wrong.add("PUT of " + key + " was answered " + answer.statusCode());
            }
            pause(100);
        }
    }

    /** Checks that every node soon returns the acknowledged value, or a newer one. */
    private void read() {
        SplittableRandom random = new SplittableRandom(WRITERS);
        while (running) {
            String key = "writer-" + random.nextInt(WRITERS) + "/" + random.nextInt(KEYS_PER_WRITER);
            String least = acknowledged.get(key);
            if (least == null) {
                pause(1);
                continue;
            }
            long until = System.nanoTime() + Patience.TIME.toNanos();
            String shown = "";
            boolean seen = false;
            while (!seen && System.nanoTime() < until && running) {
                NodeClient.Answer answer = service.call(random, "GET", "/v1/entries/" + key, new byte[0]);
                shown = answer == null ? "nothing" : new String(answer.body(), StandardCharsets.UTF_8);
                seen = answer != null && answer.statusCode() == 200 && number(shown) >= number(least);
            }
            if (!seen && running) {
                wrong.add(key + " showed " + shown + " after " + number(least) + " had been acknowledged");
            }
            reads.incrementAndGet();
            pause(50);
        }
    }

    private static long number(String value) {
        return Long.parseLong(value.split(" ")[0]);
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
