package io.grapevine.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.http.ServedNode.Answer;
import io.grapevine.node.Node;
import io.grapevine.roster.Rosters;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests {@code Grapevine-Session} on a node without peers. */
class SessionTest {

    private static final String SESSION = "Grapevine-Session";
    private static ServedNode node;
    private static ServedNode other;

    @BeforeAll
    static void start() {
        node = ServedNode.start();
        other = ServedNode.start();
        for (ServedNode each : List.of(node, other)) {
            each.driver.onSeeds(List.of(new Address("127.0.0.1", 7946)), 0);
            each.driver.run(Node::onWakeup);
            addAbsentMember(each);
        }
    }

    @AfterAll
    static void stop() {
        node.close();
        other.close();
    }

    /** Without an absent member that may have a write, a session finds its key missing. */
    private static void addAbsentMember(ServedNode served) {
        served.driver.run((core, now) -> core.restoreRoster(now, Rosters.withAbsentMember(), null));
    }

    private static String session(Answer answer) {
        return requireNonNull(answer.header(SESSION));
    }

    @Test
    void onlyWhoAsksGetsASession() {
        assertThat(node.put("/v1/entries/plain", "a").header(SESSION)).isNull();
        assertThat(node.get("/v1/entries/plain").header(SESSION)).isNull();
        Answer put = node.put("/v1/entries/asked", "a", SESSION, "");
        assertThat(put.status()).isEqualTo(201);
        assertThat(put.header(SESSION)).isNotEmpty();
        Answer read = node.get("/v1/entries/asked", SESSION, session(put));
        assertThat(read.status()).isEqualTo(200);
        assertThat(read.body()).isEqualTo("a");
        assertThat(read.header("Vary")).isEqualTo(SESSION);
        Answer removed = node.send(HttpMethod.DELETE, "/v1/entries/asked", Buffer.buffer(), SESSION, session(read));
        assertThat(removed.status()).isEqualTo(204);
        Answer missing = node.get("/v1/entries/asked", SESSION, session(removed));
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header(SESSION)).isNotEmpty();
    }

    /** Both nodes have the same secret, and know nothing of each other. */
    @Test
    void aNodeThatLacksWhatTheSessionHasSeenRefusesAndWritesNothing() {
        String session = session(node.put("/v1/entries/far", "a", SESSION, ""));
        Answer read = other.get("/v1/entries/far", SESSION, session, "Grapevine-Wait", "30ms");
        assertThat(read.status()).isEqualTo(503);
        assertThat(read.header("Retry-After")).isEqualTo("1");
        assertThat(other.put("/v1/entries/far", "b", SESSION, session, "Grapevine-Wait", "5ms").status()).isEqualTo(503);
        assertThat(other.get("/v1/entries/far").status()).isEqualTo(404);
        assertThat(other.get("/v1/entries?prefix=far", SESSION, session, "Grapevine-Wait", "5ms").status()).isEqualTo(503);
        assertThat(other.get("/v1/entries/near", SESSION, session).status()).as("another key").isEqualTo(404);
    }

    /** Upstash's clients send the token by themselves, so a node never refuses it. */
    @Test
    void theTokenOfUpstashIsASession() {
        String token = "Upstash-Sync-Token";
        try (ServedNode near = ServedNode.start(); ServedNode far = ServedNode.start()) {
            near.serveRedis();
            far.serveRedis();
            addAbsentMember(far);
            // Both nodes count their writes alike.
            near.post("/v1/redis", "[\"SET\",\"t\",\"a\"]");
            Answer written = near.post("/v1/redis", "[\"SADD\",\"s\",\"a\"]", token, "");
            assertThat(written.header(token)).isNotEmpty();
            assertThat(near.post("/v1/redis", "[\"SCARD\",\"s\"]", token, requireNonNull(written.header(token))).body()).isEqualTo("{\"result\":1}");
            far.post("/v1/redis", "[\"SADD\",\"s\",\"b\"]");
            long begun = System.nanoTime();
            Answer late = far.post("/v1/redis", "[\"SCARD\",\"s\"]", token, requireNonNull(written.header(token)));
            assertThat(late.body()).isEqualTo("{\"result\":1}");
            assertThat(System.nanoTime() - begun).as("waits for the write").isGreaterThan(900_000_000L);
            assertThat(far.post("/v1/redis", "[\"SCARD\",\"s\"]", token, requireNonNull(late.header(token))).status()).isEqualTo(200);
            assertThat(far.post("/v1/redis", "[\"SCARD\",\"s\"]", token, "of another cluster").status()).isEqualTo(200);
            assertThat(far.post("/v1/redis", "[\"SCARD\",\"s\"]").header(token)).isNull();
        }
    }

    @Test
    void severalSessionsAddUp() {
        String one = session(node.put("/v1/entries/one", "a", SESSION, ""));
        String two = session(node.put("/v1/entries/two", "a", SESSION, ""));
        assertThat(other.get("/v1/entries/one", SESSION, one + ", " + two, "Grapevine-Wait", "5ms").status()).isEqualTo(503);
        assertThat(other.get("/v1/entries/two", SESSION, one + ", " + two, "Grapevine-Wait", "5ms").status()).isEqualTo(503);
        Answer page = node.get("/v1/entries?prefix=one", SESSION, one + "," + two);
        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header(SESSION)).isNotEmpty();
    }

    @Test
    void aSessionThatNoNodeGaveIsNamedAndNothingIsWritten() {
        Answer put = node.put("/v1/entries/forged", "a", SESSION, "abc");
        assertThat(put.status()).isEqualTo(400);
        assertThat(put.body()).contains("\"parameter\":\"Grapevine-Session\"").contains("allowed: ");
        assertThat(node.get("/v1/entries/forged").status()).isEqualTo(404);
        assertThat(node.get("/cache/forged", SESSION, "").status()).isEqualTo(400);
        assertThat(node.send(HttpMethod.DELETE, "/v1/entries?prefix=forged", Buffer.buffer(), SESSION, "").status()).isEqualTo(400);
    }

    @Test
    void aReadFromAMajorityOfOneIsAnsweredAtOnce() {
        node.put("/v1/entries/majority", "a");
        Answer read = node.get("/v1/entries/majority", "Grapevine-Read", "majority");
        assertThat(read.status()).isEqualTo(200);
        assertThat(read.body()).isEqualTo("a");
        assertThat(read.header(SESSION)).isNull();
        assertThat(node.get("/v1/entries/nobody", "Grapevine-Read", "majority").status()).isEqualTo(404);
        assertThat(node.get("/v1/entries/majority", "Grapevine-Read", "region-majority").body()).isEqualTo(read.body());
        assertThat(node.get("/v1/entries/majority", "Grapevine-Read", "all").status()).isEqualTo(400);
        assertThat(node.put("/v1/entries/majority", "b", "Grapevine-Read", "majority").status()).isEqualTo(400);
        assertThat(node.get("/v1/entries?prefix=majority", "Grapevine-Read", "majority").status()).isEqualTo(400);
    }
}
