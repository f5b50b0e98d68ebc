package io.grapevine.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.app.NativeTransport;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks a real HTTP server on this machine. */
@Slow
final class HttpUpstreamTest {

    private static final Vertx VERTX = NativeTransport.vertx(new VertxOptions().setEventLoopPoolSize(2));

    private static final int MAX_WAITING = 100;

    private final Queue<String> asked = new ConcurrentLinkedQueue<>();

    @AfterAll
    static void close() {
        await(VERTX.close());
    }

    /** Starts a service, and returns its port. */
    private int serve(Consumer<HttpServerRequest> service) {
        return await(VERTX.createHttpServer().requestHandler(request -> {
            asked.add(request.uri());
            service.accept(request);
        }).listen(0, "127.0.0.1")).actualPort();
    }

    private static HttpUpstream upstream(int port, String path, long timeoutMillis) {
        HttpUpstreamSettings server = new HttpUpstreamSettings("http://127.0.0.1:" + port + path, Map.of("Authorization", "Bearer 123"), Duration.ofMinutes(1), Duration.ofSeconds(5), 100,
                null);
        SourceSettings settings = new SourceSettings("rates/", server, Duration.ofSeconds(1), Duration.ofHours(1), Duration.ZERO, Duration.ofMillis(timeoutMillis), 1 << 20);
        return new HttpUpstream(VERTX, VERTX.getOrCreateContext(), "one", settings, server, MAX_WAITING);
    }

    private static HttpUpstream upstream(int port) {
        return upstream(port, "/v1/{key}", Patience.MILLIS);
    }

