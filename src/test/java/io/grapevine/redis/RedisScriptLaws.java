package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.grapevine.testkit.Fuzz;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same random scripts on a node and on Redis, and compares the replies. */
final class RedisScriptLaws {

    private static final long CI_COUNT = TestSize.of(400, 3_000);

    @TempDir
    private Path directory;

    @Test
    void runsScriptsLikeRedis() throws IOException {
        compare("runsScriptsLikeRedis", CI_COUNT, random -> new RandomScripts(random).next());
    }

    @Test
    void packsValuesLikeRedis() throws IOException {
        compare("packsValuesLikeRedis", CI_COUNT / 4, random -> new RandomBytesScripts(random).next());
    }

    @Test
    void computesLikeRedis() throws IOException {
        compare("computesLikeRedis", CI_COUNT / 4, random -> new RandomPrograms(random).next());
    }

    @Test
    void answersTheCornerCasesLikeRedis() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/lua-like-redis.txt"));
        SoftAssertions softly = new SoftAssertions();
        try (RealRedis redis = RealRedis.start(directory); ServedRedis node = ServedRedis.start();
                RespClient expected = new RespClient(redis.port); RespClient found = node.client()) {
            for (String line : lines.stream().filter(text -> !text.isEmpty() && !text.startsWith("# ")).toList()) {
                String[] command = {"EVAL", asBytes(line.replace('¶', '\n')), "0"};
                softly.assertThat(found.ask(command)).as(line).isEqualTo(expected.ask(command));
            }
        }
        softly.assertAll();
    }

    private void compare(String law, long count, Function<RandomGenerator, String> scripts) throws IOException {
        try (RealRedis redis = RealRedis.start(directory); ServedRedis node = ServedRedis.start();
                RespClient expected = new RespClient(redis.port); RespClient found = node.client()) {
            new Fuzz("RedisScriptLaws#" + law, count).run(1, (index, random) -> {
                String script = scripts.apply(random);
                String[] command = {"EVAL", asBytes(script), "2", "first", "second", "an argument"};
                expected.run("FLUSHALL");
                found.run("FLUSHALL");
                assertSameReply(found.ask(command), expected.ask(command), script);
                assertThat(found.run("MGET first second")).as(script).isEqualTo(expected.run("MGET first second"));
            });
        }
    }

    /** Replies and scripts are long, so a failure begins with the first difference. */
    private static void assertSameReply(String found, String expected, String script) {
        int at = Arrays.mismatch(found.toCharArray(), expected.toCharArray());
        if (at >= 0) {
            fail("found %s, but Redis gives %s, for%n%s", excerpt(found, at), excerpt(expected, at), script);
        }
    }

    private static String excerpt(String reply, int at) {
        return reply.substring(Math.max(0, at - 40), Math.min(reply.length(), at + 40));
    }

    /** The client sends one byte for each character. */
    private static String asBytes(String script) {
        return new String(script.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
