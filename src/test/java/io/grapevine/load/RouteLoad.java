package io.grapevine.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.load.LoadClient.Response;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends the {@link LimitCalls} to a node, each alone and then in a crowd of fast and stalled readers.
 *
 * <p>As a program, it takes {@code MINUTES URL...}, fills the nodes, evicting their entries, and calls them in turn.
 * It exits with 1 after any broken or unexpected response. A URL may end in {@code #6379} to name the Redis port.
 * {@code GRAPEVINE_TOKEN} is a token with all rights, and {@code -Dgrapevine.load.only=REGEX} selects calls.
 */
public final class RouteLoad {

    /** What a crowd transfers: more than the client buffers of a default pod. */
    private static final long CROWD_BYTES = 50 << 20;

    private static final int MAX_CROWD = 60;
    private static final int MAX_ERROR_BYTES = 4_096;
    private static final int PROBES = 5;

    private final URI url;
    private final String token;
    private final NodeClient client;

    RouteLoad(String url, String token) {
        this.url = URI.create(url);
        this.token = token;
        String base = "http://" + this.url.getAuthority();
        this.client =
                token.isEmpty() ? new NodeClient(base, Patience.MILLIS) : new NodeClient(base, Patience.MILLIS, token);
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2) {
            System.err.println("usage: RouteLoad MINUTES http://HOST:PORT[#REDIS_PORT]...");
            System.exit(2);
        }
        String token = System.getenv().getOrDefault("GRAPEVINE_TOKEN", "");
        List<RouteLoad> nodes = Stream.of(arguments)
                .skip(1)
                .map(url -> new RouteLoad(url, token))
                .toList();
        List<Call> calls = selected();
        nodes.get(0).fill(1_000);
        long endNanos = System.nanoTime() + (long) (Double.parseDouble(arguments[0]) * 60e9);
        int failures = 0;
        int count = 0;
        // Every call runs at least once, and in the next round on another node.
        for (; count < calls.size() || System.nanoTime() - endNanos < 0; count++) {
            RouteLoad node = nodes.get((count % calls.size() + count / calls.size()) % nodes.size());
            Call call = calls.get(count % calls.size());
            try {
                node.run(call);
            } catch (Exception | AssertionError e) {
                failures++;
                System.out.println("FAILED " + node.url + " " + call + ": " + e);
            }
        }
        System.out.println(count + " calls, " + failures + " failed");
        System.exit(failures == 0 ? 0 : 1);
    }

    static List<Call> selected() {
        String only = ".*(" + System.getProperty("grapevine.load.only", "") + ").*";
        return LimitCalls.all().stream()
                .filter(call -> call.toString().matches(only))
                .toList();
    }

    void fill(int valueBytes) throws Exception {
        long maxBytes = client.cluster().at("/self/maxBytes").asLong();
        for (int i = 0; i <= maxBytes / 1_000_000; i++) {
            sendAlone(LimitCalls.filler(i, valueBytes));
        }
    }

    Response sendAlone(Call call) throws Exception {
        return sendAlone(call, call.encode(token));
    }

    private Response sendAlone(Call call, byte[] request) throws Exception {
        for (Call write : call.needs()) {
            sendAlone(write);
        }
        Response response = send(call, request, () -> true);
        if (response.status() == 503 && !"503".matches(call.statuses()) && !response.hasWaitedInVain()) {
            // After a pause, a member of a cluster first catches up with its peers.
            response = Patience.soon().until(() -> send(call, request, () -> true), next -> next.status() != 503);
        }
        assertThat("" + response.status()).as("%s: %s", call, response).matches(call.statuses());
        return response;
    }

    /** Returns the responses to the crowd. */
    List<Response> run(Call call) throws Exception {
        if (call.isResp() && url.getFragment() == null) {
            return List.of();
        }
        long startNanos = System.nanoTime();
        byte[] request = call.encode(token);
        Response alone = sendAlone(call, request);
        long fitting = Math.max(3, Math.min(MAX_CROWD, CROWD_BYTES / (request.length + alone.length())));
        List<Response> responses = sendTogether(call, request, call.crowd() > 0 ? call.crowd() : (int) fitting);
        Map<Integer, Integer> statuses = new TreeMap<>();
        for (Response response : responses) {
            // Another client may have removed the key, taken the lock or filled the heap.
            assertThat("" + response.status())
                    .as("%s: %s", call, response)
                    .matches(call.statuses() + "|404|409|413|503");
            statuses.merge(response.status(), 1, Integer::sum);
        }
        System.out.printf(
                "%s: %d with %d bytes, crowd %s, %d ms%n",
                call,
                alone.status(),
                alone.length(),
                statuses,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        return responses;
    }

    /** Three in four clients read nothing until the node has answered several health checks. */
    private List<Response> sendTogether(Call call, byte[] request, int size) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch probed = new CountDownLatch(1);
        try {
            List<Future<Response>> clients = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                boolean isFast = i % 4 == 3;
                clients.add(threads.submit(() -> {
                    try {
                        return send(call, request, () -> {
                            begun.countDown();
                            return isFast || probed.await(Patience.SECONDS, TimeUnit.SECONDS);
                        });
                    } finally {
                        begun.countDown();
                    }
                }));
            }
            assertThat(begun.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
            for (int i = 0; i < PROBES; i++) {
                sendAlone(Call.of("probe", "GET /health/live"));
            }
            sendAlone(Call.of("probe", "GET /health/ready").gets("200|503"));
            probed.countDown();
            List<Response> responses = new ArrayList<>();
            for (Future<Response> response : clients) {
                responses.add(response.get(Patience.SECONDS, TimeUnit.SECONDS));
            }
            return responses;
        } finally {
            threads.shutdownNow();
        }
    }

    private Response send(Call call, byte[] request, Callable<Boolean> beforeReading) throws Exception {
        int port = call.isResp() ? Integer.parseInt(url.getFragment()) : url.getPort();
        try (LoadClient connection = new LoadClient(new InetSocketAddress(url.getHost(), port))) {
            if (call.isResp() && !token.isEmpty()) {
                connection.signIn(token);
            }
            connection.send(request);
            assertThat(beforeReading.call()).isTrue();
            Response response = call.isResp() ? connection.readResp() : connection.readHttp();
            if (response.status() >= 400) {
                assertThat(response.length()).as("%s: %s", call, response).isLessThan(MAX_ERROR_BYTES);
            }
            return response;
        }
    }
}
