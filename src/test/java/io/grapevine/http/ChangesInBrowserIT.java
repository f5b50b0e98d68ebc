package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Chromium;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page in a real browser follows changes with {@code EventSource}, through the server that the page comes from. */
class ChangesInBrowserIT {

    private static final String TOPIC = "changes in a browser";

    /** Mirrors a prefix with EventSource, and reports what it has. */
    private static final String PAGE = """
            <!doctype html>
            <script>
            const report = text => fetch('/report?text=' + encodeURIComponent(text));
            const entries = new Map();
            function follow() {
              const feed = new EventSource('/v1/changes?prefix=k/&list=true');
              feed.onmessage = event => {
                const change = JSON.parse(event.data);
                switch (change.kind) {
                  case 'reset': entries.clear(); break;
                  case 'removed': case 'expired': case 'evicted': entries.delete(change.key); break;
                  case 'exists': case 'created': case 'replaced': case 'touched': entries.set(change.key, change);
                }
                report(change.kind + ' ' + [...entries.keys()]);
              };
              feed.onerror = () => {
                if (feed.readyState === EventSource.CLOSED) setTimeout(follow, 1000);
              };
            }
            follow();
            </script>
            """;

    @TempDir
    private Path directory;
    private final Queue<String> reports = new ConcurrentLinkedQueue<>();
    private final Set<HttpConnection> feeds = ConcurrentHashMap.newKeySet();
    /** The ports of other nodes, which get the next feeds. */
    private final Queue<Integer> detours = new ConcurrentLinkedQueue<>();
    /** Whether the server makes the node believe that the page was connected to another one. */
    private volatile boolean isElsewhere;
    /** Whether the server refuses the next feed. Browsers do not ask again by themselves then. */
    private volatile boolean isFull;

    @Test
    void aPageMissesNothingOrIsToldSo() {
        Required.orSkip(TOPIC, "grapevine.browser.required", Chromium.missing());
        try (ServedNode node = ServedNode.start(); ServedNode draining = ServedNode.start()) {
            HttpClient toNode = node.vertx.createHttpClient();
            HttpServer server = ServedNode.await(node.vertx.createHttpServer()
                    .requestHandler(request -> answer(request, toNode, node.port())).listen(0, "127.0.0.1"));
            node.put("/v1/entries/k/1", "");
            try (Chromium browser = new Chromium(directory, "app.example", "http://127.0.0.1:" + server.actualPort() + "/")) {
                await().atMost(Patience.TIME).until(() -> reports.contains("listed k/1") || browser.failure().isPresent());
                Required.orSkip(TOPIC, "grapevine.browser.required", browser.failure());
                node.put("/v1/entries/k/2", "");
                awaitKeys("k/1,k/2");

                breakOff();
                node.put("/v1/entries/k/3", "");
                awaitKeys("k/1,k/2,k/3");
                assertThat(reports).containsOnlyOnce("reset ");

                // The browser reconnects by itself, and still has its id.
                draining.endpoint.drain();
                detours.add(draining.port());
                breakOff();
                await().atMost(Patience.TIME).until(detours::isEmpty);
                node.put("/v1/entries/k/3", "again");
                await().atMost(Patience.TIME).until(() -> reports.contains("replaced k/1,k/2,k/3"));
                assertThat(reports).containsOnlyOnce("reset ");

                isElsewhere = true;
                breakOff();
                node.put("/v1/entries/k/4", "");
                awaitKeys("k/1,k/2,k/3,k/4");
                await().atMost(Patience.TIME).until(() -> Collections.frequency(reports, "reset ") == 2);

                isFull = true;
                breakOff();
                node.put("/v1/entries/k/5", "");
                awaitKeys("k/1,k/2,k/3,k/4,k/5");
                await().atMost(Patience.TIME).until(() -> Collections.frequency(reports, "reset ") == 3);
            }
        }
    }

    private void awaitKeys(String known) {
        await().atMost(Patience.TIME).until(() -> reports.stream().anyMatch(report -> report.endsWith(" " + known)));
    }

    private void breakOff() {
        await().atMost(Patience.TIME).until(() -> !feeds.isEmpty());
        for (HttpConnection feed : List.copyOf(feeds)) {
            feeds.remove(feed);
            ServedNode.await(feed.close());
        }
    }

    private void answer(HttpServerRequest request, HttpClient toNode, int port) {
        if (request.path().equals("/")) {
            request.response().putHeader("Content-Type", "text/html").end(PAGE);
        } else if (request.path().equals("/report")) {
            reports.add(request.getParam("text"));
            request.response().end();
        } else if (isFull) {
            isFull = false;
            request.response().setStatusCode(503).end();
        } else {
            Integer detour = request.path().equals("/v1/changes") ? detours.poll() : null;
            passOn(request, toNode, detour == null ? port : detour);
        }
    }

    private void passOn(HttpServerRequest request, HttpClient toNode, int port) {
        if (isElsewhere && request.headers().contains("Last-Event-ID")) {
            isElsewhere = false;
            request.headers().set("Last-Event-ID", "0123456789abcdef-1");
        }
        RequestOptions options = new RequestOptions().setHost("127.0.0.1").setPort(port).setURI(request.uri()).setHeaders(request.headers());
        toNode.request(options).compose(HttpClientRequest::send).onSuccess(answer -> {
            request.response().closeHandler(closed -> answer.request().reset());
            request.response().setStatusCode(answer.statusCode()).headers().setAll(answer.headers());
            answer.pipeTo(request.response());
            if (request.path().equals("/v1/changes")) {
                feeds.add(request.connection());
            }
        });
    }
}
