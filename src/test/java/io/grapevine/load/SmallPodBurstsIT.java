package io.grapevine.load;

import static io.grapevine.http.exchange.HttpSettings.MAX_HTTP2_STREAMS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import io.grapevine.config.MemoryPlan;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.TestCertificate;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A full node with the memory of the smallest pod serves clients that keep to its limits, and survives the others. */
final class SmallPodBurstsIT {

    private static final List<Integer> PORTS = Ports.free(3);
    private static final TestCertificate AUTHORITY = TestCertificate.authority("ca");
    private static final EventLoopGroup LOOP = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    private final Closer open = Closer.create();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        AUTHORITY.issue("pod").write(directory);
        ConfigText config = Pods.config("pod", MemoryPlan.MIN_LIMIT_BYTES, PORTS, List.of());
        config.http()
                .putObject("tls")
                .put("certificate", directory.resolve("tls.crt").toString())
                .put("key", directory.resolve("tls.key").toString())
                .put("optional", true);
        node = Pods.start(MemoryPlan.MIN_LIMIT_BYTES, directory, config, PORTS.get(0));
        node.awaitReady();
        new RouteLoad(node.client().base(), "").fill(20_000);
    }

    @AfterAll
    static void stop() {
        LOOP.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        node.close();
    }

    @AfterEach
    void checkThatAllMemoryIsFree() throws IOException {
        open.close();
        assertThat(node.outputOfItsOwn()).doesNotContain("ERROR", "OutOf");
        Patience.soon().until(() -> node.client().metric("grapevine_client_buffers_bytes") == 0);
    }

    @ParameterizedTest
    @CsvSource({
        // method, connections, requests on each, bytes of the value and of a cookie, Content-Length, TLS
        "PUT,   8, 300,    100,  900, true,  false",
        "PUT,  20, 100,    100,  900, true,  true",
        "PUT,   4, 200,    100, 6000, true,  false",
        "PUT,   4, 250,  20000,    1, true,  true",
        "PUT,   2, 100,  50000,    1, false, false",
        "PUT, 200,   2,  50000,    1, true,  false",
        "PUT,   2,   5, 900000,    1, true,  false",
        "GET,   8, 250,   5000,  900, false, false"
    })
    void anHttp2BurstIsServed(
            String method, int connections, int count, int bytes, int cookieBytes, boolean hasLength, boolean hasTls)
            throws IOException {
        node.client().put("k", "v".repeat(bytes));
        Http2Headers head = BurstClient.head(method, "/v1/entries/k").add("cookie", "c".repeat(cookieBytes));
        if (hasLength) {
            head.addInt("content-length", bytes);
        }
        byte[] body = new byte[method.equals("PUT") ? bytes : 0];
        List<BurstClient> clients = connect(connections, hasTls);

        clients.forEach(client -> client.send(count, head, body));

        clients.forEach(client -> assertServed(client, count));
    }

    @Test
    void longLivedStreamsDoNotBlockAThrottledConnectionAndItsLimitReturns() throws IOException {
        List<BurstClient> clients = connect(3, false);
        Http2Headers blocking =
                BurstClient.head("GET", "/v1/changes?prefix=none").add("cookie", "c".repeat(6_000));
        clients.forEach(client -> client.send(100, blocking, new byte[0]));
        clients.forEach(client -> assertServed(client, 100));
        clients.forEach(client -> client.send(1, BurstClient.head("GET", "/health/live"), new byte[0]));
        clients.forEach(client -> assertServed(client, 1));
        BurstClient last = Collections.min(clients, Comparator.comparingLong(BurstClient::maxStreams));
        assertThat(last.maxStreams()).isLessThan(MAX_HTTP2_STREAMS);

        clients.stream().filter(client -> client != last).forEach(BurstClient::close);

        Patience.soon().until(() -> last.maxStreams() == MAX_HTTP2_STREAMS);
    }

    /** The incomplete bodies would take 60 MB. */
    @Test
    void uploadsThatIgnoreLowerLimitsAndStallAreRefused() throws IOException {
        List<Http2Client.Stream> uploads = new ArrayList<>();
        byte[] body = new byte[100_000];
        for (int i = 0; i < 4; i++) {
            Http2Client client = open.register(new Http2Client(PORTS.get(0)));
            try {
                for (int stream = 0; stream < 250; stream++) {
                    Http2Client.Stream upload = client.request("PUT /v1/entries/k", true, "content-length", "100000");
                    uploads.add(upload);
                    client.accept(upload, 1);
                    client.send(upload, body, 60_000);
                }
            } catch (SocketException | EOFException e) {
                // The node disconnects a client that does not read its refusals.
            }
        }

        assertThat(uploads.stream().map(upload -> upload.status).distinct()).contains(503);
        BurstClient other = connect(1, false).get(0);
        other.send(10, BurstClient.head("PUT", "/v1/entries/k"), new byte[100]);
        assertServed(other, 10);
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "100, 1", "100000, 0", "1000000, 2"})
    void anMsetJustBelowItsLimitIsStored(int valueBytes, int countInTransaction) throws IOException {
        try (RespClient client = new RespClient(PORTS.get(1))) {
            int bytes = msetLimit(countInTransaction > 0) / 100 * 98;
            String prefix = valueBytes + "/" + countInTransaction + "/";
            if (countInTransaction == 0) {
                assertThat(client.ask(mset(prefix, bytes, valueBytes))).isEqualTo("+OK");
            } else {
                client.run("MULTI");
                for (int i = 0; i < countInTransaction; i++) {
                    assertThat(client.ask(mset(prefix + i, bytes, valueBytes))).isEqualTo("+QUEUED");
                }
                assertThat(client.run("EXEC")).startsWith("[+OK").doesNotContain("-");
            }
        }
    }

    /** Reads the limit from the refusal of a longer command. */
    private static int msetLimit(boolean isInTransaction) throws IOException {
        try (RespClient client = new RespClient(PORTS.get(1))) {
            client.run(isInTransaction ? "MULTI" : "PING");
            String refusal = client.ask(mset("refused", 15_000_000, 1_000_000));
            return Integer.parseInt(refusal.replaceFirst(".*more than (\\d+) bytes.*", "$1"));
        }
    }

    private static String[] mset(String prefix, int totalBytes, int valueBytes) {
        List<String> words = new ArrayList<>(List.of("MSET"));
        String value = "v".repeat(valueBytes);
        // The key, the framing, and what the limit charges for each argument.
        int overheadBytes = prefix.length() + 21 + 2 * 128;
        for (int rest = totalBytes; rest > overheadBytes; rest -= valueBytes + overheadBytes) {
            words.add(prefix + words.size());
            words.add(value.substring(0, Math.min(valueBytes, rest - overheadBytes)));
        }
        return words.toArray(String[]::new);
    }

    /** Returns when all clients know the usual limits, so that their bursts are as large as they can be. */
    private List<BurstClient> connect(int count, boolean hasTls) throws IOException {
        SslContext tls = hasTls
                ? SslContextBuilder.forClient()
                        .trustManager(AUTHORITY.certificate)
                        .build()
                : null;
        List<BurstClient> clients = Stream.generate(() -> open.register(new BurstClient(LOOP, PORTS.get(0), tls)))
                .limit(count)
                .toList();
        Patience.soon().until(() -> clients.stream().allMatch(client -> client.maxStreams() == MAX_HTTP2_STREAMS));
        return clients;
    }

    private static void assertServed(BurstClient client, int count) {
        if (client.outcomes.size() < count) {
            Patience.soon().until(() -> client.outcomes.size() >= count || !client.isOpen());
        }
        assertThat(client.outcomes.stream().distinct()).as(client.lastJson).isSubsetOf("200", "201", "204");
        assertThat(client.outcomes.size()).isEqualTo(count);
        client.outcomes.clear();
    }
}
