package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Fuzz;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.random.RandomGenerator;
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

    private void compare(String law, long count, Function<RandomGenerator, String> scripts) throws IOException {
        try (RealRedis redis = RealRedis.start(directory); ServedRedis node = ServedRedis.start();
                RespClient expected = new RespClient(redis.port); RespClient found = node.client()) {
            new Fuzz("RedisScriptLaws#" + law, count).run(1, (index, random) -> {
                String script = scripts.apply(random);
                String[] command = {"EVAL", script, "2", "first", "second", "an argument"};
                expected.run("FLUSHALL");
                found.run("FLUSHALL");
                assertThat(comparable(found.ask(command))).as(script).isEqualTo(comparable(expected.ask(command)));
                assertThat(found.run("MGET first second")).as(script).isEqualTo(expected.run("MGET first second"));
            });
        }
    }

    /** LuaJ has other words for errors of the language than Lua. Those of commands are the same. */
    private static String comparable(String reply) {
        return reply.replaceAll("^-ERR user_script:1?\\d: .*", "an error in the script");
    }
}
