package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.access.AccessControl;
import io.grapevine.access.LimitSettings;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** No temporary refusal ends an {@code EventSource}. {@link ChangesInBrowserIT} has a real browser. */
final class EventSourceRetryTest {

    private static final String SHOP = "https://shop.example";
    private static final String EVENTS = "text/event-stream";
    private static final HttpSettings SETTINGS = new HttpSettings("127.0.0.1", 0, 0).withOrigins(List.of(SHOP));

    @Test
    void aDrainingNodeAsksForAReconnect() throws IOException {
        try (ServedNode node = ServedNode.start(SETTINGS, true)) {
            node.endpoint.drain();

            assertReconnects(follow(node.port(), "", EVENTS), "stopping");
            assertThat(follow(node.port(), "", "*/*")).startsWith("http/1.1 503");
            assertThat(follow(node.port(), "?after=x", EVENTS)).startsWith("http/1.1 400");
        }
    }

    @Test
    void aStartingNodeAsksForAReconnect() throws IOException {
        try (ServedNode node = ServedNode.start()) {
            HttpEndpoint starting = new HttpEndpoint(SETTINGS, null);
            int port = ServedNode.await(starting.open(node.vertx, 1));
            try {
                assertReconnects(follow(port, "", EVENTS), "starting");
                assertThat(follow(port, "", "*/*")).startsWith("http/1.1 503").contains("grapevine-refused: true");
            } finally {
                ServedNode.await(starting.close(node.vertx));
            }
        }
    }

    @Test
    void aRateLimitAsksForAReconnect() throws Exception {
        try (ServedNode node =
                ServedNode.start(SETTINGS, AccessControl.start(null, new LimitSettings(1, 0), "alpha"))) {
            String limited = Patience.soon()
                    .until(() -> follow(node.port(), "?after=x", EVENTS), text -> !text.startsWith("http/1.1 400"));

            assertReconnects(limited, "too many requests");
        }
    }

    private static String follow(int port, String query, String accept) throws IOException {
        try (RawClient raw = new RawClient(port)) {
            raw.send("GET /v1/changes" + query + " HTTP/1.1\r\nHost: localhost\r\nOrigin: " + SHOP + "\r\nAccept: "
                    + accept + "\r\n\r\n");
            return raw.response().toLowerCase(Locale.ROOT);
        }
    }

    private static void assertReconnects(String response, String reason) {
        assertThat(response)
                .startsWith("http/1.1 200")
                .contains("content-type: " + EVENTS, "no-store", "access-control-allow-origin: " + SHOP)
                .contains("retry: 1000\n: ", reason);
    }
}
