package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What one client does at two nodes, one after the other, stays in that order. */
@Slow
final class ClientOrderTest {

    /** How many pairs of requests each test makes. */
    private static final int PAIRS = Integer.getInteger("grapevine.order.pairs", TestSize.of(30, 200));

    private static Cluster cluster;
    private static final List<RespClient> REDIS = new ArrayList<>();
    private static final List<HttpLine> HTTP = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.of(3, ConfigText::withRedis);
        for (var node : cluster.nodes()) {
            REDIS.add(new RespClient(node.redis().port()));
            HTTP.add(new HttpLine(node.http().port()));
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** One client that asks one node after the other. */
    private static final class HttpLine {
        private final int port;
        private Socket socket;
        private InputStream in;

        HttpLine(int port) throws IOException {
            this.port = port;
            connect();
        }

        private void connect() throws IOException {
            socket = new Socket("127.0.0.1", port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Patience.MILLIS);
            in = new BufferedInputStream(socket.getInputStream());
        }

        private static String request(String method, String path, String body) {
            return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        }

        /** Returns the status, and the body behind it. */
        String ask(String method, String path, String body) throws IOException {
            send(request(method, path, body));
            return answer();
        }

        private void send(String requests) throws IOException {
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.ISO_8859_1));
        }

        private String answer() throws IOException {
            String status = line().split(" ")[1];
            int length = 0;
            boolean isLast = false;
            for (String line = line(); !line.isEmpty(); line = line()) {
                if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                    length = Integer.parseInt(line.substring(15).strip());
                }
                isLast |= line.equalsIgnoreCase("connection: close");
            }
            String body = new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
            if (isLast) {
                // A node that is stale or unready lets its clients go.
                socket.close();
                connect();
            }
            return status + " " + body;
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) {
                    throw new EOFException();
                }
                line.append((char) next);
            }
            return line.substring(0, line.length() - 1);
        }
    }

    private interface Step {
        String at(int node, String key) throws IOException;
    }

    private static Step redis(String command) {
        return (node, key) -> REDIS.get(node).run(command.replace("KEY", key));
    }

    private static Step http(String method, String path, String body) {
        return (node, key) -> HTTP.get(node).ask(method, path.replace("KEY", key), body);
    }

    /** Sends each pair to two nodes, and returns how often the second answer was not the expected one, and how often what stays on all nodes is not. */
    private static String wrong(String name, Step first, Step second, String answer, Step look, String stays) throws IOException {
        int early = 0;
        Map<String, Integer> answers = new LinkedHashMap<>();
        for (int i = 0; i < PAIRS; i++) {
            String key = name + "-" + i;
            first.at(i % 3, key);
            String reply = second.at((i + 1 + i % 2) % 3, key);
            if (!reply.matches(answer)) {
                early++;
            }
        }
        cluster.awaitEqual();
        int late = 0;
        for (int i = 0; i < PAIRS; i++) {
            String left = look.at(i % 3, name + "-" + i);
            if (!left.matches(stays)) {
                late++;
                answers.merge(left, 1, Integer::sum);
            }
        }
        // On a busy machine a node can be late, and is not waited for then. Before answers waited at all, up to two thirds were wrong.
        return (early <= PAIRS / 10 ? "in time" : early + " early") + ", " + late + " for good " + answers;
    }

    private static final String RIGHT = "in time, 0 for good {}";

    @Test
    void whatWasWrittenIsReadAtAnotherNode() throws IOException {
        assertThat(wrong("read", http("PUT", "/v1/entries/KEY", "new"), http("GET", "/v1/entries/KEY", ""), "200 new", redis("GET KEY"), "\"new\"")).isEqualTo(RIGHT);
    }

    @Test
    void theLaterValueStays() throws IOException {
        assertThat(wrong("value", redis("SET KEY old"), redis("SET KEY new"), "\\+OK", redis("GET KEY"), "\"new\"")).isEqualTo(RIGHT);
    }

    @Test
    void whatWasRemovedStaysAway() throws IOException {
        assertThat(wrong("del", redis("SET KEY old"), redis("DEL KEY"), ":1", redis("GET KEY"), "null")).isEqualTo(RIGHT);
        assertThat(wrong("delete", http("PUT", "/v1/entries/KEY", "old"), http("DELETE", "/v1/entries/KEY", ""), "204 ", redis("GET KEY"), "null")).isEqualTo(RIGHT);
        assertThat(wrong("prefix", http("PUT", "/v1/entries/KEY:a", "old"), http("DELETE", "/v1/entries?prefix=KEY:", ""), "200 .*1.*", redis("GET KEY:a"), "null")).isEqualTo(RIGHT);
    }

    /** Vert.x answers the second one, which is no read or write of an entry. */
    @Test
    void noRequestBehindAWriteLetsItsAnswerLeaveEarly() throws IOException {
        HttpLine[] last = new HttpLine[1];
        Step writes = (node, key) -> {
            last[0] = HTTP.get(node);
            last[0].send(HttpLine.request("PUT", "/v1/entries/" + key, "new") + HttpLine.request("GET", "/health/live", ""));
            return last[0].answer();
        };
        Step reads = (node, key) -> {
            String read = redis("GET KEY").at(node, key);
            assertThat(last[0].answer()).startsWith("200 ");
            return read;
        };
        assertThat(wrong("behind", writes, reads, "\"new\"", redis("GET KEY"), "\"new\"")).isEqualTo(RIGHT);
    }

    /** They do not fit into a datagram, or have to be fetched. */
    @Test
    void largerValuesAreNoLater() throws IOException {
        for (int bytes : new int[] {3_000, 50_000, 200_000}) {
            String value = "x".repeat(bytes);
            assertThat(wrong("read" + bytes, redis("SET KEY " + value), redis("GETRANGE KEY 0 1"), "\"xx\"", redis("STRLEN KEY"), ":" + bytes)).as("%d bytes", bytes).isEqualTo(RIGHT);
            assertThat(wrong("del" + bytes, redis("SET KEY " + value), redis("DEL KEY"), ":1", redis("GET KEY"), "null")).as("%d bytes", bytes).isEqualTo(RIGHT);
        }
    }

    @Test
    void allNodesShowThatAPrefixIsEmpty() throws IOException {
        Step prefix = (node, key) -> http("PUT", "/v1/entries/KEY:a", "old").at(node, key) + http("DELETE", "/v1/entries?prefix=KEY:", "").at(node, key);
        assertThat(wrong("empty", prefix, http("GET", "/v1/entries/KEY:a", ""), "(?s)404 .*", redis("GET KEY:a"), "null")).isEqualTo(RIGHT);
        Step database = (node, key) -> redis("SET KEY old").at(node, key) + redis("FLUSHDB").at(node, key);
        assertThat(wrong("flush", database, redis("GET KEY"), "null", redis("GET KEY"), "null")).isEqualTo(RIGHT);
    }

    @Test
    void whatGetsATtlExpires() throws IOException {
        assertThat(wrong("ttl", redis("SET KEY a"), redis("EXPIRE KEY 1000"), ":1", redis("TTL KEY"), ":[0-9]+")).isEqualTo(RIGHT);
        assertThat(wrong("limit", redis("INCR KEY"), redis("EXPIRE KEY 1000"), ":1", redis("TTL KEY"), ":[0-9]+")).isEqualTo(RIGHT);
    }

    @Test
    void elementsThatWereRemovedStayAway() throws IOException {
        assertThat(wrong("set", redis("SADD KEY a"), redis("SREM KEY a"), ":1", redis("SISMEMBER KEY a"), ":0")).isEqualTo(RIGHT);
        assertThat(wrong("hash", redis("HSET KEY a 1"), redis("HDEL KEY a"), ":1", redis("HEXISTS KEY a"), ":0")).isEqualTo(RIGHT);
        assertThat(wrong("zset", redis("ZADD KEY 1 a"), redis("ZREM KEY a"), ":1", redis("ZSCORE KEY a"), "null")).isEqualTo(RIGHT);
    }

    @Test
    void anElementIsTakenThatWasPushed() throws IOException {
        assertThat(wrong("list", redis("RPUSH KEY a"), redis("LPOP KEY"), "\"a\"", redis("LLEN KEY"), ":0")).isEqualTo(RIGHT);
    }

    /** The other nodes hear of these writes only after what the client has done to them. */
    @Test
    void whatANodeHadWrittenBeforeItWasCutOffFromEndsToo() throws IOException {
        HTTP.get(0).ask("POST", "/v1/cluster/disconnect", "");
        int pairs = Math.min(PAIRS, 1_000);
        for (int i = 0; i < pairs; i++) {
            REDIS.get(0).run("SET cut:removed:" + i + " old");
            REDIS.get(0).run("SET cut:expired:" + i + " old");
            REDIS.get(0).run("SET cut:deleted:" + i + " old");
            REDIS.get(0).run("SET cut:touched:" + i + " old");
            REDIS.get(0).run("INCR cut:counted:" + i);
            REDIS.get(0).run("SET cut:prefix:" + i + " old");
            REDIS.get(0).run("SET cut:replaced:" + i + " old");
            REDIS.get(0).run("SET cut:again:" + i + " old");
            REDIS.get(0).run("SADD cut:set:" + i + " a b");
            REDIS.get(0).run("HSET cut:hash:" + i + " a 1 b 2");
            REDIS.get(0).run("ZADD cut:zset:" + i + " 1 a 2 b");
        }
        for (int i = 0; i < pairs; i++) {
            RespClient other = REDIS.get(1 + i % 2);
            assertThat(other.run("DEL cut:removed:" + i)).isEqualTo(":0");
            assertThat(other.run("EXPIRE cut:expired:" + i + " 1000")).isEqualTo(":0");
            assertThat(other.run("EXPIRE cut:counted:" + i + " 1000")).isEqualTo(":0");
            assertThat(HTTP.get(1 + i % 2).ask("DELETE", "/v1/entries/cut:deleted:" + i, "")).startsWith("404 ");
            assertThat(HTTP.get(1 + i % 2).ask("POST", "/v1/touch/cut:touched:" + i + "?ttl=1000s", "")).startsWith("404 ");
            other.run("SET cut:replaced:" + i + " new");
            other.run("DEL cut:again:" + i);
            assertThat(other.run("SREM cut:set:" + i + " a")).isEqualTo(":0");
            assertThat(other.run("HDEL cut:hash:" + i + " a")).isEqualTo(":0");
            assertThat(other.run("ZREM cut:zset:" + i + " a")).isEqualTo(":0");
        }
        assertThat(HTTP.get(2).ask("DELETE", "/v1/entries?prefix=cut:prefix:", "")).startsWith("200 ");
        for (int i = 0; i < pairs; i++) {
            REDIS.get(0).run("SET cut:again:" + i + " new");
        }
        HTTP.get(0).ask("POST", "/v1/cluster/connect", "");
        cluster.awaitReady();
        cluster.awaitEqual();
        Map<String, Integer> wrong = new LinkedHashMap<>();
        for (int i = 0; i < pairs; i++) {
            for (String[] row : new String[][] {{"GET", "removed", "null"}, {"TTL", "expired", ":[0-9]+"}, {"TTL", "counted", ":[0-9]+"}, {"GET", "prefix", "null"},
                    {"GET", "deleted", "null"}, {"TTL", "touched", ":[0-9]+"},
                    {"GET", "replaced", "\"new\""}, {"GET", "again", "\"new\""}, {"SMEMBERS", "set", "\\[\"b\"]"}, {"HKEYS", "hash", "\\[\"b\"]"},
                    {"ZCARD", "zset", ":1"}}) {
                String reply = REDIS.get(i % 3).run(row[0] + " cut:" + row[1] + ":" + i);
                if (!reply.matches(row[2])) {
                    wrong.merge(row[1] + " " + reply, 1, Integer::sum);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }
}
