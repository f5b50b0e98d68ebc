package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * HTTP clients that write merged keys while three nodes are replaced. Sequential requests go to random nodes, and must
 * give the values and TTLs that a single server would. Racing requests must leave all nodes equal.
 */
final class MergedClients {

    private static final JsonMapper JSON = new JsonMapper();
    private static final List<Integer> ALL_NODES = List.of(0, 1, 2);
    private static final int NEW_KEYS = 6;
    private static final int STEPS = 120;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final double DAY_SECONDS = 86_400;
    private static final int MAX_DAYS = 300;
    private static final int NO_TTL = -1;
    private static final State MISSING = new State(MissingNode.getInstance(), NO_TTL);

    /** TTLs are whole days, so that the remaining time tells which request has set one. */
    private record State(JsonNode value, long days) {}

    private record Request(String method, String route, String query, String body) {

        static final Request DELETE = new Request("DELETE", "entries", "", "");

        static Request put(Object value, String ttl) {
            return new Request("PUT", "entries", "?ttl=" + ttl, value.toString());
        }

        static Request patch(Object fields, String ttl) {
            return new Request("PATCH", "entries", "?ttl=" + ttl, fields.toString());
        }

        static Request add(int amount, String ttl) {
            return new Request("POST", "counters", "?add=" + amount + "&ttl=" + ttl, "");
        }

        static Request touch(String ttl) {
            return new Request("POST", "touch", "?ttl=" + ttl, "");
        }

        String target(String key) {
            return "/v1/" + route + "/" + key + query;
        }

        String contentType() {
            return method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        }
    }

    private record Step(Request request, State result) {}

    private record Race(Request setup, Request one, Request other) {}

    private static final class Key {
        final String name;
        final List<String> history = new ArrayList<>();
        State expected = MISSING;

        Key(String name) {
            this.name = name;
        }
    }

    private final Processes processes;
    private final SplittableRandom random;
    private final List<Key> keys = new ArrayList<>();
    private final List<String> racedKeys = new ArrayList<>();
    private int stepCount;

    MergedClients(Processes processes, long seed) {
        this.processes = processes;
        this.random = new SplittableRandom(seed);
    }

    /** Writes at the other nodes while one is replaced, and then checks all keys at all nodes. */
    void writeDuring(int replaced, Runnable replacement) {
        List<Integer> others =
                ALL_NODES.stream().filter(node -> node != replaced).toList();
        // The remaining keys show what the node has read from its files.
        List<Key> written = keys.stream()
                .filter(key -> key == keys.get(0) || random.nextBoolean())
                .toList();
        AtomicBoolean isDone = new AtomicBoolean();
        Runnable load = () -> {
            while (!isDone.get()) {
                step(written, others, POLL.multipliedBy(5));
            }
        };
        CompletableFuture<Void> writing = CompletableFuture.runAsync(load, task -> new Thread(task).start());
        try {
            replacement.run();
        } finally {
            isDone.set(true);
        }
        writing.join();
        check();
    }

    /** Sends sequential requests to all nodes, and racing ones to each pair of nodes. */
    void writeEverywhere() throws IOException {
        for (int i = 0; i < NEW_KEYS; i++) {
            keys.add(new Key("sequential-" + keys.size()));
        }
        for (int i = 0; i < STEPS; i++) {
            step(keys, ALL_NODES, Duration.ZERO);
        }
        for (int node : ALL_NODES) {
            for (Race race : races()) {
                run(race, node, (node + 1) % ALL_NODES.size());
            }
        }
        check();
    }

    private void check() {
        processes.awaitEqual(ALL_NODES.size());
        keys.forEach(key -> awaitExpected(key, ALL_NODES, Duration.ZERO));
        soon().untilAsserted(() -> {
            for (String key : racedKeys) {
                assertThat(List.of(read(1, key), read(2, key))).as(key).containsOnly(read(0, key));
            }
        });
    }

    // ---- sequential requests

    /** Waits until the nodes show the result, so that the next request is not concurrent even if a node lags. */
    private void step(List<Key> candidates, List<Integer> nodes, Duration readDelay) {
        Key key = candidates.get(random.nextInt(candidates.size()));
        int node = nodes.get(random.nextInt(nodes.size()));
        Step step = draw(key.expected);
        key.history.add("\nnode " + node + " of " + nodes + ": " + step.request);
        send(node, key.name, step.request);
        key.expected = step.result;
        awaitExpected(key, nodes, readDelay);
    }

