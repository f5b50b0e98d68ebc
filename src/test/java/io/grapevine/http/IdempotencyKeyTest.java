package io.grapevine.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeClient.Answer;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code Idempotency-Key} on three real nodes. {@code RetryScenario} has the failures of nodes. */
@Slow
final class IdempotencyKeyTest {

    static final List<String> MALFORMED_KEYS = List.of(
            "", "\"\"", "\"", "\"a", "a\"b", "\"a\"b", "\"a\\\"", "\"\\a\"", "é", "{\"id\":1}", "k".repeat(256));

    private static final String KEY = "Idempotency-Key";
    private static final String SHOP = "shop-shop-shop-shop-shop";
    private static final String MAIL = "mail-mail-mail-mail-mail";

    private static Cluster cluster;
    private static ECKey signingKey;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, JOSEException {
        signingKey = new ECKeyGenerator(Curve.P_256).generate();
        Path keys = Files.writeString(directory.resolve("keys.json"), new JWKSet(signingKey).toString());
        cluster = Cluster.of(3, config -> {
            config.strong().putArray("keys").add("strong/");
            config.access().putArray("anonymous").add("metrics");
            ArrayNode tokens = config.access().putArray("tokens");
            for (String secret : List.of(SHOP, MAIL)) {
                tokens.addObject()
                        .put("name", secret.substring(0, 4))
                        .put("secret", secret)
                        .putArray("may")
                        .add("admin");
            }
            ArrayNode issuers = config.access().putArray("issuers");
            for (String issuer : List.of("north", "south")) {
                issuers.addObject()
                        .put("issuer", issuer)
                        .put("audience", "grapevine")
                        .put("keys", keys.toString())
                        .putArray("rules")
                        .addObject()
                        .put("claim", "role")
                        .put("value", "service")
                        .putArray("may")
                        .add("admin");
            }
            return config;
        });
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void anAdditionCountsOnce() {
        Answer first = everywhere("POST", "/v1/counters/strong/n?add=2&max=2&ttl=1h", "");

        assertThat(text(first)).startsWith("{\"sum\":2,\"ttl\":3");
        Answer read = call(SHOP, 1, "GET", "/v1/entries/strong/n", "");
        assertThat(text(read)).isEqualTo("2");
        assertThat(read.header("ETag")).isEqualTo(first.header("ETag"));
    }

    @Test
    void aConditionalWriteDoesNotFailByItsOwnEffect() {
        String path = "/v1/entries/strong/name";
        Answer created = everywhere("PUT", path, "{}", "If-None-Match", "*", "Content-Type", "application/json");
        Answer replaced = everywhere("PUT", path, "{\"a\":1}", "If-Match", created.header("ETag"));
        Answer touched = everywhere("POST", "/v1/touch/strong/name?ttl=1h", "", "If-Match", replaced.header("ETag"));
        Answer removed = everywhere("DELETE", path, "", "If-Match", touched.header("ETag"));

        assertThat(Stream.of(created, replaced, touched, removed).map(Answer::statusCode))
                .containsExactly(201, 204, 204, 204);
    }

    @Test
    void aPatchAndABatchHappenOnce() {
        everywhere("PUT", "/v1/entries/strong/list", "[]", "Content-Type", "application/json");
        String append = "[{\"op\":\"add\",\"path\":\"/-\",\"value\":1}]";
        everywhere("PATCH", "/v1/entries/strong/list", append, "Content-Type", "application/json-patch+json");
        String batch = "{\"entries\":[{\"key\":\"strong/a\",\"value\":\"1\",\"ifNoneMatch\":\"*\"},"
                + "{\"key\":\"strong/b\",\"value\":\"2\"}]}";

        assertThat(text(call(SHOP, 0, "GET", "/v1/entries/strong/list", ""))).isEqualTo("[1]");
        assertThat(text(everywhere("POST", "/v1/batch/put", batch))).containsPattern("\"status\":201.*\"status\":201");
        assertThat(text(call(SHOP, 0, "GET", "/v1/entries/strong/b", ""))).isEqualTo("2");
    }

    @Test
    void writesToAtomicKeysHappenOnce() {
        Answer created = everywhere("PUT", "/v1/atomic/stock", "1", "If-None-Match", "*");

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(text(everywhere("POST", "/v1/atomic/stock?add=-1&min=0", "")))
                .isEqualTo("0");
        assertThat(everywhere("DELETE", "/v1/atomic/stock", "").statusCode()).isEqualTo(204);
    }

    @Test
    void aRetryDoesNotUndoALaterRemoval() {
        call(SHOP, 0, "PUT", "/v1/entries/strong/session", "old", KEY, "login");
        call(SHOP, 1, "DELETE", "/v1/entries/strong/session", "");

        assertThat(call(SHOP, 2, "PUT", "/v1/entries/strong/session", "old", KEY, "login")
                        .statusCode())
                .isEqualTo(201);
        assertThat(call(SHOP, 2, "GET", "/v1/entries/strong/session", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void anotherRequestWithTheSameKeyIs422() {
        String path = "/v1/entries/strong/reused";
        call(SHOP, 0, "PUT", path, "1", KEY, "reused");

        assertThat(List.of(
                        call(SHOP, 1, "PUT", path, "2", KEY, "reused"),
                        call(SHOP, 1, "PUT", path + "?ttl=1h", "1", KEY, "reused"),
                        call(SHOP, 1, "PUT", path, "1", KEY, "reused", "If-Match", "\"other\""),
                        call(SHOP, 1, "DELETE", path, "", KEY, "reused"),
                        call(SHOP, 1, "PUT", "/v1/atomic/reused", "1", KEY, "reused"),
                        call(SHOP, 1, "POST", "/v1/locks/reused", "", KEY, "reused")))
                .allSatisfy(answer -> {
                    assertThat(answer.statusCode()).isEqualTo(422);
                    assertThat(text(answer)).contains(KEY);
                });
        assertThat(text(call(SHOP, 2, "GET", path, ""))).isEqualTo("1");
    }

    @Test
    void keysBelongToTheirCallerWhateverItsNameIs() throws JOSEException {
        // Each round has new signed tokens, as after a refresh.
        for (int node = 0; node < 3; node++) {
            List<String> callers = new ArrayList<>(List.of(SHOP, MAIL, signed("south", "shop")));
            for (String subject : List.of("shop", "张三", "李四", "x".repeat(200) + 1, "x".repeat(200) + 2)) {
                callers.add(signed("north", subject));
            }
            for (int i = 0; i < callers.size(); i++) {
                Answer sum = call(callers.get(i), node, "POST", "/v1/counters/strong/callers?add=1", "", KEY, "1");
                Answer lock = call(callers.get(i), node, "POST", "/v1/locks/callers?ttl=1h", "", KEY, "2");

                assertThat(text(sum)).contains("\"sum\":" + (i + 1));
                assertThat(lock.statusCode()).isEqualTo(i == 0 ? 201 : 409);
            }
        }
    }

    @Test
    void parametersAreNoPartOfTheKey() {
        for (String key : List.of("abc", "\"abc\";v=1", "\"abc\";a;b=\"c;d\"")) {
            assertThat(text(call(SHOP, 0, "POST", "/v1/counters/strong/parameters?add=1", "", KEY, key)))
                    .contains("\"sum\":1");
        }
    }

    @Test
    void aMalformedKeyIsRefusedOnlyWhereItWouldHaveAnEffect() {
        String batch = "{\"entries\":[{\"key\":\"bad\",\"value\":\"1\"},{\"key\":\"strong/bad\",\"value\":\"1\"}]}";
        for (String key : MALFORMED_KEYS) {
            assertThat(List.of(
                            call(SHOP, 0, "PUT", "/v1/entries/strong/bad", "1", KEY, key),
                            call(SHOP, 0, "PUT", "/v1/entries/strong/bad", "1", KEY, key, "If-Match", "\"1\""),
                            call(SHOP, 0, "POST", "/v1/counters/strong/bad?add=1", "", KEY, key),
                            call(SHOP, 0, "POST", "/v1/batch/put", batch, KEY, key),
                            call(SHOP, 0, "PUT", "/v1/atomic/bad", "1", KEY, key),
                            call(SHOP, 0, "POST", "/v1/locks/bad", "", KEY, key)))
                    .allSatisfy(answer -> assertThat(text(answer))
                            .as(key)
                            .contains("\"status\":400", "\"parameter\":\"Idempotency-Key\""));
        }
        assertThat(Stream.of(
                                call(SHOP, 0, "GET", "/v1/entries/bad", ""),
                                call(SHOP, 0, "POST", "/v1/touch/strong/bad?ttl=1h&values=true", "", KEY, "\""),
                                call(SHOP, 0, "PUT", "/v1/locks/bad?token=1", "", KEY, "\""))
                        .map(Answer::statusCode))
                .containsExactly(404, 404, 409);
    }

    @Test
    void aRefusalIsNotRemembered() {
        String path = "/v1/counters/strong/refused?add=-1&min=0";
        NodeClient client = new NodeClient(cluster.client(0).base(), Patience.MILLIS, SHOP);
        assertThat(client.must("POST", path, new byte[0], KEY, "take", "Grapevine-Deadline", "1000000000")
                        .statusCode())
                .isEqualTo(503);
        assertThat(call(SHOP, 0, "POST", path, "", KEY, "take").statusCode()).isEqualTo(409);
        call(SHOP, 0, "PUT", "/v1/entries/strong/refused", "1");

        assertThat(text(call(SHOP, 1, "POST", path, "", KEY, "take"))).contains("\"sum\":0");
    }

    @Test
    void aLockIsTakenRenewedAndReleasedOnce() {
        String path = "/v1/locks/job?ttl=1h";
        Answer granted = everywhereWith("grant", "POST", path, "");
        String held = path + "&token=" + text(granted).replaceFirst(".*\"token\":\"(\\d+)\".*", "$1");

        assertThat(granted.statusCode()).isEqualTo(201);
        assertThat(everywhere("PUT", held, "").statusCode()).isEqualTo(200);
        assertThat(everywhere("DELETE", held, "").statusCode()).isEqualTo(204);
        Answer afterRelease = call(SHOP, 1, "POST", path, "", KEY, "grant");
        assertThat(afterRelease.statusCode()).isEqualTo(409);
        assertThat(text(afterRelease)).contains("released or lost it");
        assertThat(call(SHOP, 1, "GET", "/v1/locks/job", "").statusCode()).isEqualTo(404);
    }

    /** Without the key, the node releases a grant that it cannot deliver. */
    @Test
    void aRetryGetsTheGrantOfAClientThatHasHungUp() throws IOException {
        String path = "/v1/locks/hung-up?ttl=1h";
        for (int i = 0; i < 10; i++) {
            try (RawClient raw = new RawClient(cluster.node(0).http().port())) {
                raw.request("POST", path, "Authorization: Bearer " + SHOP, KEY + ": hung-up", "Content-Length: 0");
            }
        }
        String retry = text(call(SHOP, 1, "POST", path, "", KEY, "hung-up"));

        assertThat(retry).contains("token");
        assertThat(text(call(SHOP, 0, "GET", "/v1/locks/hung-up", ""))).isEqualTo(retry);
    }

    /** Sends one write to each node, with a new key, and expects the same response from all. */
    private static Answer everywhere(String method, String path, String body, String... headers) {
        return everywhereWith(UUID.randomUUID().toString(), method, path, body, headers);
    }

    private static Answer everywhereWith(String key, String method, String path, String body, String... headers) {
        List<Answer> answers = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            // Neither the deadline nor the quotes are part of the request.
            Stream<String> own =
                    Stream.of(KEY, node == 1 ? key : '"' + key + '"', "Grapevine-Deadline", "900000000" + node);
            answers.add(call(
                    SHOP,
                    node,
                    method,
                    path,
                    body,
                    Stream.concat(Stream.of(headers), own).toArray(String[]::new)));
        }
        assertThat(answers.stream()
                        .map(answer -> answer.statusCode() + " " + answer.header("ETag") + " " + text(answer))
                        .distinct())
                .as(method + " " + path)
                .hasSize(1);
        return answers.get(0);
    }

    /** Retries while there is no leader. */
    private static Answer call(String token, int node, String method, String path, String body, String... headers) {
        NodeClient client = new NodeClient(cluster.client(node).base(), Patience.MILLIS, token);
        return Patience.soon()
                .until(
                        () -> client.must(method, path, body.getBytes(UTF_8), headers),
                        answer -> answer.statusCode() < 500 && answer.header("Grapevine-Stale") == null);
    }

    private static String text(Answer answer) {
        return new String(answer.body(), UTF_8);
    }

    private static String signed(String issuer, String subject) throws JOSEException {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .subject(subject)
                .audience("grapevine")
                .claim("role", "service")
                .expirationTime(Date.from(Instant.now().plusSeconds(3_600)))
                .build();
        SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims);
        token.sign(new ECDSASigner(signingKey));
        return token.serialize();
    }
}
