package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.blobs.BlobOptions;
import io.grapevine.blobs.BlobService;
import io.grapevine.blobs.Blobs;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.testkit.Chromium;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.SecondStage;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a real browser does with blobs: it plays a recording from near its end, and goes on with downloads that broke off. */
@SecondStage
class BrowserBlobsIT {

    private static final String SITE = "music.example";
    private static final int SAMPLES_PER_SECOND = 44_100;
    private static final int SECONDS = 300;

    /** NODE is the node, from which the page may play blobs without being able to read them. */
    private static final String PLAYER = """
            <!doctype html>
            <audio muted preload="metadata" src="NODE/v1/blobs/recording"></audio>
            <script>
            const audio = document.querySelector('audio');
            const tell = text => fetch('/told/recording', {method: 'POST', body: text});
            audio.onerror = () => tell('error: ' + audio.error.message);
            audio.onloadedmetadata = () => audio.currentTime = audio.duration - 1;
            audio.onseeked = () => audio.play().catch(refused => tell('error: ' + refused));
            audio.onended = () => tell([audio.duration, audio.played.length, audio.played.start(0), audio.played.end(0)].join(' '));
            </script>
            """;

    /** The site passes requests for blobs on to the node, and breaks the first answer for each. */
    private static final String DOWNLOADS = """
            <!doctype html>
            <script>
            async function download(path) {
                let parts = [], length = 0, tag = '';
                for (;;) {
                    const answer = await fetch(path, {cache: 'no-store', headers: length ? {'Range': `bytes=${length}-`, 'If-Range': tag} : {}});
                    if (answer.status != 206) {
                        parts = [];
                        length = 0;
                    }
                    tag = answer.headers.get('ETag');
                    const body = answer.body.getReader();
                    try {
                        for (let next = await body.read(); !next.done; next = await body.read()) {
                            parts.push(next.value);
                            length += next.value.length;
                        }
                        return new Blob(parts);
                    } catch (broken) {
                        // The loop goes on behind the last byte.
                    }
                }
            }
            for (const key of ['same', 'changed']) {
                download('/v1/blobs/' + key).then(all => fetch('/told/' + key, {method: 'POST', body: all}));
            }
            </script>
            """;

    @TempDir
    private Path directory;
    /** What the page has sent, by path. */
    private final Map<String, Buffer> told = new ConcurrentHashMap<>();
    /** The answers that the site passed on, as key, status and whether a range was asked for. */
    private final Queue<String> passedOn = new ConcurrentLinkedQueue<>();

    private static ServedNode start(Path directory) {
        return ServedNode.startWithBlobs(new HttpSettings("127.0.0.1", 0, 0), directory.resolve("blobs"));
    }

    private static void put(ServedNode node, String key, byte[] content, String contentType) throws IOException {
        new Blobs(Objects.requireNonNull(node.blobs)).put(key, new ByteArrayInputStream(content), BlobOptions.DEFAULT.withContentType(contentType));
    }

    private static byte[] random(int seed) {
        byte[] content = new byte[6_000_000 + seed];
        new Random(seed).nextBytes(content);
        return content;
    }

    /** Opens a page, and waits until it has sent everything. */
    private void open(ServedNode node, String page, String... paths) {
        HttpServer site = ServedNode.await(node.vertx.createHttpServer().requestHandler(request -> answer(request, node, page)).listen(0, "127.0.0.1"));
        try (Chromium browser = new Chromium(directory, SITE, "http://" + SITE + ":" + site.actualPort() + "/")) {
            await().atMost(Patience.TIME).until(() -> told.keySet().containsAll(List.of(paths)) || browser.failure().isPresent());
            Required.orSkip("blobs in a browser", "grapevine.browser.required", browser.failure());
        }
    }

    private void answer(HttpServerRequest request, ServedNode node, String page) {
        if (request.method() == HttpMethod.POST) {
            request.body().onSuccess(body -> {
                told.put(request.path(), body);
                request.response().end();
            });
        } else if (request.path().startsWith("/v1/blobs/")) {
            passOn(request, node);
        } else {
            request.response().putHeader("Content-Type", "text/html").end(page.replace("NODE", "http://127.0.0.1:" + node.port()));
        }
    }

