package io.grapevine.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.access.AccessControl;
import io.grapevine.access.AccessSettings;
import io.grapevine.access.InvalidAccessException;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Permission;
import io.grapevine.access.Right;
import io.grapevine.access.TokenSettings;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Cache;
import io.grapevine.cache.WriteOptions;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.feed.OpenFeeds;
import io.grapevine.testkit.FeedClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Slow;
import io.grapevine.types.HashValue;
import io.netty.channel.epoll.Epoll;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code GET /v1/changes} with real connections. */
@Slow
class ChangesTest {

    @AutoClose
    private static ServedNode node = ServedNode.start();

    private static FeedClient follow(String query, String... headers) {
        return FeedClient.ofLines(node.port(), query, headers);
    }

    private static JsonNode next(FeedClient feed) {
        return requireNonNull(feed.next());
    }

    private static String text(JsonNode message, String field) {
        return message.path(field).asText();
    }

    private static Cache cache() {
        return node.cache;
    }

    @Test
    void eachKindOfChangeIsTold() {
        try (FeedClient feed = follow("prefix=kinds/")) {
            String etag = node.put("/v1/entries/kinds/%C3%A4?ttl=30m", "1", "Content-Type", "text/plain").header("ETag");
            node.put("/v1/entries/other", "1");
            node.put("/v1/entries/kinds/%C3%A4", "22");
            node.post("/v1/touch/kinds/%C3%A4?ttl=1ms", "");
            await().atMost(Patience.TIME).until(() -> node.get("/v1/entries/kinds/%C3%A4").status() == 404);
            node.driver.run((core, now) -> core.onWakeup(now));
            node.put("/v1/entries/kinds/%FF", "3");
            node.delete("/v1/entries/kinds/%FF");

            JsonNode created = next(feed);
            assertThat(created.toString()).startsWith("{\"id\":\"" + text(created, "id") + "\",\"kind\":\"created\",\"key\":\"kinds/ä\",\"size\":1,"
                    + "\"contentType\":\"text/plain\",\"ttl\":17").contains(",\"time\":\"20").doesNotContain("value");
            assertThat(text(created, "etag")).isEqualTo(etag);
            JsonNode replaced = next(feed);
            assertThat(text(replaced, "kind")).isEqualTo("replaced");
            assertThat(replaced.path("size").asInt()).isEqualTo(2);
            assertThat(replaced.path("ttl").isNull()).isTrue();
            JsonNode touched = next(feed);
            assertThat(text(touched, "kind")).isEqualTo("touched");
            assertThat(text(touched, "etag")).isEqualTo(text(replaced, "etag")).isNotEqualTo(etag);
            List<JsonNode> rest = List.of(next(feed), next(feed), next(feed));
            assertThat(rest).extracting(each -> text(each, "kind") + " " + text(each, "key")).containsExactly(
                    "expired kinds/ä", "created \0val:kinds%2F%FF", "removed \0val:kinds%2F%FF");
            assertThat(text(rest.get(2), "encodedKey")).isEqualTo("kinds%2F%FF");
        }
    }

