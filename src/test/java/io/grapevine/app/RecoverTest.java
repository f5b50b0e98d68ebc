package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.grapevine.driver.NodeClock;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code grapevine recover} against real nodes that refuse requests while they are stale. */
@Slow
final class RecoverTest {

    private static final String ADVICE = "run 'grapevine recover'";
    private static final String NAMES = "waits for node-2, node-3";

    /** The status and the body. */
    private static String call(OperatedCluster cluster, String method, String target, String body) {
        var answer = cluster.http(1).must(method, target, body.getBytes(UTF_8));
        return answer.statusCode() + " " + new String(answer.body(), UTF_8);
    }

    private static void writeAndLock(OperatedCluster cluster) {
        soon().until(() -> call(cluster, "PUT", "/v1/entries/session", "ada").startsWith("20"));
        soon().until(() -> call(cluster, "POST", "/v1/locks/first?ttl=10s", "").startsWith("20"));
        soon().until(() -> cluster.http(1).metric("grapevine_strong_failure_tolerance") == 1);
    }

    private static void recover(OperatedCluster cluster) {
        soon().untilAsserted(() -> assertThat(call(cluster, "GET", "/v1/entries/session", ""))
                .startsWith("503 ")
                .containsSubsequence(NAMES, "Ask them first", ADVICE));
        soon().untilAsserted(() -> assertThat(cluster.run(1, "recover"))
                .startsWith("0 Surviving: node-1\nTo be given up: node-2, node-3\n")
                .contains(
                        "Merged keys keep",
                        "Strong keys and locks: Writes after",
                        "locks are granted again",
                        "Nothing was changed"));
        assertThat(call(cluster, "GET", "/health/ready?fresh=true", ""))
                .startsWith("503 ")
                .contains(NAMES, ADVICE);
        assertThat(cluster.run(1, "cluster")).contains("refuses", NAMES, ADVICE).doesNotContain("grapevine forget");
        assertThat(cluster.run(1, "doctor"))
                .contains("no-majority (node-1)", "refuses", NAMES, ADVICE)
                .doesNotContain("grapevine forget");

        assertThat(cluster.run(1, "recover", "--confirm")).startsWith("0 ").contains("Given up: node-2, node-3");

        assertThat(call(cluster, "GET", "/v1/entries/session", "")).isEqualTo("200 ada");
        assertThat(call(cluster, "GET", "/health/ready?fresh=true&strong=true", ""))
                .startsWith("200 ");
        assertThat(cluster.run(1, "recover", "--confirm")).startsWith("0 The cluster has a majority");
    }

    @Test
    void theLastOfThreeServesMergedKeysAndLocksAgain(@TempDir Path directory) {
        try (OperatedCluster cluster =
                new OperatedCluster(directory, 3, config -> config.http().put("whenStale", "refuse")).startAll()) {
            writeAndLock(cluster);
            assertThat(cluster.run(1, "recover", "--confirm")).startsWith("0 The cluster has a majority");
            cluster.crash(2);
            cluster.crash(3);
            recover(cluster);
            soon().until(() ->
                    call(cluster, "POST", "/v1/locks/second?ttl=10s", "").startsWith("20"));
        }
    }

