package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that clients lose no request when a node stops. */
@Slow
class StopTest {

    private static final String CLOSE = "\r\nconnection: close\r\n";

    private final ServedNode node = ServedNode.start();

    @AfterEach
    void close() {
        node.close();
    }

    /** Connects a client that has sent half of a request, so that the node has to wait for it. */
    private RawClient slowClient() throws IOException {
        RawClient slow = node.raw();
        slow.request("PUT", "/v1/entries/slow", "Content-Length: 4").send("la");
        node.get("/health/live");
        return slow;
    }

    /** Sends requests until a response ends the connection. Other event loops may start to do so a moment later. */
    private static String lastAnswer(RawClient client, String request) throws IOException {
        String answer = client.send(request).response();
        for (int i = 0; i < 100 && !answer.contains(CLOSE); i++) {
            answer = client.send(request).response();
        }
        assertThat(answer).contains(CLOSE);
        return answer;
    }

    @Test
    void theNextResponseEndsTheConnection() throws IOException {
        try (RawClient slow = slowClient(); RawClient reads = node.raw(); RawClient writes = node.raw()) {
            assertThat(reads.request("GET", "/v1/entries/a").response()).doesNotContain(CLOSE);
            assertThat(writes.send(RawClient.put("a", "v")).response()).doesNotContain(CLOSE);
            Future<Void> closing = node.endpoint.close(node.vertx);
            assertThat(lastAnswer(reads, "GET /v1/entries/a HTTP/1.1\r\nHost: h\r\n\r\n")).startsWith("HTTP/1.1 200 ").endsWith("v");
            assertThat(lastAnswer(writes, RawClient.put("a", "v"))).startsWith("HTTP/1.1 204 ");
            assertThat(reads.isClosed()).isTrue();
            assertThat(writes.isClosed()).isTrue();
            assertThat(closing.isComplete()).isFalse();
            assertThat(slow.send("st").status()).isEqualTo(201);
            ServedNode.await(closing);
        }
    }

    @Test
    void theLastOfSeveralPipelinedResponsesEndsTheConnection() throws IOException {
        try (RawClient slow = slowClient(); RawClient pipelines = node.raw()) {
            pipelines.send(RawClient.put("a", "v")).status();
            Future<Void> closing = node.endpoint.close(node.vertx);
            try (RawClient told = node.raw()) {
                assertThat(told.request("GET", "/health/live").response()).contains(CLOSE);
            }
            String get = "GET /v1/entries/a HTTP/1.1\r\nHost: h\r\n\r\n";
            String page = "GET /v1/entries?prefix=a HTTP/1.1\r\nHost: h\r\n\r\n";
            pipelines.send((get + RawClient.put("a", "w") + page).repeat(20));
            for (int i = 0; i < 59; i++) {
                assertThat(pipelines.response()).startsWith("HTTP/1.1 20").doesNotContain(CLOSE);
            }
            assertThat(pipelines.response()).startsWith("HTTP/1.1 200 ").contains(CLOSE);
            assertThat(pipelines.isClosed()).isTrue();
            slow.send("st").status();
            ServedNode.await(closing);
        }
    }

    @Test
    void answersNewConnectionsOnceDuringTheShutdown() throws IOException {
        try (RawClient slow = slowClient()) {
            Future<Void> closing = node.endpoint.close(node.vertx);
            for (int i = 0; i < 3; i++) {
                try (RawClient other = node.raw()) {
                    assertThat(other.request("GET", "/health/live").response()).contains(CLOSE).endsWith("{\"status\":\"live\"}");
                    assertThat(other.isClosed()).isTrue();
                }
            }
            // The connection closes after half a second, which is short on a busy machine.
            await().atMost(Patience.TIME).ignoreExceptions()
                    .until(() -> node.sendOverHttp2(HttpMethod.GET, "/health/live", Buffer.buffer()).status() == 200);
            slow.send("st").status();
            ServedNode.await(closing);
        }
    }

    /** Includes connections on which no request was sent. */
    @Test
    void idleConnectionsAreClosed() throws IOException {
        Future<Void> closing;
        try (RawClient idle = node.raw(); RawClient unused = node.raw()) {
            idle.request("GET", "/health/live").status();
            closing = node.endpoint.close(node.vertx);
            assertThat(idle.isClosed()).isTrue();
            assertThat(unused.isClosed()).isTrue();
        }
        ServedNode.await(closing);
    }

    /** Requests that were sent before GOAWAY are answered, and the client sends no more on this connection. */
    @Test
    void http2ClientsGetGoAway() throws Exception {
        HttpClient client = node.vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false).setDefaultPort(node.port()));
        CompletableFuture<Long> goAway = new CompletableFuture<>();
        Promise<Buffer> received = Promise.promise();
        Future<Integer> upload = client.request(HttpMethod.PUT, "/v1/entries/slow").compose(request -> {
            request.connection().goAwayHandler(away -> {
                goAway.complete(away.getErrorCode());
                request.end("st");
            });
            request.setChunked(true).write("la");
            // The node answers it after what was sent before.
            request.connection().ping(Buffer.buffer("12345678")).onComplete(received);
            return request.response().map(response -> response.statusCode());
        });
        ServedNode.await(received.future());
        Future<Void> closing = node.endpoint.close(node.vertx);
        assertThat(goAway.get(Patience.SECONDS, TimeUnit.SECONDS)).isZero();
        assertThat(ServedNode.await(upload)).isEqualTo(201);
        ServedNode.await(closing);
        client.close();
    }

    @Test
    void aDrainSendsGoAwayAndKeepsServing() throws Exception {
        HttpClient client = node.vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false).setDefaultPort(node.port()));
        CompletableFuture<Long> goAway = new CompletableFuture<>();
        ServedNode.await(client.request(HttpMethod.GET, "/health/live").compose(request -> {
            request.connection().goAwayHandler(away -> goAway.complete(away.getErrorCode()));
            return request.send().compose(response -> response.body());
        }));
        node.endpoint.drain();
        assertThat(goAway.get(Patience.SECONDS, TimeUnit.SECONDS)).isZero();
        assertThat(ServedNode.await(client.request(HttpMethod.GET, "/health/live").compose(request -> request.send()))
                .statusCode()).isEqualTo(200);
        client.close();
    }

    /** A client that sends requests without a pause gets a last response at once, and cannot connect again. */
    @Test
    void busyClientsLoseNothing() throws Exception {
        List<CompletableFuture<String>> ends = new ArrayList<>();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        for (int i = 0; i < 8; i++) {
            String key = "busy" + i;
            CompletableFuture<String> end = new CompletableFuture<>();
            ends.add(end);
            new Thread(() -> {
                try (RawClient client = node.raw()) {
                    String answer = "";
                    while (!answer.contains(CLOSE)) {
                        answer = client.send(RawClient.put(key, "v")).response();
                        begun.complete(null);
                    }
                    end.complete("told");
                } catch (IOException | RuntimeException e) {
                    end.complete(e.toString());
                }
            }).start();
        }
        begun.get(Patience.SECONDS, TimeUnit.SECONDS);
        ServedNode.await(node.endpoint.close(node.vertx));
        for (CompletableFuture<String> end : ends) {
            assertThat(end.get(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo("told");
        }
    }
}
