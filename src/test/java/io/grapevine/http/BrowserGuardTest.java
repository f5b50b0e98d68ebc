package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Route;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests of browsers are refused, and by which headers. {@link ForeignPagesIT} uses a real browser. */
class BrowserGuardTest {

    private static final String BROWSER = "Accept-Language: en";
    private static final String OTHER_SITE = "Sec-Fetch-Site: cross-site";

    @AutoClose
    private static ServedNode node = ServedNode.start();

    /** Sends a request with exactly these headers. */
    private static String request(String method, String target, String... headers) {
        return method + " " + target + " HTTP/1.1\r\nContent-Length: 0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
    }

    private static String answer(String method, String target, String... headers) throws IOException {
        try (RawClient raw = node.raw()) {
            return raw.send(request(method, target, headers)).response();
        }
    }

    private static int status(String method, String target, String... headers) throws IOException {
        try (RawClient raw = node.raw()) {
            return Integer.parseInt(raw.send(request(method, target, headers)).head().substring(9, 12));
        }
    }

    // ---- the host that the request names

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.1:8001", "10.1.2.3:80", "[::1]", "[::1]:8001", "[FE80::1]", "localhost", "localhost:8001",
            "LocalHost:1", "localhost.", "localhost.:8001", "shop.localhost", "0.0.0.0:8001"})
    void aBrowserReachesANodeOnLoopbackByAddressAndAsLocalhost(String host) throws IOException {
        assertThat(status("GET", "/v1/entries/nobody", "Host: " + host, BROWSER)).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example", "evil.example:8001", "localhost.evil.example", "127.0.0.1.evil.example", "evil-localhost",
            "1.2.3.4.5", "0x7f.1"})
    void refusesABrowserThatUsesAnotherName(String host) throws IOException {
        node.put("/v1/entries/secret", "s3cret");
        for (String browser : List.of("Accept-Language: de-DE,de;q=0.9", "Accept-Language: *", "Accept-Language:",
                "Origin: http://" + host, "Sec-Fetch-Site: same-origin")) {
            assertThat(answer("GET", "/v1/entries/secret", "Host: " + host, browser)).doesNotContain("s3cret")
                    .startsWith("HTTP/1.1 421 Misdirected Request\r\n").contains("'" + host + "'; allowed: localhost, ", "http.hosts");
        }
        assertThat(status("PUT", "/v1/entries/secret", "Host: " + host, BROWSER)).isEqualTo(421);
        assertThat(node.get("/v1/entries/secret").body()).isEqualTo("s3cret");
    }

    @Test
    void theHostInTheTargetCountsForMoreThanTheHeader() throws IOException {
        assertThat(status("GET", "http://evil.example/v1/entries/nobody", "Host: localhost", BROWSER)).isEqualTo(421);
        assertThat(status("GET", "http://localhost:1/v1/entries/nobody", "Host: localhost:1", BROWSER)).isEqualTo(404);
        assertThat(status("GET", "http://evil.example?/localhost", "Host: localhost", BROWSER)).isEqualTo(421);
    }

    @Test
    void overHttp2TheAuthorityIsTheHost() {
        HttpClient client = node.vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
        for (String host : new String[] {"evil.example", "localhost"}) {
            RequestOptions options = new RequestOptions().setServer(SocketAddress.inetSocketAddress(node.port(), "127.0.0.1"))
                    .setHost(host).setPort(8001).setURI("/v1/entries/nobody").putHeader("Accept-Language", "en");
            HttpClientResponse response = ServedNode.await(client.request(options).compose(request -> request.send()));
            assertThat(response.version()).isEqualTo(HttpVersion.HTTP_2);
            assertThat(response.statusCode()).isEqualTo(host.equals("localhost") ? 404 : 421);
        }
        ServedNode.await(client.close());
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, Cache.Example, 404", "127.0.0.1, cache.example.:80, 404", "127.0.0.1, localhost, 404",
            "127.0.0.1, 10.1.2.3, 404", "127.0.0.1, evil.example, 421", "127.0.0.1, a.cache.example, 421",
            "0.0.0.0, cache.example, 404", "0.0.0.0, evil.example, 421"})
    void aBrowserMayUseTheNamesInTheConfig(String listensOn, String host, int status) throws IOException {
        HttpSettings settings = new HttpSettings(listensOn, 0, 0).withHosts(List.of("other.example", "cache.EXAMPLE"));
        try (ServedNode other = ServedNode.start(settings, true); RawClient raw = other.raw()) {
            assertThat(raw.send(request("GET", "/v1/entries/nobody", "Host: " + host, BROWSER)).head()).startsWith("HTTP/1.1 " + status);
        }
    }

    /** Pages use 0.0.0.0 as another name of loopback, for which browsers send no Sec-Fetch-Site. */
    @Test
    void refusesChangesByABrowserToTheUnspecifiedAddress() throws IOException {
        node.put("/v1/entries/picture", "v");
        for (String host : List.of("0.0.0.0", "0.0.0.0:8001", "[::]:8001")) {
            assertThat(status("GET", "/delete/picture", "Host: " + host, BROWSER)).isEqualTo(421);
            assertThat(status("GET", "/get/picture", "Host: " + host, BROWSER)).isEqualTo(200);
        }
        assertThat(status("GET", "/delete/picture", "Host: 0.0.0.0")).isEqualTo(200);
    }

    /** A proxy on the same machine may pass on the name that its client used. */
    @Test
    void programsMayUseAnyName() throws IOException {
        assertThat(status("GET", "/v1/entries/nobody", "Host: shop.example")).isEqualTo(404);
        assertThat(status("PUT", "/v1/entries/program", "Host: shop.example", "X-Forwarded-For: 10.1.1.1")).isEqualTo(201);
        // The headers that fetch of Node.js sends.
        assertThat(status("PUT", "/v1/entries/node-js", "Host: shop.example", "Accept-Language: *", "Sec-Fetch-Mode: cors"))
                .isEqualTo(201);
    }

    @Test
    void acceptsAnyNameWhenListeningOnAllAddresses() {
        HttpSettings everywhere = new HttpSettings("0.0.0.0", 0, 0);
        try (ServedNode other = ServedNode.start(everywhere, true)) {
            assertThat(other.get("/v1/entries/nobody", "Host", "grapevine.shop.svc", "Accept-Language", "en").status()).isEqualTo(404);
            assertThat(other.get("/disconnect", "Host", "grapevine.shop.svc", "Origin", "http://evil.example").status()).isEqualTo(403);
        }
    }

    // ---- the site that sent the request

    /** Lists a request that changes something for each route. A new route has to be added here. */
    private static String changing(Route route) {
        return switch (route) {
            case ENTRY -> "PUT, PATCH, POST, DELETE";
            case CACHE, BLOB -> "PUT, DELETE";
            case ATOMIC, LOCK -> "PUT, POST, DELETE";
            case TOUCH, REFRESH, REFRESH_ALL, CLUSTER_CONNECT, CLUSTER_DISCONNECT, CLUSTER_FORGET, CLUSTER_RECOVER, RELOAD, RESTORE,
                    VOTERS_RECOVER, VOTERS_CHOOSE, VOTERS_REMOVE,
                    VERIFY, SET, REDIS -> "POST";
            case COUNTER, BATCH_PUT, BATCH_DELETE -> "POST";
            case BATCH_GET -> "";
            case ENTRIES -> "DELETE";
            case DELETE -> "GET, DELETE";
            case REDIS_COMMAND -> "GET, POST";
            // A feed changes nothing, but takes the place of another client.
            case ROOT, LOCAL_CACHE, DISCONNECT, CHANGES -> "GET";
            case CLUSTER, MEMBERS, EXPLAIN, HISTORY, LOG_CHECKPOINT, LOG_KEY, LOG_TILE, BLOBS, BLOB_AVAILABILITY, LIVE, READY, METRICS, GET,
                    VOTERS_ABANDONED, BACKUP, DOCTOR, ATOMIC_KEYS, LOCKS, CONTRIBUTIONS, ACCESS, CLIENTS, LOAD, USAGE, CONSOLE, CONSOLE_FILE, UNLISTED -> "";
            case PREFIXES, HOT_KEYS, CLIENT_RATES, COMMAND_RATES, SLOW_LOG, MONITOR, OPEN_API -> "";
            case CACHE_MEMBERS -> "PUT, DELETE";
        };
    }

    @ParameterizedTest
    @EnumSource(Route.class)
    void refusesChangesByPagesOfOtherSites(Route route) throws IOException {
        String path = route.template().replaceFirst("\\{.*}", "k").replace("unlisted", "/unlisted");
        List<String> refused = new ArrayList<>();
        for (String method : List.of("GET", "HEAD", "PUT", "PATCH", "POST", "DELETE", "OPTIONS")) {
            if (route.allow().contains(method) && status(method, path, "Host: localhost", OTHER_SITE) == 403) {
                refused.add(method);
            }
        }
        assertThat(String.join(", ", refused)).isEqualTo(changing(route));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
        // Sec-Fetch-Site | Origin              | X-Forwarded-Host             | status
        "same-site        | -                   | -                            | 403",
        "cross-site       | http://localhost:1  | -                            | 403",
        "of-the-future    | -                   | -                            | 403",
        "same-origin      | http://evil.example | -                            | 201",
        "none             | -                   | -                            | 201",
        "-                | -                   | -                            | 201",
        "-                | null                | -                            | 403",
        "-                | http://evil.example | -                            | 403",
        "-                | http://localhost    | -                            | 403",
        "-                | http://localhost:2  | -                            | 403",
        "-                | http://localhost:1  | -                            | 201",
        "-                | http://LOCALHOST:1  | -                            | 201",
        "-                | http://shop.example | shop.example                 | 201",
        "-                | https://shop.example | proxy.example, shop.example:443 | 201",
        "-                | http://shop.example:80 | shop.example              | 201",
        "-                | http://shop.example:9 | shop.example               | 201",
        "-                | http://shop.example | shop.example:9               | 403",
        "-                | http://shop.example | proxy.example                | 403"})
    void whoseAPageIsTheBrowserSays(String site, String origin, String forwardedHost, int status) throws IOException {
        List<String> headers = new ArrayList<>(List.of("Host: localhost:1", BROWSER));
        if (site != null) {
            headers.add("Sec-Fetch-Site: " + site);
        }
        if (origin != null) {
            headers.add("Origin: " + origin);
        }
        if (forwardedHost != null) {
            headers.add("X-Forwarded-Host: " + forwardedHost);
        }
        node.delete("/v1/entries/whose");
        assertThat(status("PUT", "/v1/entries/whose", headers.toArray(String[]::new))).isEqualTo(status);
        assertThat(node.get("/v1/entries/whose").status()).isEqualTo(status == 201 ? 200 : 404);
    }

    @Test
    void aPageMayLinkToThePageOfANodeButNotConnectIt() throws IOException {
        node.get("/disconnect");
        assertThat(answer("GET", "/", "Host: localhost", OTHER_SITE, "Accept: text/html,*/*;q=0.8")).contains("<h1>Grapevine</h1>");
        assertThat(status("GET", "/", "Host: localhost", OTHER_SITE, "Accept: image/avif,*/*;q=0.8")).isEqualTo(403);
        assertThat(node.get("/disconnect").status()).as("still disconnected").isEqualTo(404);
        node.get("/");
    }

    /** A link in a mail would be enough to run one, and without HTTPS a browser does not say for which page it asks. */
    @ParameterizedTest
    @ValueSource(strings = {BROWSER, "Sec-Fetch-Site: none", "Sec-Fetch-Site: same-origin"})
    void noBrowserRunsARedisCommandInThePath(String browser) throws IOException {
        assertThat(answer("GET", "/v1/redis/flushall", "Host: localhost", browser)).startsWith("HTTP/1.1 403 ").contains("allowed: POST");
        assertThat(status("POST", "/v1/redis/flushall", "Host: localhost", browser)).as("this node has no such commands").isEqualTo(404);
        assertThat(status("GET", "/v1/redis/flushall", "Host: localhost")).isEqualTo(404);
    }

    /** Browsers send WebSocket handshakes without Sec-Fetch-Site. */
    @Test
    void refusesWebSocketHandshakesOfOtherSites() throws IOException {
        assertThat(status("GET", "/disconnect", "Host: localhost", BROWSER, "Origin: http://evil.example", "Connection: Upgrade",
                "Upgrade: websocket", "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo(403);
    }

    // ---- the error messages

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "DELETE | /v1/entries/a  | application/problem+json | {'type':'about:blank','title':'Forbidden','status':403,'detail':'#'}",
        "DELETE | /cache/a       | application/json         | {'error':'#'}",
        "GET    | /delete/a      | application/json         | {'data':null,'message':'#','success':false}"})
    void refusesInTheWordsOfTheSurfaceThatWasAsked(String method, String path, String type, String body) throws IOException {
        String answer = answer(method, path, "Host: localhost", "Origin: http://evil.example/\u009b<");
        assertThat(answer).startsWith("HTTP/1.1 403 Forbidden\r\n").contains("\r\ncontent-type: " + type + "\r\n");
        String detail = "a web page of 'http://evil.example/?<' asked for " + method + " " + path.replaceFirst("/a$", "/{key}")
                + ", which changes something; allowed: programs such as curl, the browser's address bar,"
                + " pages of the origins in http.origins, and pages from the node's own"
                + " host, which a proxy names in X-Forwarded-Host";
        assertThat(answer).endsWith("\r\n\r\n" + body.replace('\'', '"').replace("#", detail.replace("\"", "'")));
    }

    @Test
    void theNextRequestOfTheConnectionIsAnswered() throws IOException {
        try (RawClient raw = node.raw()) {
            raw.request("PUT", "/v1/entries/long", OTHER_SITE, "Content-Length: 50000").send("x".repeat(50_000));
            assertThat(raw.status()).isEqualTo(403);
            assertThat(raw.request("GET", "/v1/entries/long").status()).isEqualTo(404);
        }
    }

    // ---- response headers for browsers

    @ParameterizedTest
    @ValueSource(strings = {"/v1/entries/<page>", "/v1/entries/<nobody>", "/v1/entries", "/v1/explain/<page>", "/v1/cluster", "/cache/<page>",
            "/cache/members", "/get/<page>", "/get/<nobody>", "/<nothing>", "/v1/entries?limit=<b>", "/delete/<page>"})
    void marksAllResponsesWithBodiesAsUntrusted(String path) {
        String target = path.replace("<", "%3C").replace(">", "%3E");
        for (String browser : List.of("", "en")) {
            node.send(HttpMethod.PUT, "/v1/entries/%3Cpage%3E", Buffer.buffer("<script>alert(1)</script>"), "Content-Type", "text/html");
            ServedNode.Answer answer = browser.isEmpty() ? node.get(target) : node.get(target, "Accept-Language", browser);
            assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(answer.header("Content-Security-Policy")).isEqualTo("sandbox");
        }
    }
}