    @Test
    void valuesAreTextOrBase64AndLeftOutIfTheyAreLarge() {
        try (FeedClient feed = follow("prefix=values/&values=true")) {
            node.put("/v1/entries/values/text", "{\"a\":\"ä\n\"}");
            node.send(HttpMethod.PUT, "/v1/entries/values/bytes", Buffer.buffer(new byte[] {(byte) 0xff, 0}));
            node.put("/v1/entries/values/large", "x".repeat(65_537));
            node.put("/v1/entries/values/fits", "x".repeat(65_536));
            ByteKeyCache.of(cache()).values().change("values/hash".getBytes(StandardCharsets.UTF_8), HashValue.EMPTY,
                    (hash, write) -> hash.put(write, new byte[] {'f'}, new byte[] {'1'}));
            node.delete("/v1/entries/values/text");
            assertThat(text(next(feed), "value")).isEqualTo("{\"a\":\"ä\n\"}");
            assertThat(text(next(feed), "base64")).isEqualTo("/wA=");
            JsonNode large = next(feed);
            assertThat(large.path("size").asInt()).isEqualTo(65_537);
            assertThat(large.has("value") || large.has("base64")).isFalse();
            assertThat(large.path("valueOmitted").asBoolean()).isTrue();
            assertThat(text(next(feed), "value")).hasSize(65_536);
            JsonNode hash = next(feed);
            assertThat(text(hash, "value")).isEqualTo(node.get("/v1/entries/values/hash").body()).isEqualTo("{\"f\":\"1\"}");
            assertThat(text(hash, "contentType")).isEqualTo("application/json");
            assertThat(next(feed).has("value")).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"200, true", "4000, true", "5000, false"})
    void aDocumentIsOmittedOnlyForTheSizeOfItsText(int fieldCount, boolean fits) {
        String key = "document-" + fieldCount + "/";
        String json = IntStream.range(0, fieldCount)
                .mapToObj(i -> "\"f" + (10_000 + i) + "\":true")
                .collect(Collectors.joining(",", "{", "}"));
        node.put("/v1/entries/" + key, json, "Content-Type", "application/json");
        try (FeedClient changes = follow("values=true&prefix=" + key)) {
            node.send(HttpMethod.PATCH, "/v1/entries/" + key, Buffer.buffer("{\"f10000\":false}"),
                    "Content-Type", "application/merge-patch+json");
            try (FeedClient list = follow("list=true&values=true&prefix=" + key)) {
                assertThat(text(next(list), "kind")).isEqualTo("reset");
                for (JsonNode message : List.of(next(changes), next(list))) {
                    assertThat(text(message, "value")).isEqualTo(fits ? node.get("/v1/entries/" + key).body() : "");
                    assertThat(message.has("valueOmitted")).isEqualTo(!fits);
                }
            }
        }
    }

    /** The lists before the last one have over a thousand parts on each event loop, with a pause behind each. */
    @Test
    void aListWaitsForEarlierOnesAndHasHeartbeatsMeanwhile() throws IOException {
        int keyCount = 3_000;
        IntStream.range(0, keyCount).forEach(i -> cache().put("crowd/" + i, new byte[0], WriteOptions.DEFAULT));
        OpenFeeds feeds = node.endpoint.feeds();
        long sentBefore = feeds.sent();
        List<RawClient> earlier = new ArrayList<>();
        try {
            while ((long) earlier.size() * keyCount - (feeds.sent() - sentBefore) < 1_500_000) {
                earlier.add(node.raw().request("GET", "/v1/changes?prefix=crowd/&list=true"));
            }
            await().atMost(Patience.TIME).until(() -> feeds.readers() >= earlier.size());
            try (FeedClient last = follow("prefix=crowd/&list=true")) {
                assertThat(text(next(last), "kind")).isEqualTo("reset");
                JsonNode heartbeat = FeedClient.json(requireNonNull(last.line()));
                assertThat(text(heartbeat, "kind")).isEqualTo("heartbeat");
                assertThat(heartbeat.path("id").isNull()).isTrue();

                long sentAtClose = feeds.sent();
                long leftCount = (long) earlier.size() * keyCount - (sentAtClose - sentBefore);
                for (RawClient client : earlier) {
                    client.close();
                }
                Set<String> keys = new TreeSet<>();
                for (JsonNode message = next(last); text(message, "kind").equals("exists"); message = next(last)) {
                    assertThat(keys.add(text(message, "key"))).isTrue();
                }
                assertThat(keys).hasSize(keyCount);
                assertThat(feeds.sent() - sentAtClose).as("clients that have gone get no list").isLessThan(leftCount);
            }
        } finally {
            for (RawClient client : earlier) {
                client.close();
            }
            node.delete("/v1/entries?prefix=crowd/");
        }
    }

    @Test
    void serverSentEventsHaveTheirIdsFromTheStart() {
        try (FeedClient feed = new FeedClient(node.port(), "prefix=events/")) {
            assertThat(feed.head()).startsWith("HTTP/1.1 200 OK\n")
                    .contains("\ncontent-type: text/event-stream; charset=utf-8\n", "\ncache-control: no-store\n");
            assertThat(feed.line()).startsWith("retry: ");
            assertThat(feed.line()).matches("id: [0-9a-f]{16}-[0-9]+");
            assertThat(feed.line()).isEmpty();
            node.put("/v1/entries/events/a", "1");
            String id = feed.line();
            assertThat(id).startsWith("id: ");
            assertThat(feed.line()).startsWith("data: {\"id\":\"" + requireNonNull(id).substring(4) + "\",\"kind\":\"created\"");
            assertThat(feed.line()).isEmpty();
        }
    }