    /** A recording of a tone: 16 bits, one channel, no compression. */
    private static byte[] recording() {
        int bytes = 2 * SAMPLES_PER_SECOND * SECONDS;
        ByteBuffer wave = ByteBuffer.allocate(44 + bytes).order(ByteOrder.LITTLE_ENDIAN);
        wave.put("RIFF".getBytes(StandardCharsets.US_ASCII)).putInt(36 + bytes).put("WAVEfmt ".getBytes(StandardCharsets.US_ASCII)).putInt(16);
        wave.putShort((short) 1).putShort((short) 1).putInt(SAMPLES_PER_SECOND).putInt(2 * SAMPLES_PER_SECOND).putShort((short) 2).putShort((short) 16);
        wave.put("data".getBytes(StandardCharsets.US_ASCII)).putInt(bytes);
        for (int i = 0; i < bytes / 2; i++) {
            wave.putShort((short) (8_000 * Math.sin(i * 440 * 2 * Math.PI / SAMPLES_PER_SECOND)));
        }
        return wave.array();
    }

    @Test
    void aRecordingIsPlayedFromNearItsEndWithoutTheRest() throws IOException {
        Required.orSkip("blobs in a browser", "grapevine.browser.required", Chromium.missing());
        try (ServedNode node = start(directory)) {
            BlobService blobs = Objects.requireNonNull(node.blobs);
            byte[] recording = recording();
            put(node, "recording", recording, "audio/wav");
            open(node, PLAYER, "/told/recording");
            String[] played = String.valueOf(told.get("/told/recording")).split(" ");
            assertThat(played).as("the length, how many parts were played, the begin and the end: %s", List.of(played)).hasSize(4);
            assertThat(Double.parseDouble(played[0])).isEqualTo(SECONDS);
            assertThat(played[1]).isEqualTo("1");
            assertThat(Double.parseDouble(played[2])).isBetween(SECONDS - 1.1, SECONDS - 0.9);
            assertThat(Double.parseDouble(played[3])).isBetween(SECONDS - 0.1, SECONDS + 0.1);
            assertThat(blobs.counters().downloadedBytes()).as("of %s bytes", recording.length).isLessThan(recording.length);
        }
    }

    @Test
    void brokenDownloadsGoOnAndNeverMixTwoVersions() throws IOException {
        Required.orSkip("blobs in a browser", "grapevine.browser.required", Chromium.missing());
        try (ServedNode node = start(directory)) {
            put(node, "same", random(1), "application/octet-stream");
            put(node, "changed", random(2), "application/octet-stream");
            open(node, DOWNLOADS, "/told/same", "/told/changed");
            assertThat(Objects.requireNonNull(told.get("/told/same")).getBytes()).isEqualTo(random(1));
            assertThat(Objects.requireNonNull(told.get("/told/changed")).getBytes()).isEqualTo(random(3));
            assertThat(passedOn).containsExactlyInAnyOrder("/v1/blobs/same 200", "/v1/blobs/same 206, after a break", "/v1/blobs/changed 200",
                    "/v1/blobs/changed 200, after a break");
        }
    }

    /** Passes a request on to the node. The first answer for each blob breaks off in the middle, and one blob is overwritten then. */
    private void passOn(HttpServerRequest request, ServedNode node) {
        String range = request.getHeader("Range");
        HttpServerResponse response = request.response();
        HttpClient client = node.vertx.createHttpClient();
        client.request(HttpMethod.GET, node.port(), "127.0.0.1", request.uri())
                .map(passed -> range == null ? passed : passed.putHeader("Range", range).putHeader("If-Range", request.getHeader("If-Range")))
                .compose(HttpClientRequest::send)
                .compose(answer -> answer.body().onSuccess(body -> {
                    passedOn.add(request.path() + " " + answer.statusCode() + (range == null ? "" : ", after a break"));
                    response.setStatusCode(answer.statusCode()).putHeader("ETag", answer.getHeader("ETag"))
                            .putHeader("Content-Length", String.valueOf(body.length()));
                    if (range != null) {
                        response.end(body);
                        return;
                    }
                    response.write(body.slice(0, body.length() / 2)).compose(half -> node.vertx.executeBlocking(() -> {
                        if (request.path().endsWith("changed")) {
                            put(node, "changed", random(3), "application/octet-stream");
                        }
                        return null;
                    })).onComplete(done -> request.connection().close());
                }))
                .onComplete(done -> client.close());
    }
}
