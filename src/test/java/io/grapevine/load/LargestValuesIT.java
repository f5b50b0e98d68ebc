package io.grapevine.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.FastCrypto;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three full pods of 256 MiB copy and move values of the largest size, which the peers then fetch whole. Each command
 * succeeds on all nodes, or is refused and changes nothing. No node runs out of memory.
 */
final class LargestValuesIT {

    private static final long LIMIT_BYTES = MemoryPlan.MIN_LIMIT_BYTES;
    private static final String TEXT = "v".repeat(500_000);

    private final List<Integer> ports = Ports.free(9);
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<RouteLoad> loads = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::close);
        assertNoNodeRanOutOfMemory();
    }

    private void assertNoNodeRanOutOfMemory() {
        for (NodeProcess node : nodes) {
            assertThat(node.outputOfItsOwn()).doesNotContain("OutOf");
        }
    }

    @Test
    void theLargestValuesReachAllNodes(@TempDir Path directory) throws Exception {
        for (int i = 0; i < 3; i++) {
            nodes.add(start(directory, i));
            loads.add(new RouteLoad(nodes.get(i).client().base() + "#" + ports.get(3 * i + 1), ""));
        }
        nodes.forEach(NodeProcess::awaitReady);

        // Evicted short values leave gaps in the pages, which take memory.
        loads.get(0).fill(1_000);

        redis(0, "JSON.SET", "a", "$", "{}");
        grow(i -> List.of("JSON.SET", "a", "$.f" + i, '"' + TEXT + '"'));
        awaitOnAllNodes(":26", "JSON.OBJLEN", "a");
        assertThat(redis(0, "RENAME", "a", "b")).startsWith("-ERR the command needs");
        assertThat(redis(1, "COPY", "a", "b")).startsWith("-ERR the command needs");
        assertThat(redis(2, "MOVE", "a", "1")).startsWith("-ERR the command needs");
        awaitOnAllNodes(":1", "EXISTS", "a", "b");

        for (int i = 12; i < 26; i++) {
            redis(0, "JSON.DEL", "a", "$.f" + i);
        }
        rename();
        awaitOnAllNodes(":12", "JSON.OBJLEN", "b");
        awaitOnAllNodes(":0", "EXISTS", "a");
        redis(0, "DEL", "b");

        grow(i -> List.of("HSET", "a", "f" + i, TEXT));
        assertThat(redis(0, "RENAME", "a", "b")).startsWith("-ERR the command needs");
        for (int i = 16; i < 26; i++) {
            redis(0, "HDEL", "a", "f" + i);
        }
        rename();
        awaitOnAllNodes(":16", "HLEN", "b");

        nodes.get(2).close();
        nodes.set(2, start(directory, 2));
        nodes.get(2).awaitReady();
        awaitOnAllNodes(":16", "HLEN", "b");
    }

    /** Adds to the key {@code a} until it has reached its limit. */
    private void grow(IntFunction<List<String>> write) throws Exception {
        String reply = "";
        for (int i = 0; !reply.startsWith("-"); i++) {
            reply = redis(0, write.apply(i).toArray(String[]::new));
        }
        assertThat(reply).contains("cache.maxCollectionBytes");
    }

    /** Eviction lags behind on a busy machine, and the entries then leave less room. */
    private void rename() throws Exception {
        Patience.soon().until(() -> nodes.get(0).client().metric("grapevine_entries_bytes") < 42 << 20);
        assertThat(redis(0, "RENAME", "a", "b")).isEqualTo("+OK");
    }

    private void awaitOnAllNodes(String reply, String... command) {
        for (int i = 0; i < nodes.size(); i++) {
            int node = i;
            Patience.soon().until(() -> redis(node, command), reply::equals);
        }
    }

    private String redis(int node, String... words) throws Exception {
        assertNoNodeRanOutOfMemory();
        Call call = Call.of(words[0], Call.RESP, () -> LimitCalls.command(words));
        return loads.get(node).sendAlone(call.gets("200|400")).start();
    }

    private NodeProcess start(Path directory, int index) {
        List<Integer> own = ports.subList(3 * index, 3 * index + 3);
        List<Integer> seeds = List.of(ports.get(2), ports.get(5), ports.get(8));
        ConfigText config = Pods.config("pod" + index, LIMIT_BYTES, own, seeds);
        return Pods.start(LIMIT_BYTES, directory, config, own.get(0), FastCrypto.JVM_OPTIONS);
    }
}