    @Test
    void aClientContinuesWhereItWas() {
        String known;
        try (FeedClient feed = follow("prefix=resume/")) {
            node.put("/v1/entries/resume/1", "");
            known = text(next(feed), "id");
        }
        node.put("/v1/entries/resume/2", "");
        node.delete("/v1/entries/resume/1");
        // A browser sends the header, and the query that the page gave at first.
        try (FeedClient feed = follow("prefix=resume/&after=" + known); FeedClient browser = follow("prefix=resume/&after=0123456789abcdef-1", "Last-Event-ID", known)) {
            node.put("/v1/entries/resume/3", "");
            for (FeedClient each : List.of(feed, browser)) {
                assertThat(text(next(each), "key")).isEqualTo("resume/2");
                assertThat(text(next(each), "kind")).isEqualTo("removed");
                assertThat(text(next(each), "key")).isEqualTo("resume/3");
            }
        }
    }

    @Test
    void aListTellsWhereTheFeedBegins() {
        node.put("/v1/entries/list/1", "");
        node.put("/v1/entries/list/2", "");
        JsonNode page = FeedClient.json(node.get("/v1/entries?prefix=list/&limit=1&changes=true").body());
        node.put("/v1/entries/list/3", "");
        try (FeedClient feed = follow("prefix=list/&after=" + text(page, "changes"))) {
            assertThat(text(next(feed), "key")).isEqualTo("list/3");
        }
        assertThat(node.get("/v1/entries?prefix=list/").body()).doesNotContain("changes");
        assertThat(node.get("/v1/entries?changes=1").body()).contains("changes is '1'; allowed: true, false");
    }

    @Test
    void aFeedCanBeginWithAllEntries() {
        for (int i = 0; i < 1_200; i++) {
            cache().put("all/" + i, new byte[] {'v'}, WriteOptions.DEFAULT);
        }
        String known;
        try (FeedClient feed = follow("prefix=all/&list=true&values=true")) {
            JsonNode message = next(feed);
            assertThat(text(message, "kind")).isEqualTo("reset");
            node.put("/v1/entries/all/new", "");
            Set<String> keys = new TreeSet<>();
            for (message = next(feed); text(message, "kind").equals("exists"); message = next(feed)) {
                // Who breaks off here has to begin anew.
                assertThat(message.path("id").isNull()).isTrue();
                assertThat(message.has("value")).isTrue();
                keys.add(text(message, "key"));
            }
            assertThat(keys).hasSizeBetween(1_200, 1_201);
            assertThat(text(message, "kind")).isEqualTo("listed");
            assertThat(text(next(feed), "key")).isEqualTo("all/new");
            node.delete("/v1/entries/all/7");
            known = text(next(feed), "id");
        }
        node.delete("/v1/entries/all/8");
        try (FeedClient feed = follow("prefix=all/&list=true", "Last-Event-ID", known)) {
            assertThat(text(next(feed), "key")).isEqualTo("all/8");
        }
        try (FeedClient feed = follow("prefix=all/&list=true&after=" + known)) {
            assertThat(feed.head()).contains("\ncontent-type: application/x-ndjson; charset=utf-8\n");
            assertThat(text(next(feed), "key")).isEqualTo("all/8");
        }
        try (FeedClient feed = follow("prefix=all/&list=true&after=f557c7acfdc99c4f-1")) {
            assertThat(text(next(feed), "kind")).as("after the id of another node").isEqualTo("reset");
            assertThat(text(next(feed), "kind")).isEqualTo("exists");
        }
    }

    @Test
    void whoMayHaveMissedChangesIsToldSo() {
        for (String unknown : List.of("0123456789abcdef-1", "from another server")) {
            try (FeedClient feed = follow("prefix=reset/", "Last-Event-ID", unknown)) {
                JsonNode reset = next(feed);
                assertThat(text(reset, "kind")).isEqualTo("reset");
                assertThat(text(reset, "reason")).contains("does not know the id");
                node.put("/v1/entries/reset/1", "");
                assertThat(text(next(feed), "key")).isEqualTo("reset/1");
            }
        }
        String known = text(FeedClient.json(node.get("/v1/entries?changes=true").body()), "changes");
        fill("reset/fill", 300);
        try (FeedClient feed = follow("prefix=reset/", "Last-Event-ID", known)) {
            assertThat(text(next(feed), "reason")).contains("there were too many");
        }
    }

    /** More than the node keeps of its changes. */
    private static void fill(String key, int count) {
        byte[] value = new byte[65_000];
        for (int i = 0; i < count; i++) {
            cache().put(key, value, WriteOptions.DEFAULT);
        }
    }