    /** Each step changes what a read shows. A key can change its type with a PUT, or after it was missing. */
    private Step draw(State before) {
        int number = ++stepCount;
        long otherDays = Math.max(0, before.days) % MAX_DAYS + 1;
        long days = List.of(otherDays, before.days, (long) NO_TTL).get(random.nextInt(3));
        String ttl = days == before.days ? "keep" : days == NO_TTL ? "none" : days + "d";
        ObjectNode fields = JSON.createObjectNode().put("f" + random.nextInt(5), number);
        boolean isMissing = before.equals(MISSING);
        return switch (random.nextInt(isMissing ? 3 : 0, 10)) {
            case 0 -> new Step(Request.DELETE, MISSING);
            case 1 -> new Step(random.nextBoolean() ? Request.DELETE : Request.touch("50ms"), MISSING);
            case 2 -> new Step(Request.touch(otherDays + "d"), new State(before.value, otherDays));
            case 3 -> new Step(Request.put(-number, ttl), new State(new IntNode(-number), days));
            case 4 -> new Step(Request.put(fields, ttl), new State(fields, days));
            default -> {
                if (isMissing ? random.nextBoolean() : before.value.isInt()) {
                    IntNode sum = new IntNode(before.value.asInt() + number);
                    yield new Step(Request.add(number, ttl), new State(sum, isMissing ? days : before.days));
                }
                ObjectNode document = isMissing ? JSON.createObjectNode() : before.value.deepCopy();
                yield new Step(Request.patch(fields, ttl), new State(document.setAll(fields), days));
            }
        };
    }

    private void awaitExpected(Key key, List<Integer> nodes, Duration readDelay) {
        soon().pollDelay(readDelay).pollInterval(POLL).untilAsserted(() -> {
            for (int node : nodes) {
                assertThat(read(node, key.name))
                        .as("%s at node %d after %s", key.name, node, key.history)
                        .isEqualTo(key.expected);
            }
        });
    }

    // ---- racing requests

    private static List<Race> races() {
        Request patch = Request.patch("{\"patched\":1}", "keep");
        Request add = Request.add(1, "keep");
        List<Race> races = new ArrayList<>();
        for (Request setup : List.of(Request.put("{\"old\":1}", "1d"), Request.patch("{\"old\":1}", "none"))) {
            for (Request other : List.of(
                    Request.put("{\"new\":1}", "2d"),
                    Request.patch("{\"new\":1}", "2d"),
                    Request.touch("2d"),
                    Request.DELETE)) {
                races.add(new Race(setup, patch, other));
            }
        }
        for (Request setup : List.of(Request.put(100, "1d"), Request.add(100, "none"))) {
            for (Request other : List.of(Request.put(10, "2d"), add, Request.touch("2d"), Request.DELETE)) {
                races.add(new Race(setup, add, other));
            }
        }
        return races;
    }

    /** Both requests are sent before a reply is read, on connections that are already open. */
    private void run(Race race, int one, int other) throws IOException {
        String key = "raced-" + racedKeys.size();
        racedKeys.add(key);
        send(random.nextInt(ALL_NODES.size()), key, race.setup);
        boolean isSwapped = random.nextBoolean();
        try (Socket first = connect(one);
                Socket second = connect(other)) {
            first.getOutputStream().write(encode(key, isSwapped ? race.other : race.one));
            second.getOutputStream().write(encode(key, isSwapped ? race.one : race.other));
            for (Socket socket : List.of(first, second)) {
                // A node that lags may not have the key yet.
                assertThat(socket.getInputStream().readAllBytes())
                        .asString(UTF_8)
                        .containsPattern("^HTTP/1.1 (20.|404)");
            }
        }
    }

    private Socket connect(int node) throws IOException {
        URI base = URI.create(processes.client(node).base());
        Socket socket = new Socket(base.getHost(), base.getPort());
        socket.setSoTimeout(Patience.MILLIS);
        return socket;
    }

    private static byte[] encode(String key, Request request) {
        String head = String.join(
                "\r\n",
                request.method + " " + request.target(key) + " HTTP/1.1",
                "Host: 127.0.0.1",
                "Connection: close",
                "Content-Type: " + request.contentType(),
                "Content-Length: " + request.body.length());
        return (head + "\r\n\r\n" + request.body).getBytes(UTF_8);
    }

    // ---- single requests

    private void send(int node, String key, Request request) {
        NodeClient.Answer answer = processes
                .client(node)
                .must(
                        request.method,
                        request.target(key),
                        request.body.getBytes(UTF_8),
                        "Content-Type",
                        request.contentType());
        assertThat(answer.statusCode()).as("%s for %s", request, key).isIn(200, 201, 204);
    }

    private State read(int node, String key) throws IOException {
        NodeClient.Answer answer = processes.client(node).getEntry(key);
        if (answer.statusCode() == 404) {
            return MISSING;
        }
        assertThat(answer.statusCode()).isEqualTo(200);
        String ttl = answer.header("Grapevine-TTL");
        return new State(
                JSON.readTree(answer.body()),
                ttl.equals("none") ? NO_TTL : Math.round(Double.parseDouble(ttl) / DAY_SECONDS));
    }
}
