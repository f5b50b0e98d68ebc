package io.grapevine.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.http.ServedNode.Answer;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.fast.FastPathEntries;
import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.TlsFiles;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestCertificate;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP port with TLS. BoringSSL serves the first key type, and the JDK the second. */
@Slow
@ParameterizedClass
@ValueSource(strings = {"EC", "Ed25519"})
class TlsTest {

    private static final TestCertificate CA = TestCertificate.authority("ca");
    private static final SSLContext CLIENT = CA.client(null);
    private static final String CLOSE = "\r\nconnection: close\r\n";

    @TempDir
    private Path directory;

    private final List<ServedNode> nodes = new ArrayList<>();
    private final TestCertificate certificate;

    TlsTest(String algorithm) {
        certificate = CA.issue("server", algorithm, Duration.ofDays(30));
    }

    @AfterEach
    void close() {
        nodes.forEach(ServedNode::close);
    }

    private ServedNode start(boolean optional, boolean withClientCa) throws Exception {
        return start(new HttpSettings("127.0.0.1", 0, 0), optional, withClientCa);
    }

    private ServedNode start(HttpSettings settings, boolean optional, boolean withClientCa) throws Exception {
        certificate.write(directory);
        Path clientCa = Files.writeString(directory.resolve("ca.crt"), CA.pem());
        TlsFiles files = new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), withClientCa ? clientCa : null);
        ServedNode node = ServedNode.start(settings, ServerTls.load("alpha", files, optional));
        nodes.add(node);
        return node;
    }

    private static SSLSocket socket(SSLContext context, int port, String... protocols) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(Patience.MILLIS);
        if (protocols.length > 0) {
            socket.setEnabledProtocols(protocols);
        }
        socket.startHandshake();
        return socket;
    }

    private static RawClient client(ServedNode node, String... protocols) throws IOException {
        return new RawClient(socket(CLIENT, node.port(), protocols));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void answersAsWithoutTls(String protocol) throws Exception {
        ServedNode node = start(false, false);
        AtomicInteger ahead = new AtomicInteger();
        node.whenAnswered = () -> {
            if (StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(FastPathEntries.class.getName())))) {
                ahead.incrementAndGet();
            }
        };
        String large = "v".repeat(ServedNode.MAX_VALUE_BYTES);
        try (RawClient raw = client(node, protocol)) {
            assertThat(raw.send(RawClient.put("a", "v")).status()).isEqualTo(201);
            assertThat(raw.request("GET", "/v1/entries/a").response()).endsWith("\r\n\r\nv");
            assertThat(ahead).as("answered ahead of Vert.x").hasValue(2);
            assertThat(raw.request("GET", "/v1/entries?prefix=a").response()).contains("\"key\":\"a\"");
            raw.send((RawClient.put("b", large) + "GET /v1/entries/b HTTP/1.1\r\nHost: h\r\n\r\nGET /health/live HTTP/1.1\r\nHost: h\r\n\r\n").repeat(5));
            for (int i = 0; i < 5; i++) {
                assertThat(raw.status()).isEqualTo(i == 0 ? 201 : 204);
                assertThat(raw.response()).endsWith(large);
                assertThat(raw.response()).endsWith("{\"status\":\"live\"}");
            }
            raw.request("PUT", "/v1/entries/c", "Content-Length: 99999999");
            assertThat(raw.response()).startsWith("HTTP/1.1 413");
            assertThat(raw.isClosed()).isTrue();
        }
    }

    @Test
    void acceptsNoOldVersionOfTls() throws Exception {
        ServedNode node = start(false, false);
        assertThatThrownBy(() -> client(node, "TLSv1.1")).isInstanceOf(SSLException.class);
    }

    /** The client ends its side first, as {@code openssl s_client} does at the end of its input. */
    @Test
    void answersAClientThatSendsNoMore() throws Exception {
        ServedNode node = start(false, false);
        // Only some of the requests arrive in one read with the alert.
        for (int count = 0; count < 20; count++) {
            try (SSLSocket socket = socket(CLIENT, node.port(), "TLSv1.3")) {
                socket.getOutputStream()
                        .write("GET /health/live HTTP/1.1\r\nHost: h\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                socket.shutdownOutput();
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .endsWith("{\"status\":\"live\"}");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void answersCloseNotify(String protocol) throws Exception {
        ServedNode node = start(new HttpSettings("127.0.0.1", 0, 0).withIdleTimeout(9 * Patience.MILLIS), false, false);
        for (String use : List.of("none", "HTTP/1.1", "HTTP/2")) {
            // The TCP connection stays open, so the node sees only the alert.
            try (Socket tcp = new Socket("127.0.0.1", node.port())) {
                tcp.setSoTimeout(Patience.MILLIS);
                SSLSocket tls = (SSLSocket) CLIENT.getSocketFactory().createSocket(tcp, "localhost", 0, false);
                tls.setEnabledProtocols(new String[] {protocol});
                tls.startHandshake();
                if (use.equals("HTTP/2")) {
                    Http2Client client = new Http2Client(tls);
                    client.finish(client.request("GET /health/live", false));
                } else if (use.equals("HTTP/1.1")) {
                    new RawClient(tls).request("GET", "/health/live").response();
                }
                tls.shutdownOutput();

                assertThat(tcp.getInputStream().readAllBytes()).as(use).isNotEmpty();
            }
        }
    }

    @Test
    void closesConnectionsThatStandStill() throws Exception {
        ServedNode node = start(new HttpSettings("127.0.0.1", 0, 0, 200, 60_000, 1_000), false, false);
        assertThat(closesAnIdleConnection(node)).isTrue();
        try (RawClient silent = node.raw()) {
            assertThat(silent.isClosed()).as("before the handshake").isTrue();
        }
        ServedNode patient = start(new HttpSettings("127.0.0.1", 0, 0, 60_000, 200, 1_000), false, false);
        try (RawClient stopped = client(patient)) {
            stopped.request("PUT", "/v1/entries/a", "Content-Length: 4").send("la");
            assertThat(stopped.status()).isEqualTo(408);
        }
    }

    private static boolean closesAnIdleConnection(ServedNode node) {
        try (RawClient idle = client(node)) {
            return idle.isClosed();
        } catch (IOException e) {
            // On a busy machine, a handshake can take so long that it is the node that closes.
            return true;
        }
    }

    private static WebClient webClient(ServedNode node, boolean alpn) {
        return WebClient.create(node.vertx, new WebClientOptions().setSsl(true).setUseAlpn(alpn).setDefaultPort(node.port())
                .setProtocolVersion(alpn ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(CA.pem()))));
    }

    @Test
    void speaksHttp2ToClientsThatAskForIt() throws Exception {
        ServedNode node = start(false, false);
        for (boolean alpn : new boolean[] {true, false}) {
            WebClient client = webClient(node, alpn);
            HttpResponse<Buffer> put = ServedNode.await(client.put("127.0.0.1", "/v1/entries/h").sendBuffer(Buffer.buffer("two")));
            assertThat(put.version()).isEqualTo(alpn ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1);
            assertThat(ServedNode.await(client.get("127.0.0.1", "/v1/entries/h").send()).bodyAsString()).isEqualTo("two");
            client.close();
        }
    }

    /** RFC 9113 §3.2: the upgrade is for connections in clear text. */
    @Test
    void ignoresAnUpgradeToHttp2() throws Exception {
        ServedNode node = start(false, false);
        try (RawClient raw = client(node)) {
            raw.request("GET", "/health/live", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AAMAAABkAAQAAP__");
            assertThat(raw.response()).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void tellsPlainClientsToUseHttps() throws Exception {
        ServedNode node = start(false, false);
        try (RawClient raw = node.raw()) {
            raw.send(RawClient.put("a", "v".repeat(50_000)));
            assertThat(raw.response()).startsWith("HTTP/1.1 400 ").contains("https://");
            assertThat(raw.isClosed()).isTrue();
        }
        long written = node.driver.call((n, now) -> n.map().own().issued());
        assertThat(written).isZero();
    }

    @Test
    void answersBothWhereTlsIsOptional() throws Exception {
        ServedNode node = start(true, false);
        assertThat(node.put("/v1/entries/a", "v").status()).isEqualTo(201);
        assertThat(node.sendOverHttp2(HttpMethod.GET, "/v1/entries/a", Buffer.buffer()).body()).isEqualTo("v");
        try (RawClient raw = client(node)) {
            assertThat(raw.request("GET", "/v1/entries/a").response()).endsWith("\r\n\r\nv");
        }
        ServerTls tls = node.endpoint.tls();
        assertThat(tls).isNotNull();
        assertThat(tls.plainConnections()).isEqualTo(2);
    }

    // ---- client certificates

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void asksForClientCertificates(String protocol) throws Exception {
        ServedNode node = start(true, true);
        try (RawClient known = new RawClient(socket(CA.client(CA.issue("shop")), node.port(), protocol));
                RawClient nobody = client(node, protocol)) {
            assertThat(known.send(RawClient.put("a", "v")).status()).isEqualTo(201);
            assertThat(known.request("GET", "/v1/cluster").status()).isEqualTo(200);
            assertThat(known.request("GET", "/v1/entries/a").response()).endsWith("\r\n\r\nv");
            assertThat(nobody.request("GET", "/health/live").status()).isEqualTo(200);
            assertThat(nobody.request("GET", "/health/ready").status()).isIn(200, 503);
            for (String path : List.of("/v1/entries/a", "/v1/entries", "/v1/cluster", "/metrics", "/cache/a", "/get/a", "/", "/nothing")) {
                assertThat(nobody.request("GET", path).response()).as(path).startsWith("HTTP/1.1 403 ").doesNotContain("\r\n\r\nv");
            }
            assertThat(nobody.send(RawClient.put("a", "w")).status()).isEqualTo(403);
        }
        Answer plain = node.get("/v1/entries/a");
        assertThat(plain.status()).as("without TLS").isEqualTo(403);
        assertThat(plain.body()).contains("http.tls.clientCa");
        // Java sends a certificate only if the server names its issuer.
        SSLContext stranger = CA.client(TestCertificate.authority("ca").issue("shop"));
        assertThatThrownBy(() -> {
            try (RawClient raw = new RawClient(socket(stranger, node.port(), protocol))) {
                raw.request("GET", "/health/live").status();
            }
        }).isInstanceOf(IOException.class);
        Patience.soon().until(() -> requireNonNull(node.endpoint.tls()).refusedClients() == 1);
        WebClient http2 = webClient(node, true);
        assertThat(ServedNode.await(http2.get("127.0.0.1", "/v1/entries/a").send()).statusCode()).isEqualTo(403);
        http2.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void anExpiredClientCertificateEndsItsConnectionsFeedsAndSessions(String protocol) throws Exception {
        ServedNode node = start(false, true);
        TestCertificate own = CA.issue("shop", "EC", Duration.ofSeconds(6));
        expectEnd(node, CA.client(own), protocol, () -> Patience.soon()
                .until(() -> System.currentTimeMillis() > own.certificate.getNotAfter().getTime()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aRemovedAuthorityEndsTheConnectionsOfItsClientsOnly(String protocol) throws Exception {
        ServedNode node = start(false, true);
        ServerTls tls = requireNonNull(node.endpoint.tls());
        TestCertificate other = TestCertificate.authority("other");
        Files.writeString(directory.resolve("ca.crt"), CA.pem() + other.pem());
        tls.reload();
        try (RawClient staying = new RawClient(socket(CA.client(other.issue("till")), node.port(), protocol))) {
            assertThat(staying.request("GET", "/v1/cluster").status()).isEqualTo(200);
            expectEnd(node, CA.client(CA.issue("shop")), protocol, () -> {
                Files.writeString(directory.resolve("ca.crt"), other.pem());
                tls.reload();
            });
            assertThat(staying.request("GET", "/v1/cluster").status()).isEqualTo(200);
        }
    }

    /** The client's context keeps its session, so its last connection tries to resume that. */
    private static void expectEnd(ServedNode node, SSLContext client, String protocol, AutoCloseable validity)
            throws Exception {
        try (RawClient writer = new RawClient(socket(client, node.port(), protocol));
                RawClient follower = new RawClient(socket(client, node.port(), protocol))) {
            assertThat(writer.send(RawClient.put("a", "v")).status()).isEqualTo(201);
            assertThat(follower.request("GET", "/v1/changes").head()).startsWith("HTTP/1.1 200 ");
            validity.close();

            assertThatThrownBy(() -> writer.send(RawClient.put("b", "v")).status()).isInstanceOf(IOException.class);
            Patience.soon().until(() -> node.endpoint.feeds().readers() == 0);
            try (RawClient again = new RawClient(socket(client, node.port(), protocol))) {
                // Java sends no certificate of an issuer that the server does not name.
                assertThat(again.send(RawClient.put("b", "v")).status()).isEqualTo(403);
            } catch (IOException refused) {
                assertThat(refused).isNotInstanceOf(SocketTimeoutException.class);
            }
        }
        assertThat(node.cache.get("b")).isNull();
        assertThat(requireNonNull(node.endpoint.tls()).refusedClients()).isGreaterThanOrEqualTo(2);
    }

    // ---- renewal and stop

    /** Clients that know only the old or the new authority see when each certificate is in use. */
    @Test
    void renewsTheCertificateWhileClientsConnect() throws Exception {
        ServedNode node = start(false, false);
        ServerTls tls = node.endpoint.tls();
        assertThat(tls).isNotNull();
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger answered = new AtomicInteger();
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            clients.add(CompletableFuture.runAsync(() -> {
                while (!over.get()) {
                    try (RawClient raw = client(node)) {
                        assertThat(raw.request("GET", "/health/live").status()).isEqualTo(200);
                        answered.incrementAndGet();
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                }
            }));
        }
        try (RawClient open = client(node)) {
            for (int i = 0; i < 10; i++) {
                CA.issue("server " + i).write(directory);
                int before = answered.get();
                tls.reload();
                while (answered.get() < before + 5 && clients.stream().noneMatch(CompletableFuture::isDone)) {
                    Thread.onSpinWait();
                }
            }
            over.set(true);
            for (CompletableFuture<Void> client : clients) {
                client.get(Patience.SECONDS, TimeUnit.SECONDS);
            }
            assertThat(open.request("GET", "/health/live").status()).as("on an old connection").isEqualTo(200);
        }
        TestCertificate other = TestCertificate.authority("other");
        other.issue("server").write(directory);
        tls.reload();
        assertThatThrownBy(() -> client(node)).isInstanceOf(SSLHandshakeException.class);
        socket(other.client(null), node.port()).close();
    }

    @Test
    void clientsLoseNothingWhenTheNodeStops() throws Exception {
        ServedNode node = start(false, false);
        try (RawClient slow = client(node); RawClient reads = client(node); SSLSocket unused = socket(CLIENT, node.port())) {
            slow.request("PUT", "/v1/entries/slow", "Content-Length: 4").send("la");
            reads.send(RawClient.put("a", "v")).status();
            Future<Void> closing = node.endpoint.close(node.vertx);
            String answer = "";
            for (int i = 0; i < 100 && !answer.contains(CLOSE); i++) {
                answer = reads.request("GET", "/v1/entries/a").response();
            }
            assertThat(answer).startsWith("HTTP/1.1 200 ").contains(CLOSE).endsWith("v");
            assertThat(reads.isClosed()).isTrue();
            try (RawClient late = client(node)) {
                assertThat(late.request("GET", "/health/live").response()).contains(CLOSE);
            }
            InputStream rest = unused.getInputStream();
            assertThat(rest.read()).as("closed with close_notify").isEqualTo(-1);
            assertThat(slow.send("st").status()).isEqualTo(201);
            ServedNode.await(closing);
        }
    }
}