    @Test
    void aClientThatReadsNothingIsCut() throws IOException {
        long cut = node.endpoint.feeds().cut();
        try (RawClient slow = node.raw()) {
            slow.request("GET", "/v1/changes?prefix=slow&values=true").head();
            // The system takes some megabytes for the client.
            await().atMost(Patience.TIME).until(() -> {
                fill("slow", 400);
                return node.endpoint.feeds().cut() > cut;
            });
            node.put("/v1/entries/slow", "");
            await().atMost(Patience.TIME).until(() -> node.endpoint.feeds().readers() == 0);
        }
    }

    @Test
    void changesOfOtherPrefixesDoNotEndASlowList() {
        // More than the buffers of the system take for a client that does not read.
        int count = 300;
        for (int i = 0; i < count; i++) {
            cache().put("quiet/" + i, "q".repeat(60_000).getBytes(StandardCharsets.UTF_8), WriteOptions.DEFAULT);
        }
        try (FeedClient slow = follow("prefix=quiet/&list=true&values=true");
                FeedClient other = follow("prefix=loud")) {
            assertThat(text(next(slow), "kind")).isEqualTo("reset");
            node.put("/v1/entries/quiet/0", "changed");
            for (int i = 0; i < count; i++) {
                // 26 MB in all, in steps with which the event loop keeps up.
                for (int loud = 0; i < 100 && loud < 4; loud++) {
                    fill("loud", 1);
                    assertThat(text(next(other), "key")).isEqualTo("loud");
                }
                assertThat(text(next(slow), "kind")).isEqualTo("exists");
            }
            assertThat(text(next(slow), "kind")).isEqualTo("listed");
            assertThat(text(next(slow), "value")).isEqualTo("changed");
        } finally {
            node.delete("/v1/entries?prefix=quiet/");
        }
    }

    /** The entries are one page, and too large for the sockets' buffers, so the last ones change before they leave. */
    @Test
    void aListHasTheValueOfAnEntryThatChangesMeanwhile() {
        for (int i = 0; i < 400; i++) {
            cache().put("moving/" + i, "m".repeat(60_000).getBytes(StandardCharsets.UTF_8), WriteOptions.DEFAULT);
        }
        List.of("removed", "replaced", "%FF").forEach(key -> node.put("/v1/entries/moving/" + key, "old"));
        try (FeedClient feed = follow("prefix=moving/&list=true&values=true")) {
            assertThat(text(next(feed), "kind")).isEqualTo("reset");
            JsonNode message = next(feed);
            node.delete("/v1/entries/moving/removed");
            String etag = node.put("/v1/entries/moving/replaced", "newer").header("ETag");
            List<JsonNode> small = new ArrayList<>();
            for (; text(message, "kind").equals("exists"); message = next(feed)) {
                if (message.path("size").asInt() < 60_000) {
                    small.add(message);
                }
            }
            assertThat(small).extracting(each -> text(each, "value")).containsExactly("newer", "old");
            assertThat(text(small.get(0), "etag")).isEqualTo(etag);
        } finally {
            node.delete("/v1/entries?prefix=moving/");
        }
    }

    @Test
    void theKernelEndsTheFeedOfAClientThatAcknowledgesNothing() throws IOException {
        Required.orSkip("the timeout of a feed", "grapevine.epoll.required",
                Epoll.isAvailable() ? Optional.empty() : Optional.of("epoll"));
        try (ServedNode own = ServedNode.start(new HttpSettings("127.0.0.1", 0, 0, 2_000, 60_000, 0), true);
                Socket silent = new Socket()) {
            silent.setReceiveBufferSize(1);
            silent.connect(new InetSocketAddress("127.0.0.1", own.port()));
            new RawClient(silent).request("GET", "/v1/changes").head();
            // So few changes fit into the node's send buffer, and keep the connection from being idle.
            await().atMost(Patience.TIME).pollInterval(Duration.ofMillis(100)).until(() -> {
                own.cache.put("trickle", new byte[1], WriteOptions.DEFAULT);
                return own.endpoint.feeds().readers() == 0;
            });
        }
    }

