package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.FastCrypto;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The law that {@code used_memory} follows the real heap. Three nodes write, remove and expire values of all types at the same time, in all much more than the
 * cache holds, while the live data fits. Nothing may be evicted, and what {@code used_memory} does not count stays below a tenth of the heap.
 *
 * <p>{@code -Dgrapevine.memory.rounds} makes it longer, and {@code -Dgrapevine.memory.seed} gives another mix.
 */
final class UsedMemoryIT {

    private static final int ROUNDS = Integer.getInteger("grapevine.memory.rounds", 12);
    private static final long SEED = Long.getLong("grapevine.memory.seed", 1);
    private static final int NODES = 3;
    private static final long HEAP_BYTES = 256 << 20;
    private static final long MAX_BYTES = 16 << 20;
    private static final int SESSIONS = 2_000;
    /** Of each large collection. Together they fill nearly half of the cache, so there is no room for a copy of each node. */
    private static final int ELEMENTS = 2_000;
    private static final int PADDING_BYTES = 500;
    private static final int STORIES_PER_ROUND = 150;
    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

    /**
     * The commands that add an element to a value of one type and take it out again; K stands for the key, and E for the element.
     *
     * @param remove empty if the type has no such command
     */
    private record Type(String add, String remove) {}

    private static final List<Type> COLLECTIONS = List.of(
            new Type("HSET K E 1", "HDEL K E"),
            new Type("SADD K E", "SREM K E"),
            new Type("ZADD K 1 E", "ZREM K E"),
            new Type("RPUSH K E", "LPOP K"),
            new Type("XADD K * field E", "XTRIM K MAXLEN " + ELEMENTS));
    private static final List<Type> TYPES = Stream.concat(COLLECTIONS.stream(), Stream.of(
            new Type("SET K E", ""),
            new Type("INCR K", ""),
            new Type("PFADD K E", ""),
            new Type("BF.ADD K E", ""),
            new Type("JSON.SET K $ {\"a\":\"E\"}", "JSON.DEL K $.a"),
            new Type("HSETEX K PX 20 FIELDS 1 E 1", ""))).toList();

    @TempDir
    private Path directory = Path.of("");
    private final List<Integer> ports = Ports.free(3 * NODES);
    private final List<NodeProcess> nodes = new ArrayList<>();

    @Test
    @Timeout(3_600)
    void nothingIsEvictedWhileTheLiveDataFitsAndLittleIsUncounted() throws IOException {
        try {
            IntStream.range(0, NODES).forEach(this::start);
            nodes.forEach(NodeProcess::awaitReady);
            // Loads the classes, so that they count as part of an empty node.
            run(0, stories(new SplittableRandom(0), "first", false));
            long emptyBytes = heapBytes(nodes.get(0));
            fill();
            IntStream.range(0, NODES).mapToObj(node -> CompletableFuture.runAsync(() -> churn(node), task -> new Thread(task).start())).toList()
                    .forEach(CompletableFuture::join);
            Patience.soon().untilAsserted(() -> assertThat(nodes.stream().map(node -> node.client().digest()).distinct()).hasSize(1));
            for (NodeProcess node : nodes) {
                long usedBytes = (long) node.client().metric("grapevine_entries_bytes");
                long grownBytes = heapBytes(node) - emptyBytes;
                System.err.println("used_memory is " + usedBytes + " bytes, and the heap has grown by " + grownBytes);
                assertThat(node.client().metric("grapevine_evictions_total")).isZero();
                assertThat(grownBytes).as("the growth of the heap, where used_memory is %d", usedBytes).isBetween(usedBytes / 2, usedBytes + HEAP_BYTES / 10);
            }
            try (RespClient client = client(1)) {
                assertThat(client.run("EXISTS " + String.join(" ", IntStream.range(0, SESSIONS).mapToObj(i -> "session" + i).toList())))
                        .isEqualTo(":" + SESSIONS);
            }
        } finally {
            nodes.forEach(NodeProcess::close);
        }
    }

