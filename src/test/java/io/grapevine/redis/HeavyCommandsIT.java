package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.redis.command.RedisSettings;
import io.grapevine.testkit.NodeClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that could take minutes or gigabytes are quick, or are refused with the limit, on a node with a heap of 256 MB. */
final class HeavyCommandsIT {

    private static final String LONG = "x".repeat(900_000);
    /** Without their limits, these commands take at least twice as long. */
    private static final Duration MAX_CPU = Duration.ofSeconds(4);

    /** Sends a command, and checks how its reply begins and how much processor time the node takes for it. */
    private static String expect(SmallNode node, RespClient client, String words, String reply) throws IOException {
        Duration before = cpuTime(node);
        String found = client.run(words);
        String name = words.substring(0, Math.min(40, words.length()));
        assertThat(found.substring(0, Math.min(300, found.length()))).as(name).startsWith(reply);
        assertThat(cpuTime(node).minus(before)).as(name).isLessThan(MAX_CPU);
        return found;
    }

    private static Duration cpuTime(SmallNode node) {
        return ProcessHandle.of(node.process.pid()).orElseThrow().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static String numbers(String before, int from, int count) {
        return IntStream.range(from, from + count).mapToObj(i -> before + i).collect(Collectors.joining());
    }

    @Test
    void areQuickOrRefused(@TempDir Path directory) throws IOException {
        try (SmallNode node = new SmallNode(directory, List.of(), Map.of()); RespClient client = node.client()) {
            for (String fill : List.of("SET long " + LONG, "HSET hash f " + LONG, "SADD one " + LONG, "XADD stream * f " + LONG, "SET a " + "a".repeat(4_999),
                    "RPUSH names" + " long".repeat(10_000), "PFADD sketch" + numbers(" ", 0, 50_000), "SADD set" + numbers(" ", 0, 100_000))) {
                assertThat(client.run(fill)).doesNotStartWith("-");
            }
            expect(node, client, "HGETEX hash PERSIST FIELDS 10000" + " f".repeat(10_000), "-ERR the elements have");
            expect(node, client, "XREAD STREAMS" + " stream".repeat(1_000) + " 0".repeat(1_000), "-ERR the");
            expect(node, client, "SORT names BY nosort GET *", "-ERR the command needs more than");
            expect(node, client, "SORT names BY * ALPHA STORE sorted", "-ERR the command needs more than");
            expect(node, client, "SSCAN one 0 MATCH *" + "?".repeat(1_000) + "y*", "[\"0\", []]");
            expect(node, client, "KEYS " + "[a]".repeat(5_000_000), "[]");
            expect(node, client, "PFCOUNT" + " sketch".repeat(100_000), ":");
            expect(node, client, "SINTERCARD 10000" + " set".repeat(10_000), ":100000");
            expect(node, client, "SDIFFSTORE difference set" + numbers(" missing-", 0, 50_000), ":100000");
            expect(node, client, "SUNIONSTORE union set" + numbers(" missing-", 0, 50_000), ":100000");
            expect(node, client, "ZUNIONSTORE sum 9" + " set".repeat(9), "-ERR the command needs more than");
            expect(node, client, "COMMAND INFO" + " set".repeat(900_000), "-ERR the command has 900002 arguments");
            expect(node, client, "EVAL for\ti=1,9999\tdo\tredis.call('lcs','a','a','len')end 0", "-ERR the script takes too long");
            expect(node, client, "EVAL for\ti=1,9999\tdo\tredis.call('copy','long',i)end 0", "-ERR the script writes too much");
            expect(node, client, "EVAL local\tt={}for\ti=1,9999\tdo\tt[i]=redis.call('get','long')end 0", "-ERR the script takes too much memory");
            expect(node, client, "RENAME set renamed", "+OK");
            expect(node, client, "SCARD renamed", ":100000");

            assertThat(queued(node, client, "LCS a a LEN", 1_000, "[:4999, ")).contains("the slow commands of the transaction take too long");

            assertThat(client.ask("SET", "zeros", "\0".repeat(1_000_000))).isEqualTo("+OK");
            byte[] escaped = ("[\"MGET\"" + ",\"zeros\"".repeat(15) + "]").getBytes(StandardCharsets.US_ASCII);
            // Each zero byte takes six in JSON, so the node has to escape the reply while it sends it.
            NodeClient.Answer whole = node.process.client().call("POST", "/v1/redis", escaped);
            assertThat(whole.statusCode()).isEqualTo(200);
            assertThat(whole.body().length).isBetween(90_000_000, 90_000_100);
            for (int i = 0; i < 25; i++) {
                client.ask("RPUSH", "escaped", "\0".repeat(1_000_000));
            }
            for (String path : List.of("/v1/entries/", "/cache/", "/get/")) {
                assertThat(node.process.client().call("GET", path + "escaped", new byte[0]).statusCode()).as(path).isEqualTo(413);
            }
            assertThat(node.process.output()).doesNotContain("ERROR");
        }
    }

    private static String queued(SmallNode node, RespClient client, String command, int times, String reply) throws IOException {
        List<String> commands = new ArrayList<>(List.of("MULTI"));
        commands.addAll(Collections.nCopies(times, command));
        client.send(String.join("\r\n", commands) + "\r\n");
        for (int i = 0; i < commands.size(); i++) {
            assertThat(client.reply()).startsWith("+");
        }
        return expect(node, client, "EXEC", reply);
    }

    @Test
    void aPipelineOfSlowCommandsLetsOthersIn() throws IOException {
        try (ServedRedis node = ServedRedis.start(new RedisSettings("127.0.0.1", 0).withEventLoops(1));
                RespClient slow = node.client(); RespClient other = node.client()) {
            slow.run("SET a " + "a".repeat(2_500));
            slow.send("INCR begun\r\n" + "LCS a a LEN\r\n".repeat(120) + "INCR ended\r\n");
            assertThat(slow.reply()).isEqualTo(":1");
            assertThat(other.run("EXISTS ended")).isEqualTo(":0");
        }
    }

    /** A JVM whose compiler gets no processor only interprets. The test judges the CPU time, and leaves the script the longest time by the clock. */
    @Test
    void aColdNodeFinishesItsFirstScriptAndLogsWhatItRefuses(@TempDir Path directory) throws IOException {
        try (SmallNode node = new SmallNode(directory, "8s", List.of(), Map.of(), "-Xint"); RespClient client = node.client()) {
            Duration before = cpuTime(node);
            assertThat(client.ask("EVAL", "for i = 1, 2000 do redis.call('set', 'key-' .. i, i) end return 1", "0")).isEqualTo(":1");
            assertThat(cpuTime(node).minus(before)).isLessThan(MAX_CPU);

            assertThat(client.ask("SET", "long", LONG + LONG)).startsWith("-ERR");
            assertThat(client.run("SENTINEL masters")).startsWith("-ERR unknown command");
            assertThat(node.process.client().put("long", LONG + LONG)).isEqualTo(413);
            node.process.awaitOutput("sent SENTINEL", "An HTTP client sent PUT");
            assertThat(node.process.output().lines().filter(line -> line.contains("command-refused") && line.contains("cache.maxValueBytes"))).hasSize(2);
        }
    }
}