    /** The event loop was held up, and finds the request of another client before the changes that it has to send. */
    @Test
    void whoComesWhenTheLastOthersAreCutIsFollowing() throws Exception {
        try (ServedNode served = ServedNode.startWithOneLoop(); FeedClient first = FeedClient.ofLines(served.port(), "");
                RawClient writer = served.raw(); RawClient other = served.raw()) {
            Cache cache = served.cache;
            assertThat(other.request("GET", "/v1/entries/none").status()).isEqualTo(404);
            CompletableFuture<Void> isHeldUp = new CompletableFuture<>();
            CompletableFuture<Void> goesOn = new CompletableFuture<>();
            served.whenAnswered = () -> {
                served.whenAnswered = () -> {};
                // It runs after the change was sent, and before the feed looks for the next ones.
                served.vertx.getOrCreateContext().runOnContext(sent -> {
                    isHeldUp.complete(null);
                    goesOn.join();
                });
            };
            writer.send(RawClient.put("sent", ""));
            isHeldUp.join();
            for (int i = 0; i < 300; i++) {
                cache.put("more than the node keeps", new byte[65_000]);
            }
            other.request("GET", "/v1/changes", "Accept: application/x-ndjson", "Last-Event-ID: " + ByteKeyCache.of(cache).changes().latestId());
            goesOn.complete(null);
            assertThat(other.head()).startsWith("HTTP/1.1 200 ");
            assertThat(text(next(first), "key")).isEqualTo("sent");
            assertThat(text(next(first), "kind")).isEqualTo("reset");
            cache.put("next", new byte[0]);
            assertThat(other.readUntil("\"key\":\"next\"")).contains("heartbeat").doesNotContain("reset");
        }
    }

    /** During an upgrade, another node may write what only the next release knows. */
    @Test
    void tellsOfAValueThatTheNodeCannotRead() {
        try (ServedNode served = ServedNode.startWithOneLoop(); FeedClient feed = FeedClient.ofLines(served.port(), "prefix=later/&values=true")) {
            for (int length : List.of(10, 70_000)) {
                String key = "later/" + length;
                served.driver.run((core, now) -> core.map().typed().put(now, core.map().keyAt(key.getBytes(StandardCharsets.UTF_8)), 'x', new byte[length],
                        WriteOptions.FOREVER, true));
                JsonNode change = next(feed);
                assertThat(text(change, "kind")).isEqualTo("created");
                assertThat(text(change, "key")).isEqualTo(key);
                assertThat(text(change, "type")).isEqualTo("unknown");
                assertThat(change.has("value")).isFalse();
            }
        }
    }

    @Test
    void aFeedThatBeginsWhileTheNodeStopsIsEnded() {
        OpenFeeds open = new OpenFeeds();
        assertThat(open.tryOpen()).isTrue();
        open.end();
        List<String> ended = new ArrayList<>();
        open.add(() -> ended.add("feed"));
        assertThat(ended).containsExactly("feed");
    }

    /** Its connection looks half-closed, until the node sends something. */
    @Test
    void aClientThatHasGoneGivesUpItsPlace() {
        follow("").close();
        await().atMost(Patience.TIME).until(() -> node.endpoint.feeds().readers() == 0);
    }

