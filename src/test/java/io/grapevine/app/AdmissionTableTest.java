package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.UnavailableException;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.Route;
import io.grapevine.node.Staleness;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.DistantNodes;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends each kind of request to a real node in each of its states, and compares the answers with
 * {@code admission-table.txt}. That file explains its cells.
 */
@Slow
final class AdmissionTableTest {
    private static final Path TABLE = Path.of("src/test/resources/admission-table.txt");
    private static final List<String> POLICIES = List.of("mark", "refuse");
    private static final int STATE_COUNT = 5;

    /** A line of the table. */
    private record Row(String request, List<String> cells) {
        boolean allows(int from, List<String> answers) {
            return IntStream.range(0, STATE_COUNT)
                    .allMatch(i -> List.of(cells.get(from + i).split("/", -1)).contains(answers.get(i)));
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final List<List<String>> answers = new ArrayList<>();
    private int keyCount;

    AdmissionTableTest() throws IOException {
        for (String line : Files.readAllLines(TABLE)) {
            if (line.contains("|") && !line.startsWith("#")) {
                List<String> parts =
                        Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
                rows.add(new Row(parts.get(0), parts.subList(1, parts.size())));
                answers.add(new ArrayList<>());
            }
        }
    }

    @Test
    void everyMethodOfARouteForKeysHasARow() {
        Set<String> listed = rows.stream()
                .map(row -> row.request.split("[ ?]"))
                .filter(words -> words[1].startsWith("/"))
                .map(words -> words[0] + " " + Route.of(words[1]))
                .collect(Collectors.toSet());

        assertThat(Arrays.stream(Route.values())
                        .filter(Route::usesLocalCopy)
                        .flatMap(route -> route.operations().stream().map(each -> each.method() + " " + route)))
                .isNotEmpty()
                .isSubsetOf(listed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mark", "refuse"})
    void eachRequestGetsTheAnswerOfTheTable(String policy, @TempDir Path directory) throws IOException {
        try (Cluster single = Cluster.of(1, config -> configure(config.name("single"), policy, directory))) {
            single.node(0).driver().run((core, now) -> core.onRestoring());
            askAll(single.node(0));
        }
        List<Integer> ports = Ports.free(6);
        List<Integer> advertised = ports.subList(3, 6);
        try (DistantNodes network = new DistantNodes(ports.subList(0, 3), advertised, 0);
                Cluster cluster = Cluster.empty(3)) {
            for (int index : List.of(0, 1, 2)) {
                cluster.start(config -> {
                    config.gossip().put("advertise", "127.0.0.1:" + advertised.get(index));
                    if (index == 0) {
                        configure(config, policy, directory);
                    }
                    return config.gossipPort(ports.get(index)).seeds(advertised);
                });
            }
            cluster.awaitReady();
            askInEachState(cluster, network);
        }

        int from = POLICIES.indexOf(policy) * STATE_COUNT;
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (!rows.get(i).allows(from, answers.get(i))) {
                differences.add(rows.get(i).request + " | " + String.join(" | ", answers.get(i)));
            }
        }
        assertThat(String.join("\n", differences))
                .as("the rows with other answers")
                .isEmpty();
    }

    private static ConfigText configure(ConfigText config, String policy, Path directory) {
        config.withRedis().blobs(directory).http().put("whenStale", policy);
        config.redis().put("whenStale", policy);
        return config;
    }

    private void askInEachState(Cluster cluster, DistantNodes network) throws IOException {
        GrapevineNode node = cluster.node(0);
        NodeDriver driver = node.driver();
        askWhileFresh(cluster);

        network.cut((from, to) -> from == 0 || to == 0, index -> index == 0);
        soon().until(() ->
                cluster.client(0).aliveCount() == 1 && cluster.client(1).aliveCount() == 2);
        soon().until(() -> staleness(driver) == Staleness.ISOLATED);
        askAll(node);

        // The node misses a value that needs TCP, and then gets only its datagrams back.
        soon().until(() -> isUnmarked(cluster.client(1).must("PUT", "/v1/entries/long", new byte[300_000])));
        network.cut((from, to) -> false, index -> true);
        soon().until(() -> cluster.client(0).aliveCount() == 3 && staleness(driver) == Staleness.CATCHING_UP);
        soon().until(() -> ask(node, "Java increment NEW").equals("behind"));
        askAll(node);

        network.heal();
        node.drain(TimeUnit.HOURS.toNanos(1));
        askWhileFresh(cluster);
    }

    /** On a busy machine, a healthy node may lose its lease for a moment. Such an answer does not count. */
    private void askWhileFresh(Cluster cluster) {
        for (int i = 0; i < rows.size(); i++) {
            String request = rows.get(i).request;
            answers.get(i)
                    .add(soon().until(
                                    () -> ask(cluster.node(0), request),
                                    answer -> !answer.matches(".*\\*|stale|504|closed|MASTERDOWN|NOREPLICAS")));
        }
    }

    private void askAll(GrapevineNode node) throws IOException {
        for (int i = 0; i < rows.size(); i++) {
            answers.get(i).add(ask(node, rows.get(i).request));
        }
    }

    private static Staleness staleness(NodeDriver driver) {
        return driver.staleness().at(driver.nanos());
    }

    private static boolean isUnmarked(NodeClient.Answer answer) {
        return answer.header("Grapevine-Stale") == null;
    }

    private String ask(GrapevineNode node, String template) throws IOException {
        String key = "key" + ++keyCount + "-";
        if (template.contains("OLD")) {
            node.cache().put(key, (template.contains("patch") ? "{}" : "1").getBytes(UTF_8));
        }
        String request = template.replace("OLD", key).replace("NEW", key);
        String[] words = request.split(" ", 2);
        return switch (words[0]) {
            case "Redis" -> askRedis(node, words[1]);
            case "Java" -> askJava(node, words[1].split(" ")[0], key);
            default -> askHttp(node, request);
        };
    }

    /** @param request the method, the target, headers without spaces, and the body */
    private static String askHttp(GrapevineNode node, String request) throws IOException {
        String[] words = request.split(" ", -1);
        StringBuilder head = new StringBuilder(words[0] + " " + words[1] + " HTTP/1.1\r\nHost: localhost\r\n");
        String body = "";
        for (String word : List.of(words).subList(2, words.length)) {
            if (word.equals("patch")) {
                head.append("Content-Type: application/merge-patch+json\r\n");
            } else if (Character.isUpperCase(word.charAt(0))) {
                head.append(word).append("\r\n");
            } else {
                body = word;
            }
        }
        try (Socket socket = new Socket("127.0.0.1", node.http().port())) {
            socket.setSoTimeout(Patience.MILLIS);
            socket.getOutputStream()
                    .write((head + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(UTF_8));
            return cellOf(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
        }
    }

    private static String cellOf(BufferedReader response) throws IOException {
        String status = response.readLine().split(" ", -1)[1];
        boolean isMarked = false;
        for (String line = response.readLine(); !line.isEmpty(); line = response.readLine()) {
            isMarked |= line.toLowerCase(Locale.ROOT).startsWith("grapevine-stale");
        }
        if (!status.equals("503")) {
            return status + (isMarked ? "*" : "");
        }
        StringBuilder body = new StringBuilder();
        for (int next = response.read(); next >= 0 && next != '}'; next = response.read()) {
            body.append((char) next);
        }
        return reasonOf(body.toString());
    }

    private static String reasonOf(String detail) {
        if (detail.contains("whenStale") || detail.contains("conditional write")) {
            return "stale";
        } else if (detail.contains("cannot tell which keys")) {
            return "loading";
        } else if (detail.contains("cannot tell yet")) {
            return "behind";
        }
        return detail.contains("Grapevine-Deadline") ? "late" : "503";
    }

    private static String askRedis(GrapevineNode node, String commands) throws IOException {
        try (RespClient client = new RespClient(node.redis().port())) {
            String reply = "";
            for (String command : commands.split("; ", -1)) {
                reply = client.run(command);
            }
            return reply.startsWith("-") ? reply.substring(1, reply.indexOf(' ')) : "ok";
        } catch (IOException closed) {
            return "closed";
        }
    }

    private static String askJava(GrapevineNode node, String method, String key) {
        try {
            switch (method) {
                case "get" -> node.cache().get(key);
                case "put" -> node.cache().put(key, new byte[1]);
                case "remove" -> node.cache().remove(key);
                case "increment" -> node.cache().increment(key, 1);
                default -> throw new IllegalArgumentException(method);
            }
            return "ok";
        } catch (UnavailableException e) {
            return reasonOf(String.valueOf(e.getMessage()));
        }
    }
}
