package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crowds of clients that stall in a request, or do not read, need more memory than a small node has. Some wait, none breaks, and others are served
 * meanwhile.
 */
final class ClientCrowdIT {

    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final int HASH_BYTES = 10_000_000;
    /** What a stalled upload has still to send. */
    private static final int HELD_BACK = 10;

    /**
     * Clients that all do the same.
     *
     * @param heldBack how many bytes of the request they send only when all have begun
     * @param answer how it begins
     * @param answerBytes how long it is at least
     */
    private record Crowd(int size, boolean overHttp, String request, int heldBack, String answer, int answerBytes) {}

    private static String command(String... words) {
        return RespClient.command(List.of(words));
    }

    private static String http(String method, String path, String body) {
        return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @ParameterizedTest
    @ValueSource(strings = {"epoll", "io_uring", "nio"})
    void uploadsAndLongRepliesWait(String transport, @TempDir Path directory) throws Exception {
        try (SmallNode node = new SmallNode(directory, List.of(), Map.of("GRAPEVINE_TRANSPORT", transport))) {
            fill(node);
            serve(node, new Crowd(200, false, command("SET", "upload", MEGABYTE), HELD_BACK, "+OK", 5),
                    new Crowd(100, true, http("PUT", "/v1/entries/upload", MEGABYTE), HELD_BACK, "HTTP/1.1 20", 12));
            serve(node, new Crowd(20, false, command("HGETALL", "hash"), 0, "*2000\r\n", HASH_BYTES),
                    new Crowd(60, true, http("GET", "/v1/entries/upload", "").repeat(10), 0, "HTTP/1.1 200", 10_000_000));
            assertThat(node.process.output()).doesNotContain("ERROR");
        }
    }

    @Test
    void transactionsScriptsAndCommandsOverHttpWait(@TempDir Path directory) throws Exception {
        try (SmallNode node = new SmallNode(directory, List.of(), Map.of()); RespClient client = node.client()) {
            fill(node);
            serve(node, new Crowd(30, false, command("MULTI") + command("SET", "upload", MEGABYTE).repeat(10) + command("EXEC"), HELD_BACK, "+OK", 150));
            serve(node, new Crowd(15, false, command("MULTI") + command("HGETALL", "hash") + command("INCR", "runs") + command("EXEC"), 0, "+OK", HASH_BYTES),
                    new Crowd(15, false, command("EVAL", "redis.call('incr', 'runs') return redis.call('hgetall', 'hash')", "0"), 0, "*2000\r\n", HASH_BYTES));
            assertThat(client.run("GET runs")).as("no write is repeated").isEqualTo("\"30\"");
            serve(node, new Crowd(15, true, http("GET", "/v1/redis/hgetall/hash", ""), 0, "HTTP/1.1 200", HASH_BYTES));
            assertThat(node.process.output()).doesNotContain("ERROR");
        }
    }

    @Test
    void subscribersShareALongMessage(@TempDir Path directory) throws IOException {
        List<RespClient> subscribers = new ArrayList<>();
        try (SmallNode node = new SmallNode(directory, List.of(), Map.of()); RespClient publisher = node.client()) {
            for (int i = 0; i < 60; i++) {
                subscribers.add(new RespClient(connect(node.redisPort)));
                subscribers.get(i).run("SUBSCRIBE news");
            }
            for (int i = 0; i < 7; i++) {
                assertThat(publisher.ask("PUBLISH", "news", MEGABYTE)).isEqualTo(":60");
            }
            for (RespClient subscriber : subscribers) {
                for (int i = 0; i < 7; i++) {
                    assertThat(subscriber.reply().length()).isGreaterThan(MEGABYTE.length());
                }
            }
        } finally {
            closeAll(subscribers);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void clientsLeaveDescriptorsForHealthChecksAndSnapshots(@TempDir Path directory) throws IOException {
        List<RespClient> crowd = new ArrayList<>();
        try (SmallNode node = new SmallNode(directory, List.of("sh", "-c", "ulimit -n 512 && exec \"$@\"", "sh"), Map.of(), "-XX:ActiveProcessorCount=2");
                RespClient early = node.client()) {
            node.process.awaitOutput("few-descriptors", "512 open files");
            assertThat(early.run("CONFIG GET maxclients")).contains("\"270\"");
            for (int i = 0; i < 600; i++) {
                crowd.add(node.client());
            }
            assertThat(crowd.get(599).reply()).isEqualTo("-ERR max number of clients reached");
            for (int i = 0; i < 300; i++) {
                crowd.add(new RespClient(node.httpPort));
            }
            Patience.soon().ignoreExceptions().until(() -> firstLine(node, "/health/live").equals("HTTP/1.1 200"));
            Patience.soon().ignoreExceptions().until(() -> firstLine(node, "/v1/entries/key").equals("HTTP/1.1 503"));
            List<Path> before = snapshots(directory);
            assertThat(early.run("SET key value")).isEqualTo("+OK");
            Patience.soon().until(() -> !before.containsAll(snapshots(directory)));
            assertThat(node.process.output()).doesNotContain("Too many open files");
            closeAll(crowd);
            Patience.soon().ignoreExceptions().until(() -> firstLine(node, "/v1/entries/key").equals("HTTP/1.1 200"));
        } finally {
            closeAll(crowd);
        }
    }

    private static List<Path> snapshots(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("snapshots"))) {
            return files.filter(file -> file.toString().endsWith(".snapshot")).toList();
        }
    }

    private static String firstLine(SmallNode node, String path) throws IOException {
        try (Socket socket = connect(node.httpPort)) {
            socket.getOutputStream().write(RespClient.bytes(http("GET", path, "")));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
        }
    }

    private static void closeAll(List<RespClient> clients) throws IOException {
        for (RespClient client : clients) {
            client.close();
        }
    }

    private static void fill(SmallNode node) throws IOException {
        try (RespClient client = node.client()) {
            List<String> words = new ArrayList<>(List.of("HSET", "hash"));
            for (int i = 0; i < 1_000; i++) {
                words.addAll(List.of("field-" + i, "v".repeat(HASH_BYTES / 1_000)));
            }
            assertThat(client.send(RespClient.command(words)).reply()).isEqualTo(":1000");
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(65_536);
        socket.setSoTimeout(Patience.MILLIS);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        return socket;
    }

    /** Lets the crowds stall until the node's buffers are full and it has served another client. Then all have to get their answers. */
    private static void serve(SmallNode node, Crowd... crowds) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CountDownLatch goOn = new CountDownLatch(1);
        List<Future<?>> clients = new ArrayList<>();
        try (RespClient other = node.client()) {
            for (Crowd crowd : crowds) {
                byte[] request = RespClient.bytes(crowd.request);
                for (int i = 0; i < crowd.size; i++) {
                    Socket socket = connect(crowd.overHttp ? node.httpPort : node.redisPort);
                    clients.add(threads.submit(() -> {
                        stallAndFinish(socket, crowd, request, goOn);
                        return null;
                    }));
                }
            }
            int most = Stream.of(crowds).mapToInt(Crowd::size).sum();
            Patience.soon().until(() -> node.process.client().metric("grapevine_client_buffers_waiting") > most / 2.0);
            String value = "s".repeat(50_000);
            assertThat(other.ask("SET", "short", value)).isEqualTo("+OK");
            assertThat(other.ask("EVAL", "redis.call('set', 'tiny', 1) return redis.call('strlen', 'short')", "0")).isEqualTo(":50000");
            assertThat(node.process.client().put("short", value)).isEqualTo(204);
            assertThat(node.process.client().get("short")).isEqualTo(value);
            goOn.countDown();
            for (Future<?> client : clients) {
                client.get(Patience.SECONDS, TimeUnit.SECONDS);
            }
            Patience.soon().until(() -> node.process.client().metric("grapevine_client_buffers_bytes") == 0);
        } finally {
            threads.shutdownNow();
        }
    }

    private static void stallAndFinish(Socket socket, Crowd crowd, byte[] request, CountDownLatch goOn) throws IOException, InterruptedException {
        try (socket) {
            socket.getOutputStream().write(request, 0, request.length - crowd.heldBack);
            goOn.await();
            socket.getOutputStream().write(request, request.length - crowd.heldBack, crowd.heldBack);
            InputStream in = new BufferedInputStream(socket.getInputStream(), 65_536);
            assertThat(new String(in.readNBytes(crowd.answer.length()), StandardCharsets.US_ASCII)).isEqualTo(crowd.answer);
            in.skipNBytes(crowd.answerBytes - crowd.answer.length());
        }
    }
}