    @Test
    void aThousandClientsFollow() throws IOException {
        await().atMost(Patience.TIME).until(() -> node.endpoint.feeds().readers() == 0);
        List<RawClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < OpenFeeds.MAX_READERS; i++) {
                clients.add(node.raw().request("GET", "/v1/changes?prefix=many/" + i % 500 + "/"));
            }
            for (RawClient client : clients) {
                assertThat(client.head()).startsWith("HTTP/1.1 200 ");
            }
            ServedNode.Answer refused = node.get("/v1/changes");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isNotNull();
            assertThat(node.get("/v1/changes", "Accept", "text/event-stream").body()).startsWith("retry: 5000\n");
            long sent = node.endpoint.feeds().sent();
            node.put("/v1/entries/many/7/x", "");
            await().atMost(Patience.TIME).until(() -> node.endpoint.feeds().sent() == sent + 2);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
        await().atMost(Patience.TIME).until(() -> node.endpoint.feeds().readers() == 0);
    }

    @Test
    void wrongRequestsAreRefused() throws IOException {
        assertThat(node.get("/v1/changes?after=12").body()).contains("after is '12'; allowed: the id of a change");
        assertThat(node.get("/v1/changes?values=yes").body()).contains("values is 'yes'; allowed: true, false");
        assertThat(node.get("/v1/changes?prefix=" + "x".repeat(1_025)).body()).contains("prefix has 1025 bytes; allowed: at most 1024");
        assertThat(node.get("/v1/changes", "Grapevine-Read", "majority").status()).isEqualTo(400);
        assertThat(node.post("/v1/changes", "").status()).isEqualTo(405);
        // A page of another site could not read the answer, but use up the places.
        for (String header : List.of("Sec-Fetch-Site: cross-site", "Sec-Fetch-Site: same-site", "Origin: http://evil.example")) {
            try (RawClient browser = node.raw()) {
                assertThat(browser.request("GET", "/v1/changes", header).status()).as(header).isEqualTo(403);
            }
        }
        try (FeedClient own = new FeedClient(node.port(), "", "Sec-Fetch-Site", "same-origin")) {
            assertThat(own.head()).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void feedsEndBeforeTheNodeStops() {
        try (ServedNode stopping = ServedNode.start()) {
            try (FeedClient feed = FeedClient.ofLines(stopping.port(), "")) {
                stopping.put("/v1/entries/last", "");
                Future<Void> closing = stopping.endpoint.close(stopping.vertx);
                assertThat(text(next(feed), "key")).isEqualTo("last");
                JsonNode end = next(feed);
                assertThat(text(end, "kind")).isEqualTo("end");
                assertThat(text(end, "reason")).isEqualTo("the node is stopping");
                assertThat(feed.next()).isNull();
                ServedNode.await(closing);
            }
        }
    }

    /** The last message must not name a change that is still to be sent. */
    @Test
    void aClientThatIsBehindWhenItsTokenEndsMissesNothing(@TempDir Path directory) throws IOException, InvalidAccessException {
        Path secret = Files.writeString(directory.resolve("secret"), "first");
        AccessControl access = AccessControl.start(new AccessSettings(List.of(),
                List.of(new TokenSettings("reader", null, secret.toString(), List.of(new Right(Permission.ADMIN, "")))), List.of()), LimitSettings.NONE, "alpha");
        try (ServedNode guarded = ServedNode.start(access)) {
            int changes = 220;
            List<String> keys = new ArrayList<>();
            String last;
            try (FeedClient slow = FeedClient.ofLines(guarded.port(), "values=true", "Authorization", "Bearer first")) {
                Cache cache = guarded.cache;
                for (int i = 0; i < changes; i++) {
                    cache.put("k" + i, new byte[60_000]);
                }
                Files.writeString(secret, "second");
                access.refresh();
                await().atMost(Patience.TIME).until(() -> guarded.endpoint.feeds().readers() == 0);
                JsonNode message = next(slow);
                for (; !text(message, "kind").equals("end"); message = next(slow)) {
                    keys.add(text(message, "key"));
                }
                last = text(message, "id");
            }
            try (FeedClient again = FeedClient.ofLines(guarded.port(), "", "Authorization", "Bearer second", "Last-Event-ID", last)) {
                while (keys.size() < changes) {
                    keys.add(text(next(again), "key"));
                }
            }
            assertThat(keys).doesNotHaveDuplicates().contains("k0", "k" + (changes - 1));
        }
    }

    @Test
    void aTokenNeedsRightsForAsLongAsItFollows(@TempDir Path directory) throws IOException, InvalidAccessException {
        Path secret = Files.writeString(directory.resolve("secret"), "first");
        List<Right> rights = List.of(new Right(Permission.LIST, "shop/"), new Right(Permission.READ, "shop/a/"));
        AccessControl access = AccessControl.start(
                new AccessSettings(List.of(), List.of(new TokenSettings("lister", null, secret.toString(), rights)), List.of()), LimitSettings.NONE, "alpha");
        try (ServedNode guarded = ServedNode.start(access)) {
            String[] token = {"Authorization", "Bearer first"};
            assertThat(guarded.get("/v1/changes?prefix=shop/").status()).isEqualTo(401);
            assertThat(guarded.get("/v1/changes?prefix=sho", token).status()).isEqualTo(403);
            ServedNode.Answer refused = guarded.get("/v1/changes?prefix=shop/&values=true", token);
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.body()).contains("the right 'read'");
            try (FeedClient feed = FeedClient.ofLines(guarded.port(), "prefix=shop/", token);
                    FeedClient withValues = FeedClient.ofLines(guarded.port(), "prefix=shop/a/&values=true", token)) {
                Files.writeString(secret, "second");
                access.refresh();
                assertThat(text(next(feed), "reason")).isEqualTo("the token is not valid any more");
                assertThat(text(next(withValues), "reason")).isEqualTo("the token is not valid any more");
                assertThat(feed.next()).isNull();
            }
        }
    }
}
