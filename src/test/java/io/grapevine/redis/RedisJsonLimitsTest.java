package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.DocumentPatch;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** JSON commands at their limits: of what they write, of their answers, and of numbers. And documents that were strings. */
final class RedisJsonLimitsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    private static String array(String element, int count) {
        return "[" + String.join(",", Collections.nCopies(count, element)) + "]";
    }

    private static String string(int length) {
        return '"' + "x".repeat(length) + '"';
    }

    private String repeated(List<String> head, int count, List<String> each, String... tail) throws IOException {
        List<String> words = new ArrayList<>(head);
        Collections.nCopies(count, each).forEach(words::addAll);
        words.addAll(List.of(tail));
        return client.ask(words.toArray(String[]::new));
    }

    @Test
    void aWriteCountsOnceForEachMatch() throws IOException {
        String users = array("{\"name\":\"\",\"tags\":[]}", 2_000);
        client.ask("JSON.SET", "users", "$", users);
        String values = array("1", 300);
        for (String[] command : new String[][] {{"JSON.SET", "users", "$[*].tags", values}, {"JSON.MERGE", "users", "$[*].tags", values},
                {"JSON.ARRAPPEND", "users", "$[*].tags", values}, {"JSON.ARRINSERT", "users", "$[*].tags", "0", values},
                {"JSON.MSET", "other", "$", "1", "users", "$[*].tags", values}}) {
            assertThat(client.ask(command)).as(command[0]).startsWith("-ERR the command would write at least 60200")
                    .endsWith("allowed: at most 500000 at once");
        }
        assertThat(client.ask("JSON.STRAPPEND", "users", "$[*].name", string(40_000))).contains("80000000 bytes of JSON; allowed: at most 67108864");
        assertThat(client.ask("JSON.STRAPPEND", "users", "$" + array("0", 2_000) + ".name", string(1_000))).contains("allowed: at most 67108864");
        assertThat(client.run("JSON.GET users")).isEqualTo('"' + users + '"');
        assertThat(client.run("EXISTS other")).isEqualTo(":0");
    }

    @Test
    void allArgumentsCountTogether() throws IOException {
        client.run("JSON.SET rows $ []");
        assertThat(repeated(List.of("JSON.ARRAPPEND", "rows", "$"), 60, List.of(array("1", 10_000)))).contains("allowed: at most 500000");
        assertThat(repeated(List.of("JSON.MSET"), 60, List.of("rows", "$", array("1", 10_000)))).contains("allowed: at most 500000");
        assertThat(client.run("JSON.GET rows")).isEqualTo("\"[]\"");
    }

    @Test
    void regularExpressionsCountTogether() throws IOException {
        client.run("JSON.SET d $ []");
        assertThat(client.run("JSON.GET d $[?" + "@=~'a{1900}'||".repeat(100) + "@]")).contains("too large together");
        assertThat(repeated(List.of("JSON.GET", "d"), 1_000, List.of("$[?@=~'a{1900}']"))).contains("too long together");
    }

    @Test
    void stringsThatAreParsedCountTogether() throws IOException {
        client.ask("SET", "text", array("1", 20_000));
        assertThat(repeated(List.of("JSON.MGET"), 2, List.of("text"), ".[0]")).isEqualTo("[\"1\", \"1\"]");
        assertThat(repeated(List.of("JSON.MGET"), 100, List.of("text"), "$[0]")).contains("reads as JSON take more than");
    }

    @Test
    void settingsOfOneDocumentAreOneWrite() throws IOException {
        client.run("JSON.SET d $ {}");
        long before = NODE.writeCount();
        assertThat(repeated(List.of("JSON.MSET"), 1_000, List.of("d", "$.n", "1"))).isEqualTo("+OK");
        assertThat(NODE.writeCount() - before).isEqualTo(1);
    }

    @Test
    void pipelinedAppendsShareWritesAndKeepTheirAnswers() throws Exception {
        // An earlier test in this JVM may have started an audit log, after which appends do not share writes.
        Field wanted = CallerName.class.getDeclaredField("wanted");
        wanted.setAccessible(true);
        boolean wasWanted = CallerName.isWanted();
        wanted.setBoolean(null, false);
        try {
            assertAppendsShareWrites();
        } finally {
            wanted.setBoolean(null, wasWanted);
        }
    }

    private void assertAppendsShareWrites() throws IOException {
        client.run("JSON.SET d $ {\"s\":\"\",\"n\":1}");
        long before = NODE.writeCount();
        String append = RespClient.command(List.of("JSON.STRAPPEND", "d", "$.s", "\"ab\""));
        client.send(append.repeat(100) + RespClient.command(List.of("JSON.STRAPPEND", "d", ".n", "\"c\"")).repeat(2)
                + RespClient.command(List.of("JSON.STRAPPEND", "d", "$.n", "\"c\"")).repeat(2) + RespClient.command(List.of("JSON.SET", "d", "$.s", "\"x\""))
                        + append);
        for (int i = 1; i <= 100; i++) {
            assertThat(client.reply()).isEqualTo("[:" + 2 * i + "]");
        }
        for (String expected : List.of("-ERR Path '.n'", "-ERR Path '.n'", "[null]", "[null]", "+OK", "[:3]")) {
            assertThat(client.reply()).startsWith(expected);
        }
        assertThat(NODE.writeCount() - before).isLessThan(50);
    }

    @Test
    @Slow
    void anAnswerThatIsTooLongIsRefused() throws IOException {
        client.ask("JSON.SET", "deep", "$", "{\"a\":".repeat(60) + string(50_000) + "}".repeat(60));
        String refusal = "-ERR the answer would have more than 67108864 bytes";
        assertThat(client.run("JSON.GET deep $..a..a")).startsWith(refusal);
        assertThat(client.run("JSON.RESP deep $..a..a")).startsWith(refusal);
        assertThat(client.ask("JSON.GET", "deep", "INDENT", " ".repeat(50_000), "$")).startsWith(refusal);
        assertThat(repeated(List.of("JSON.MGET"), 1_500, List.of("deep"), "$")).startsWith(refusal);
        client.ask("JSON.SET", "text", "$", "[" + string(50_000) + "]");
        assertThat(client.run("JSON.GET text $" + array("0", 200))).isEqualTo('"' + array(string(50_000), 200) + '"');
    }

    @Test
    void longNumbersAreComparedAndNotComputedWith() throws IOException {
        String digits = "7".repeat(50_000);
        client.ask("JSON.SET", "n", "$", "[1,-" + digits + ",0." + digits + "," + digits + "e-49999]");
        assertThat(client.run("JSON.TYPE n $[?(@<0.78)]")).isEqualTo("[\"integer\", \"number\"]");
        assertThat(client.run("JSON.TYPE n $[?(@>7.7&&@<7.8)]")).isEqualTo("[\"number\"]");
        assertThat(client.run("JSON.NUMINCRBY n $[0] " + digits)).contains("overflow");
        assertThat(client.run("JSON.NUMMULTBY n $[0] " + digits)).contains("overflow");
    }

    @Test
    void productsAreThoseOfDoubles() throws IOException {
        client.run("JSON.SET n $ 100");
        double expected = 100;
        for (int i = 0; i < 300; i++) {
            expected *= 0.9;
            assertThat(Double.parseDouble(client.run("JSON.NUMMULTBY n . 0.9").replace("\"", ""))).isEqualTo(expected);
        }
    }

    @Test
    void integersAndDoublesKeepTheirKind() throws IOException {
        String cases = """
                1.0 NUMINCRBY 1 2.0
                1 NUMINCRBY 1.0 2.0
                1 NUMINCRBY 1e0 2.0
                1 NUMINCRBY 1 2
                0.1 NUMINCRBY 0.2 0.3
                1.5 NUMMULTBY 2 3.0
                2 NUMMULTBY 2.0 4.0
                9007199254740993 NUMMULTBY 3 27021597764222979
                1e22 NUMMULTBY 10 1e23
                0.001 NUMMULTBY 0.0001 1.0000000000000001e-7
                1e-300 NUMMULTBY 1e-300 0.0
                1.6e308 NUMINCRBY 1.6e308 1.6e308
                -1.6e308 NUMMULTBY 2 -1.6e308
                """;
        for (String line : cases.lines().toList()) {
            String[] words = line.split(" ", 4);
            client.run("JSON.SET n $ " + words[0]);
            assertThat(client.ask("JSON." + words[1], "n", ".", words[2])).as(line).contains(words[0].equals(words[3]) ? "overflow" : words[3]);
            assertThat(client.run("JSON.GET n")).as(line).isEqualTo('"' + words[3] + '"');
        }
        client.run("JSON.SET n $ 1");
        client.run("JSON.NUMINCRBY n . 0.5");
        assertThat(client.run("JSON.NUMINCRBY n . 0.5")).isEqualTo("\"2.0\"");
    }

    @Test
    void aStringStaysReadableAfterAPatch() throws IOException {
        client.run("SET s {\"a\":1}");
        NODE.cache.patch("s", DocumentPatch.merge("{\"b\":2}".getBytes(StandardCharsets.UTF_8)), WriteOptions.DEFAULT);
        assertThat(client.run("GET s")).isEqualTo("\"{\"a\":1,\"b\":2}\"");
        client.run("JSON.SET s $ [1]");
        client.run("RENAME s t");
        assertThat(client.run("MGET t")).isEqualTo("[\"[1]\"]");
        assertThat(client.run("STRLEN t")).isEqualTo(":3");
        client.run("DEL t");
        client.run("JSON.SET t $ [1]");
        assertThat(client.run("GET t")).startsWith("-WRONGTYPE");
    }
}