    @Test
    void survivorsThatRestartWithoutASeedRecoverTogether(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 4, config -> {
                    config.http().put("whenStale", "refuse");
                    ArrayNode seeds = config.gossip().withArray("seeds");
                    seeds.remove(0);
                    seeds.remove(0);
                    OperatedCluster.disk(config, directory);
                })
                .startAll()) {
            soon().untilAsserted(() -> assertThat(cluster.run(1, "cluster"))
                    .contains("Counted for a majority: node-1, node-2, node-3, node-4.\n"));
            writeAndLock(cluster);
            cluster.crash(3);
            cluster.crash(4);
            cluster.stop(1);
            cluster.stop(2);
            cluster.start(1, NodeClock.ofSystem());
            cluster.start(2, NodeClock.ofSystem());

            soon().untilAsserted(() -> assertThat(cluster.run(1, "recover"))
                    .startsWith("0 Surviving: node-1, node-2\nTo be given up: node-3, node-4\n"));
            assertThat(cluster.run(1, "recover", "--confirm")).startsWith("0 ").contains("Given up: node-3, node-4");
            assertThat(call(cluster, "GET", "/v1/entries/session", "")).isEqualTo("200 ada");
            soon().until(() -> cluster.http(2).ready() == 200);
        }
    }

    @Test
    void lostNodesThatReturnAndServeLeaveTheChoiceToTheOperator(@TempDir Path directory) throws IOException {
        try (OperatedCluster cluster = new OperatedCluster(directory, 3, config -> {
                    config.http().put("whenStale", "refuse");
                    OperatedCluster.strong(config);
                    OperatedCluster.disk(config, directory);
                })
                .startAll()) {
            writeAndLock(cluster);
            cluster.crash(2);
            cluster.crash(3);
            soon().until(() -> cluster.run(1, "recover", "--confirm").contains("Given up: node-2, node-3"));
            assertThat(call(cluster, "PUT", "/v1/entries/s:owner", "recovered")).startsWith("20");
            cluster.stop(1);
            cluster.start(2, NodeClock.ofSystem());
            cluster.start(3, NodeClock.ofSystem());
            soon().until(() -> cluster.run(2, "put", "s:owner", "returned").startsWith("0 "));

            cluster.start(1, NodeClock.ofSystem());
            soon().untilAsserted(() -> assertThat(cluster.run(2, "doctor"))
                    .contains("histories-conflict (node-1, node-2, node-3)", "'grapevine recover --confirm'"));
            soon().untilAsserted(() -> assertThat(call(cluster, "GET", "/v1/entries/s:owner", ""))
                    .startsWith("503 ")
                    .contains("one on node-1 (recovered at ", "one on node-2, node-3 (about 1 write of its own"));
            soon().until(() -> call(cluster, "GET", "/v1/entries/session", "").equals("200 ada"));
            assertThat(cluster.http(2).metric("grapevine_strong_conflict_writes"))
                    .isOne();
            assertThat(cluster.run(2, "recover"))
                    .contains("keeps the one on node-2, node-3", "sets aside one on node-1", "Nothing was changed");

            assertThat(cluster.run(2, "recover", "--confirm")).startsWith("0 ").contains("The conflict has ended");
            soon().until(() -> call(cluster, "GET", "/v1/entries/s:owner", "").equals("200 returned"));
            Path kept = directory.resolve("node-1-disk/node-1.abandoned.1");
            assertThat(cluster.run(2, "doctor")).contains("keys-set-aside (node-1)", kept.toString());
            Files.delete(kept);
            assertThat(cluster.run(2, "doctor")).doesNotContain("keys-set-aside", "histories-conflict");
        }
    }

    @Test
    void oneNodeThatRestartsAloneKeepsItsDataAndTakesTheOthersBack(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 3, config -> {
                    config.http().put("whenStale", "refuse");
                    OperatedCluster.strong(config);
                    OperatedCluster.disk(config, directory);
                })
                .startAll()) {
            writeAndLock(cluster);
            assertThat(call(cluster, "PUT", "/v1/entries/s:job", "1")).startsWith("20");
            for (int node = 1; node <= 3; node++) {
                cluster.stop(node);
            }
            cluster.start(1, NodeClock.ofSystem());
            recover(cluster);
            assertThat(call(cluster, "GET", "/v1/entries/s:job", "")).isEqualTo("200 1");
            assertThat(call(cluster, "PUT", "/v1/entries/s:job", "2")).startsWith("20");

            cluster.start(2, NodeClock.ofSystem());
            cluster.start(3, NodeClock.ofSystem());
            soon().untilAsserted(() -> assertThat(cluster.run(1, "cluster"))
                    .contains("Counted for a majority: node-1, node-2, node-3.\n"));
            soon().until(() -> cluster.http(1).metric("grapevine_strong_failure_tolerance") == 1);
        }
    }
}
