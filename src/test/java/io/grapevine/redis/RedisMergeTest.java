package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.HyperLogLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests clients that change the same counters, hashes and streams on three nodes at the same time. */
@Slow
final class RedisMergeTest {

    private static final int NODES = 3;
    private static final int ROUNDS = TestSize.of(200, 1_000);
    private static final int ENTRIES = 200;
    private static final int CHANGES = 100;

    @AutoClose
    private static Cluster cluster = Cluster.of(NODES, ConfigText::withRedis);

    private static RespClient client(int index) throws IOException {
        return new RespClient(cluster.node(index).redis().port());
    }

    private static void count(int index) {
        try (RespClient client = client(index)) {
            for (int i = 0; i < ROUNDS; i++) {
                client.send("INCR hits\r\nINCRBYFLOAT sum 0.1\r\nHINCRBY page views 2\r\nHSET page node" + index + " " + i + "\r\nPFADD visitors " + visitor(index, i)
                        + "\r\nBF.ADD seen " + visitor(index, i) + "\r\n");
                for (int reply = 0; reply < 6; reply++) {
                    assertThat(client.reply()).doesNotStartWith("-");
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String visitor(int index, int round) {
        return "visitor-" + index + "-" + round;
    }

    private static void awaitOnAll(String command, String reply) throws IOException {
        for (int i = 0; i < NODES; i++) {
            try (RespClient client = client(i)) {
                await().atMost(Patience.TIME).untilAsserted(() -> assertThat(client.run(command)).isEqualTo(reply));
            }
        }
    }

    @Test
    void keepsTheChangesOfAllNodesToOneDocument() throws Exception {
        try (RespClient client = client(0)) {
            client.run("JSON.SET cart $ {\"items\":[],\"total\":0,\"by\":{}}");
        }
        awaitOnAll("JSON.GET cart .total", "\"0\"");
        List<CompletableFuture<Void>> changing = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            int index = i;
            changing.add(CompletableFuture.runAsync(() -> change(index), task -> new Thread(task).start()));
        }
        for (CompletableFuture<Void> one : changing) {
            one.get(Patience.SECONDS, TimeUnit.SECONDS);
        }
        awaitOnAll("JSON.GET cart .total", "\"" + NODES * CHANGES + "\"");
        awaitOnAll("JSON.ARRLEN cart .items", ":" + NODES * CHANGES);
        for (int i = 0; i < NODES; i++) {
            awaitOnAll("JSON.GET cart .by.node" + i, "\"{\"last\":" + (CHANGES - 1) + "}\"");
        }
        String document;
        try (RespClient client = client(0)) {
            document = client.run("JSON.GET cart");
        }
        awaitOnAll("JSON.GET cart", document);
    }

    private static void change(int index) {
        try (RespClient client = client(index)) {
            for (int i = 0; i < CHANGES; i++) {
                assertThat(client.run("JSON.MERGE cart $.by {\"node" + index + "\":{\"last\":" + i + "}}")).isEqualTo("+OK");
                assertThat(client.run("JSON.ARRAPPEND cart $.items \"" + index + "-" + i + "\"")).startsWith("[:");
                assertThat(client.run("JSON.NUMINCRBY cart $.total 1")).startsWith("\"[");
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void losesNoIncrement() throws Exception {
        List<CompletableFuture<Void>> counting = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            int index = i;
            counting.add(CompletableFuture.runAsync(() -> count(index), task -> new Thread(task).start()));
        }
        for (CompletableFuture<Void> one : counting) {
            one.get(Patience.SECONDS, TimeUnit.SECONDS);
        }
        long total = (long) NODES * ROUNDS;
        String last = "\"" + (ROUNDS - 1) + "\"";
        awaitOnAll("GET hits", "\"" + total + "\"");
        awaitOnAll("GET sum", "\"" + total / 10 + "\"");
        awaitOnAll("HGETALL page", "[\"node0\", " + last + ", \"node1\", " + last + ", \"node2\", " + last + ", \"views\", \"" + 2 * total + "\"]");
        HyperLogLog all = new HyperLogLog();
        for (int i = 0; i < NODES; i++) {
            for (int round = 0; round < ROUNDS; round++) {
                all.add(RespClient.bytes(visitor(i, round)));
            }
        }
        assertThat(all.count()).isBetween(total - total / 30, total + total / 30);
        awaitOnAll("PFCOUNT visitors", ":" + all.count());
        for (int i = 0; i < NODES; i++) {
            int writer = i;
            awaitOnAll("BF.MEXISTS seen" + IntStream.range(0, ROUNDS).mapToObj(round -> " " + visitor(writer, round)).collect(Collectors.joining()),
                    "[" + ":1, ".repeat(ROUNDS - 1) + ":1]");
        }
    }

    private static void add(int index) {
        try (RespClient client = client(index)) {
            for (int i = 0; i < ENTRIES; i++) {
                client.send("XADD log * " + index + " " + i + "\r\nXADD recent MAXLEN 10 * " + index + " " + i + "\r\nXADD log:" + index + " * n " + i + "\r\n");
                assertThat(client.reply()).startsWith("\"");
                assertThat(client.reply()).startsWith("\"");
                assertThat(client.reply()).startsWith("\"");
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Reads a stream of each node, while they are written, as the manual says. */
    private static void readAllOnce() {
        String[] last = {"0", "0", "0"};
        int[] next = new int[NODES];
        try (RespClient client = client(1)) {
            while (next[0] < ENTRIES || next[1] < ENTRIES || next[2] < ENTRIES) {
                String reply = client.run("XREAD BLOCK 0 STREAMS log:0 log:1 log:2 " + String.join(" ", last));
                Matcher entry = Pattern.compile("\"log:(\\d)\"|\\[\"([0-9-]+)\", \\[\"n\", \"(\\d+)\"]]").matcher(reply);
                int stream = -1;
                while (entry.find()) {
                    if (entry.group(1) != null) {
                        stream = Integer.parseInt(entry.group(1));
                    } else {
                        assertThat(Integer.parseInt(entry.group(3))).as("the next entry of node %d", stream).isEqualTo(next[stream]++);
                        last[stream] = entry.group(2);
                    }
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void losesNoEntryOfAStream() throws Exception {
        List<CompletableFuture<Void>> adding = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            adding.add(CompletableFuture.runAsync(RedisMergeTest::readAllOnce, task -> new Thread(task).start()));
        }
        for (int i = 0; i < NODES; i++) {
            int index = i;
            adding.add(CompletableFuture.runAsync(() -> add(index), task -> new Thread(task).start()));
        }
        for (CompletableFuture<Void> one : adding) {
            one.get(Patience.SECONDS, TimeUnit.SECONDS);
        }
        awaitOnAll("XLEN log", ":600");
        try (RespClient client = client(0)) {
            String all = client.run("XRANGE log - +");
            for (int i = 0; i < NODES; i++) {
                int last = -1;
                for (int round = 0; round < ENTRIES; round += 37) {
                    int at = all.indexOf("[\"" + i + "\", \"" + round + "\"]");
                    assertThat(at).as("entry %d of node %d", round, i).isGreaterThan(last);
                    last = at;
                }
            }
            assertThat(client.run("XINFO STREAM log")).contains("\"entries-added\", :600");
            awaitOnAll("XRANGE log - +", all);
            client.run("XADD recent MAXLEN 10 * last entry");
        }
        awaitOnAll("XLEN recent", ":10");
    }

    /** The changes cannot see each other, because the nodes are disconnected meanwhile. */
    @Test
    void mergesDeadlinesOfFields() throws IOException {
        try (RespClient one = client(0); RespClient other = client(1)) {
            one.run("HSET session user ada cart 3");
            one.run("HSET ending a 1 b 2");
            awaitOnAll("HLEN session", ":2");
            awaitOnAll("HLEN ending", ":2");
            cluster.node(1).driver().run((node, now) -> node.disconnect(now));
            one.run("HPEXPIRE session 1 FIELDS 2 user cart");
            other.run("HSET session cart 4");
            one.run("HPEXPIRE ending 1 FIELDS 1 a");
            other.run("HPEXPIRE ending 1 FIELDS 1 b");
            cluster.node(1).driver().run((node, now) -> node.connect(now));
            awaitOnAll("HGETALL session", "[\"cart\", \"4\"]");
            awaitOnAll("HLEN ending", ":0");
            awaitOnAll("EXISTS ending", ":0");
        }
    }
}