    private static UpstreamAnswer load(HttpUpstream upstream, String key) {
        return await(upstream.load(key.getBytes(UTF_8), null));
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.await(Patience.SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    // ---- keys

    @ParameterizedTest
    @CsvSource(delimiter = ' ', value = {
        "EUR /v1/EUR",
        "EUR/USD /v1/EUR%2FUSD",
        "//evil.example/ /v1/%2F%2Fevil.example%2F",
        "a?b=c&d#e /v1/a%3Fb%3Dc%26d%23e",
        "%2f..%2f /v1/%252f..%252f",
        "user@host:80 /v1/user%40host%3A80",
        "é€ /v1/%C3%A9%E2%82%AC",
        "... /v1/...",
        "{key} /v1/%7Bkey%7D"})
    void aKeyBecomesOneSegmentOfThePath(String key, String uri) {
        int port = serve(request -> request.response().end("1"));
        assertThat(load(upstream(port), "rates/" + key).value()).isEqualTo("1".getBytes(UTF_8));
        assertThat(asked).containsExactly(uri);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "../admin", "a/../../admin", "a/..", "..\\admin", "./a"})
    void aKeyThatWouldLeaveThePathIsMissing(String key) {
        int port = serve(request -> request.response().end("1"));
        assertThat(load(upstream(port), "rates/" + key).value()).isNull();
        assertThat(load(upstream(port, "/v1/{+key}", Patience.MILLIS), "rates/" + key).value()).isNull();
        assertThat(asked).isEmpty();
    }

    @Test
    void slashesOfAKeyCanBeThoseOfThePath() {
        int port = serve(request -> request.response().end("1"));
        HttpUpstream upstream = upstream(port, "/files/{+key}?v=1", Patience.MILLIS);
        assertThat(load(upstream, "rates/a b/c?d").value()).isNotNull();
        assertThat(load(upstream, "rates//evil.example/c").value()).isNull();
        assertThat(load(upstream, "rates/a//c").value()).isNull();
        assertThat(asked).containsExactly("/files/a%20b/c%3Fd?v=1");
    }

    @Test
    void whatStandsBesideTheKeyCannotCompleteADotSegment() {
        UrlTemplate url = new UrlTemplate("https://[::1]/v1/.{key}");
        assertThat(url.target(".".getBytes(UTF_8), 0)).isNull();
        assertThat(url.target("a".getBytes(UTF_8), 0)).isEqualTo("/v1/.a");
        assertThat(url.host()).isEqualTo("::1");
        assertThat(url.port()).isEqualTo(443);
        assertThat(new UrlTemplate("http://a:8080/x?of={key}&to=..").target("..a".getBytes(UTF_8), 0)).isEqualTo("/x?of=..a&to=..");
        assertThat(url.target(new byte[] {(byte) 0xff, 0}, 0)).isEqualTo("/v1/.%FF%00");
    }

    // ---- what is kept

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "X-Nothing: 1 | 60000",
        "Cache-Control: public, max-age=10 | 10000",
        "Cache-Control: max-age=\"10\" | 10000",
        "Cache-Control: max-age=7200 | 60000",
        "Cache-Control: max-age=99999999999999999999 | 60000",
        "Cache-Control: max-age=10, s-maxage=20 | 20000",
        "Cache-Control: s-maxage=20; Cache-Control: max-age=10 | 20000",
        "Cache-Control: max-age=10; Age: 4 | 6000",
        "Cache-Control: max-age=10; Age: 11 | 0",
        "Cache-Control: max-age=soon | 0",
        "Cache-Control: No-Store | 0",
        "Cache-Control: no-cache | 0",
        "Cache-Control: private=\"X-User, max-age\", max-age=10 | 0",
        "Set-Cookie: id=7 | 0",
        "Vary: Accept, * | 0",
        "Vary: Accept | 60000",
        "Expires: 0 | 0",
        "Expires: 0; Cache-Control: max-age=10 | 10000",
        "Cache-Control: max-age=1; Cache-Control: max-age=100 | 1000",
        "Cache-Control: s-maxage=2, s-maxage=20 | 2000",
        "Cache-Control: max-age=10; Age: 4, 9 | 6000"})
    void headersSayForHowLong(String headers, long millis) {
        int port = serve(request -> {
            for (String header : headers.split("; ")) {
                request.response().headers().add(header.substring(0, header.indexOf(':')), header.substring(header.indexOf(':') + 2));
            }
            request.response().end("1");
        });
        UpstreamAnswer loaded = load(upstream(port), "rates/EUR");
        assertThat(loaded.value()).isEqualTo("1".getBytes(UTF_8));
        assertThat(loaded.maxAgeMillis()).isEqualTo(millis);
    }

    /** In the three forms of RFC 9110, 5.6.7. */
    @ParameterizedTest
    @ValueSource(strings = {"EEE, dd MMM yyyy HH:mm:ss 'GMT'", "EEEE, dd-MMM-yy HH:mm:ss 'GMT'", "EEE MMM ppd HH:mm:ss yyyy"})
    void datesCountInEachForm(String form) {
        DateTimeFormatter written = DateTimeFormatter.ofPattern(form, Locale.ENGLISH).withZone(ZoneOffset.UTC);
        int port = serve(request -> {
            Instant now = Instant.now();
            boolean isOld = request.uri().endsWith("old");
            request.response().headers().add("Date", written.format(now)).add("Date", written.format(isOld ? now.minusSeconds(3_600) : now));
            request.response().putHeader("Expires", written.format(now.plusSeconds(30)))
                    .putHeader("Cache-Control", isOld ? "max-age=10" : "public").end("1");
        });
        assertThat(load(upstream(port), "rates/new").maxAgeMillis()).isBetween(28_000L, 30_000L);
        assertThat(load(upstream(port), "rates/old").maxAgeMillis()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Sunday, 06-Nov-94 08:49:37 GMT | 784111777", "Sun Nov  6 08:49:37 1994 | 784111777", "Sun, 06 Nov 1994 08:49:37 GMT | 784111777", "0 | ", "tomorrow | "})
    void readsTheDatesOfTheStandard(String text, @Nullable Long seconds) {
        Instant read = HttpDate.read(text, Instant.now());
        assertThat(read).isEqualTo(seconds == null ? null : Instant.ofEpochSecond(seconds));
    }

    /** Only what it has itself replaces what was said with the value. */
    @Test
    void anAnswer304LeavesTheOtherHeadersAsTheyWere() {
        int port = serve(request -> {
            boolean isSame = "\"7\"".equals(request.getHeader("If-None-Match"));
            if (!isSame) {
                request.response().putHeader("Cache-Control", "max-age=2, must-revalidate");
            } else if (request.uri().endsWith("new")) {
                request.response().putHeader("Cache-Control", "max-age=5");
            }
            request.response().putHeader("ETag", "\"7\"").setStatusCode(isSame ? 304 : 200).end(isSame ? "" : "1");
        });
        for (String key : List.of("rates/same", "rates/new")) {
            HttpUpstream upstream = upstream(port);
            UpstreamAnswer first = load(upstream, key);
            assertThat(first.maxAgeMillis()).isEqualTo(2_000);
            assertThat(first.mayBeStale()).isFalse();
            UpstreamAnswer second = await(upstream.load(key.getBytes(UTF_8), first));
            assertThat(second.value()).isSameAs(first.value());
            assertThat(second.maxAgeMillis()).isEqualTo(key.endsWith("new") ? 5_000 : 2_000);
            assertThat(second.mayBeStale()).isEqualTo(key.endsWith("new"));
        }
        assertThat(asked).hasSize(4);
    }

    @Test
    void anAnswer304AboutAnotherValueIsNotTaken() {
        int port = serve(request -> {
            boolean isAsked = request.getHeader("If-None-Match") != null;
            request.response().putHeader("ETag", isAsked ? "\"8\"" : "\"7\"").setStatusCode(isAsked ? 304 : 200).end(isAsked ? "" : "1");
        });
        HttpUpstream upstream = upstream(port);
        assertThat(await(upstream.load("rates/EUR".getBytes(UTF_8), load(upstream, "rates/EUR"))).value()).isEqualTo("1".getBytes(UTF_8));
        assertThat(asked).hasSize(3);
    }

    /** For a 404, and for an answer that leads to another one. */
    @Test
    void whatMayNotBeKeptIsNotKept() {
        int port = serve(request -> {
            boolean isMoved = request.uri().endsWith("moved");
            request.response().putHeader("Cache-Control", request.uri().endsWith("target") ? "max-age=30" : "no-store").putHeader("Location", "target")
                    .setStatusCode(isMoved ? 302 : request.uri().endsWith("none") ? 404 : 200).end("1");
        });
        for (String key : List.of("rates/none", "rates/moved")) {
            assertThat(load(upstream(port), key).maxAgeMillis()).as(key).isZero();
        }
        assertThat(load(upstream(port), "rates/target").maxAgeMillis()).isEqualTo(30_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"max-age=1 | true", "max-age=1, must-revalidate | false", "max-age=1, proxy-revalidate | false", "s-maxage=1 | false"})
    void someAnswersMayNeverBeStale(String cacheControl, boolean mayBeStale) {
        int port = serve(request -> request.response().putHeader("Cache-Control", cacheControl).end("1"));
        assertThat(load(upstream(port), "rates/EUR").mayBeStale()).isEqualTo(mayBeStale);
    }

    @Test
    void whatWasReadIsAskedForByItsTag() {
        int port = serve(request -> {
            boolean isSame = "\"7\"".equals(request.getHeader("If-None-Match"));
            assertThat(request.getHeader("Authorization")).isEqualTo("Bearer 123");
            request.response().putHeader("ETag", "\"7\"").putHeader("Content-Type", "application/json").setStatusCode(isSame ? 304 : 200).end(isSame ? "" : "{}");
        });
        HttpUpstream upstream = upstream(port);
        UpstreamAnswer first = load(upstream, "rates/EUR");
        assertThat(first.contentType()).isEqualTo("application/json");
        assertThat(first.etag()).isEqualTo("\"7\"");
        UpstreamAnswer second = await(upstream.load("rates/EUR".getBytes(UTF_8), first));
        assertThat(second.value()).isSameAs(first.value());
        assertThat(second.contentType()).isEqualTo("application/json");
        assertThat(second.maxAgeMillis()).isEqualTo(60_000);
    }

    @Test
    void aTagThatIsNoneIsLeftOut() {
        int port = serve(request -> request.response().putHeader("ETag", request.uri().endsWith("weak") ? "W/\"7\"" : "7").end("1"));
        assertThat(load(upstream(port), "rates/weak").etag()).isEqualTo("W/\"7\"");
        assertThat(load(upstream(port), "rates/bare").etag()).isNull();
    }

    @Test
    void aMissingKeyIsRemembered() {
        int port = serve(request -> request.response().setStatusCode(404).end("nothing here"));
        UpstreamAnswer loaded = load(upstream(port), "rates/EUR");
        assertThat(loaded.value()).isNull();
        assertThat(loaded.maxAgeMillis()).isEqualTo(5_000);
    }

    // ---- failures

    @ParameterizedTest
    @CsvSource({"500, true", "503, true", "429, true", "401, false", "403, false", "204, false", "206, false", "304, false"})
    void otherAnswersAreErrors(int status, boolean isOutage) {
        int port = serve(request -> request.response().setStatusCode(status).end());
        assertThatThrownBy(() -> load(upstream(port), "rates/EUR")).isInstanceOfSatisfying(UpstreamException.class, e -> {
            assertThat(e).hasMessageContaining("http://127.0.0.1:" + port + " answers " + status);
            assertThat(e.isOutage()).isEqualTo(isOutage);
        });
    }

    @Test
    void redirectsStayAtTheServer() {
        int other = serve(request -> request.response().end("secret"));
        int port = serve(request -> {
            String target = request.uri().equals("/v1/old") ? "new" : request.uri().equals("/v1/loop") ? "loop" : "http://127.0.0.1:" + other + "/v1/new";
            boolean isThere = request.uri().equals("/v1/new");
            request.response().setStatusCode(isThere ? 200 : 302).putHeader("Location", target).end("1");
        });
        assertThat(load(upstream(port), "rates/old").value()).isEqualTo("1".getBytes(UTF_8));
        assertThatThrownBy(() -> load(upstream(port), "rates/away")).hasMessageContaining("redirects to another server");
        assertThatThrownBy(() -> load(upstream(port), "rates/loop")).hasMessageContaining("again and again");
        assertThat(asked).containsExactly("/v1/old", "/v1/new", "/v1/away", "/v1/loop", "/v1/loop", "/v1/loop", "/v1/loop");
    }

    @Test
    void aValueThatIsTooLongOrEncodedIsRefused() {
        int port = serve(request -> {
            if (request.uri().endsWith("zip")) {
                request.response().putHeader("Content-Encoding", "gzip").end("1");
            } else {
                // It never ends.
                request.response().setChunked(true).write(Buffer.buffer(new byte[101]));
            }
        });
        assertThatThrownBy(() -> load(upstream(port), "rates/long")).hasMessageContaining("more than 100 bytes");
        assertThatThrownBy(() -> load(upstream(port), "rates/zip")).hasMessageContaining("gzip");
    }

    @Test
    void aServiceThatIsSilentOrGoneIsAnOutage() {
        int port = serve(request -> { });
        assertThatThrownBy(() -> load(upstream(port, "/{key}", 20), "rates/EUR")).isInstanceOfSatisfying(UpstreamException.class, e -> {
            assertThat(e).hasMessageContaining("within 20 ms");
            assertThat(e.isOutage()).isTrue();
        });
        var server = VERTX.createNetServer().connectHandler(NetSocket::close).listen(0, "127.0.0.1");
        int gone = await(server).actualPort();
        assertThatThrownBy(() -> load(upstream(gone), "rates/EUR")).isInstanceOfSatisfying(UpstreamException.class, e -> assertThat(e.isOutage()).isTrue());
        await(await(server).close());
        assertThatThrownBy(() -> load(upstream(gone), "rates/EUR")).isInstanceOfSatisfying(UpstreamException.class, e -> {
            assertThat(e).hasMessageContaining("cannot be asked: ");
            assertThat(e.isOutage()).isTrue();
        });
    }

    @Test
    void aValueThatIsCutOffIsNone() {
        int port = await(VERTX.createNetServer().connectHandler(socket -> socket.handler(request -> {
            boolean isWhole = request.toString(ISO_8859_1).startsWith("GET /v1/whole");
            socket.end(Buffer.buffer(isWhole ? "HTTP/1.0 200 OK\r\n\r\n12345" : "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n12345"));
        })).listen(0, "127.0.0.1")).actualPort();
        assertThat(load(upstream(port), "rates/whole").value()).isEqualTo("12345".getBytes(UTF_8));
        assertThatThrownBy(() -> load(upstream(port), "rates/cut")).hasMessageContaining("closed the connection");
    }

    /** Servers close idle connections, and a request may be on its way at that moment. */
    @Test
    void aRequestOnAConnectionThatEndsIsRepeated() {
        AtomicInteger requests = new AtomicInteger();
        int port = await(VERTX.createNetServer().connectHandler(socket -> socket.handler(request -> {
            asked.add(request.toString(ISO_8859_1).lines().findFirst().orElse(""));
            if (requests.incrementAndGet() == 2) {
                socket.close();
            } else {
                socket.write("HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n1");
            }
        })).listen(0, "127.0.0.1")).actualPort();
        HttpUpstream upstream = upstream(port);
        assertThat(load(upstream, "rates/a").value()).isNotNull();
        assertThat(load(upstream, "rates/b").value()).isNotNull();
        assertThat(asked).containsExactly("GET /v1/a HTTP/1.1", "GET /v1/b HTTP/1.1", "GET /v1/b HTTP/1.1");
    }

    @Test
    void aSlowServiceGetsALimitedNumberOfRequests() {
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        int port = serve(held::add);
        HttpUpstream upstream = upstream(port);
        List<Future<UpstreamAnswer>> loads = new ArrayList<>();
        for (int i = 0; i < 64 + MAX_WAITING; i++) {
            if (i == 64) {
                Patience.soon().until(() -> held.size() == 64);
            }
            loads.add(upstream.load(("rates/" + i).getBytes(UTF_8), null));
        }
        assertThatThrownBy(() -> load(upstream, "rates/last")).hasMessageContaining("is too slow");
        assertThat(loads.stream().filter(Future::isComplete).count()).isZero();
        int quick = serve(request -> request.response().end("1"));
        assertThat(load(upstream(quick), "rates/EUR").value()).isNotNull();
        assertThat(held).hasSize(64);
        AtomicInteger answered = new AtomicInteger();
        Patience.soon().until(() -> {
            for (HttpServerRequest next = held.poll(); next != null; next = held.poll()) {
                next.response().end("1");
                answered.incrementAndGet();
            }
            return answered.get() == loads.size();
        });
        loads.forEach(load -> assertThat(await(load).value()).isNotNull());
    }
}
