package io.grapevine.tools.transfer;

import static io.grapevine.tools.transfer.Servers.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.SecondStage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory estimate of {@code import --check}, and values that are too large for one {@code RESTORE}. */
@SecondStage
class TransferSizesIT {

    private static final Pattern NEEDED = Pattern.compile("need about ([\\d,]+) ([KM])iB");

    @TempDir
    private Path directory;
    @AutoClose
    private final Servers servers = new Servers();

    private static long estimate(Object source, int nodePort) {
        Matcher needed = NEEDED.matcher(TransferRun.start("import", source, "--to", url(nodePort), "--check").endsWith(0));
        assertThat(needed.find()).isTrue();
        return Long.parseLong(needed.group(1).replace(",", "")) << (needed.group(2).equals("K") ? 10 : 20);
    }

    /** Imports the keys {@code k0}, {@code k1} and so on, and compares what the node counts for them with the estimates. */
    private static void assertEstimated(String shape, List<Object> sources, int keyCount, int nodePort) {
        try (Keyspace node = new Keyspace(nodePort)) {
            node.run("FLUSHALL");
            TransferRun.start("import", sources.get(0), "--to", url(nodePort)).endsWith(0);
            long used = IntStream.range(0, keyCount).mapToLong(number -> Long.parseLong(node.run("MEMORY USAGE k" + number))).sum();
            for (Object source : sources) {
                long estimate = estimate(source, nodePort);
                System.out.println(shape + ", " + keyCount + " keys: " + 100 * estimate / used + " %");
                assertThat(estimate).as("%s, %d keys", shape, keyCount).isCloseTo(used, withinPercentage(25));
            }
        }
    }

    @Test
    void theEstimateIsWithinAQuarterForEachType() throws IOException {
        int port = servers.redis(directory);
        int nodePort = servers.strongNode();
        Keyspace source = servers.client(port);
        for (String shape : List.of("APPEND K #", "PFADD K #", "SADD K #", "SADD K user:#", "RPUSH K #", "HSET K f# #", "HSET K f# " + "v".repeat(100), "ZADD K #.5 #",
                "XADD K * type order id #", "XADD K * pending #")) {
            for (int[] size : new int[][] {{100, 2}, {30, 50}, {8, 300}}) {
                source.run("FLUSHALL");
                source.repeat(size[0] * size[1], number -> shape.replace("K", "k" + number % size[0]).replace("#", Integer.toString(number)).split(" ", -1));
                for (int key = 0; key < size[0] && shape.contains("pending"); key++) {
                    source.runAll("XGROUP CREATE k" + key + " workers 0; XREADGROUP GROUP workers ada STREAMS k" + key + " >");
                }
                source.run("SAVE");
                assertEstimated(shape, List.of(directory.resolve("dump.rdb"), url(port)), size[0], nodePort);
            }
        }
    }

    /** The source is a node, because {@code redis-server} may have neither documents nor expiring fields. */
    @Test
    void documentsAndExpiringFieldsAreEstimatedAndLargeDocumentsAreSplit() {
        int port = servers.node(config -> config.maxBytes(64 << 20));
        int nodePort = servers.strongNode();
        Keyspace source = servers.client(port);
        for (int[] size : new int[][] {{60, 3}, {20, 30}, {4, 300}, {1, 9_000}}) {
            source.runAll("FLUSHALL; SELECT 0");
            source.repeat(size[0] * size[1], number -> ("HSETEX k" + number % size[0] + " EX 9999999999 FIELDS 1 field" + number + " v").split(" ", -1));
            assertEstimated("expiring fields", List.of(url(port)), size[0], nodePort);
            source.run("FLUSHALL");
            String items = IntStream.range(0, size[1]).mapToObj(id -> "{\"id\":" + id + ",\"text\":\"" + "]},:\\\"".repeat(8) + "\"}").collect(Collectors.joining(","));
            source.repeat(size[0], number -> new String[] {"JSON.SET", "k" + number, "$", "{\"z\":1,\"a \\\"b\\\\.\\n\":[0,[" + items + "],2],\"\":null}"});
            assertEstimated("documents", List.of(url(port)), size[0], nodePort);
            assertThat(servers.client(nodePort).contents()).isEqualTo(source.contents());
        }
    }

    @Test
    void aNodeWithThePrintedConfigTakesAllKeys() throws IOException {
        int port = servers.redis(directory, "--databases", "32", "--maxmemory", "1gb", "--maxmemory-policy", "volatile-ttl");
        servers.client(port).runAll("SETRANGE huge 3000000 x; SELECT 20; SET far 1; SAVE");
        assertThat(TransferRun.start("import", directory.resolve("dump.rdb"), "--check").endsWith(1)).contains("(cache.maxValueBytes)", "(redis.databases)");
        String report = TransferRun.start("import", url(port), "--to", url(servers.strongNode()), "--check").endsWith(1);
        assertThat(report).contains("maxmemory-policy volatile-ttl", "strong.evictionPolicy", "(redis.databases)");
        ObjectNode printed = (ObjectNode) new ObjectMapper().readTree("{" + report.substring(report.indexOf("\"cache\"")) + "}");
        int fitting = servers.node(config -> {
            config.root().set("cache", printed.get("cache"));
            config.redis().setAll((ObjectNode) printed.get("redis"));
        });
        assertThat(TransferRun.start("import", url(port), "--to", url(fitting)).endsWith(0)).contains("equal: 2 keys");
    }

    @Test
    void largeValuesArriveWithASmallHeapAndKeepTheirPendingEntries() throws IOException, InterruptedException {
        int port = servers.redis(directory);
        int nodePort = servers.strongNode();
        Keyspace source = servers.client(port);
        Keyspace node = servers.client(nodePort);
        source.call("EVAL", "for i = 1, 300000 do redis.call('rpush', 'ids', i) end", "0");
        source.repeat(700, number -> new String[] {"XADD", "events", number + 1 + "-0", "text", "x".repeat(10_000)});
        source.runAll("EXPIRE ids 9000; XGROUP CREATE events workers 0; XREADGROUP GROUP workers ada COUNT 50 STREAMS events >; XTRIM events MINID 10; XDEL events 20-0; SAVE");
        for (String from : List.of(url(port), directory.resolve("dump.rdb").toString())) {
            node.run("FLUSHALL");
            Process command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx48m", "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), "io.grapevine.tools.commands.Main", "import", from, "--to", url(nodePort))
                    .redirectErrorStream(true).start();
            String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(command.waitFor()).as(output).isZero();
            assertThat(node.contents().equals(source.contents())).as("the values are equal").isTrue();
            for (String query : List.of("SELECT 0", "XPENDING events workers", "XINFO GROUPS events")) {
                assertThat(node.run(query)).isEqualTo(source.run(query));
            }
        }
    }
}