    private void start(int node) {
        ConfigText config = new ConfigText("node-" + (node + 1)).httpPort(ports.get(node)).gossipPort(ports.get(NODES + node))
                .seeds(ports.subList(NODES, 2 * NODES)).maxBytes(MAX_BYTES);
        config.redis().put("port", ports.get(2 * NODES + node));
        // Otherwise a full collection leaves dead space, which the histogram counts as arrays.
        List<String> program = new ArrayList<>(List.of("-Xmx" + HEAP_BYTES, "-XX:MarkSweepDeadRatio=0"));
        program.addAll(FastCrypto.JVM_OPTIONS);
        program.addAll(NodeProcess.THIS_VERSION);
        nodes.add(NodeProcess.start(directory, List.of(), program, new NodeClient("http://127.0.0.1:" + ports.get(node)), Map.of(),
                "run", config.in(directory).toString()));
    }

    private RespClient client(int node) throws IOException {
        return new RespClient(ports.get(2 * NODES + node));
    }

    /** Writes the data that stays. */
    private void fill() {
        run(0, IntStream.range(0, SESSIONS).mapToObj(i -> "SET session" + i + " " + "v".repeat(300)).toList());
        for (int type = 0; type < COLLECTIONS.size(); type++) {
            String add = COLLECTIONS.get(type).add();
            String key = "large" + type;
            run(0, IntStream.range(0, ELEMENTS).mapToObj(i -> command(add, key, element("stays" + i))).toList());
        }
    }

    private void churn(int node) {
        SplittableRandom random = new SplittableRandom(SEED * NODES + node);
        for (int round = 0; round < ROUNDS; round++) {
            run(node, stories(random, node + "." + round, true));
        }
    }

    /** Each story writes something, and ends it in one of the ways that its type has. */
    private static List<String> stories(SplittableRandom random, String name, boolean withLarge) {
        List<String> commands = new ArrayList<>();
        for (int story = 0; story < STORIES_PER_ROUND; story++) {
            String element = element(name + "." + story);
            if (withLarge && random.nextInt(4) == 0) {
                int type = random.nextInt(COLLECTIONS.size());
                commands.add(command(COLLECTIONS.get(type).add(), "large" + type, element));
                commands.add(command(COLLECTIONS.get(type).remove(), "large" + type, element));
            } else {
                Type type = TYPES.get(random.nextInt(TYPES.size()));
                String key = "small" + name + "." + story;
                commands.add(command(type.add(), key, element.repeat(1 + random.nextInt(20))));
                if (!type.remove().isEmpty() && random.nextBoolean()) {
                    commands.add(command(type.remove(), key, element));
                }
                commands.add(random.nextBoolean() ? "DEL " + key : "PEXPIRE " + key + " " + random.nextInt(1, 50));
            }
        }
        return commands;
    }

    private static String element(String name) {
        return name + "x".repeat(PADDING_BYTES);
    }

    private static String command(String template, String key, String element) {
        return template.replaceAll("\\bK\\b", key).replaceAll("\\bE\\b", element);
    }

    /** Sends commands in pipelines. */
    private void run(int node, List<String> commands) {
        try (RespClient client = client(node)) {
            for (int from = 0; from < commands.size(); from += 50) {
                List<String> some = commands.subList(from, Math.min(commands.size(), from + 50));
                client.send(String.join("", some.stream().map(line -> RespClient.command(List.of(line.split(" ")))).toList()));
                for (String command : some) {
                    assertThat(client.reply()).as("%.40s", command).doesNotStartWith("-");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JVM collects its garbage for this. The last line is: Total, objects, bytes. */
    private static long heapBytes(NodeProcess node) {
        String[] total = Shell.run(JCMD.toString(), Long.toString(node.pid()), "GC.class_histogram").strip().split("\\s+");
        return Long.parseLong(total[total.length - 1]);
    }
}
