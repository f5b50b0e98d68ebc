package io.grapevine.redis;

import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same random commands to a node and to Redis, and compares the replies. */
final class RedisServerLaws {

    private static final long CI_COUNT = TestSize.of(50, 300, 1_000);
    /** Where there are fewer commands. */
    private static final long SMALL_CI_COUNT = TestSize.of(20, 100, 500);
    private static final int COMMANDS = 100;

    @TempDir
    private Path directory;

    @Test
    void answersLikeRedis() throws IOException {
        compare("answersLikeRedis", CI_COUNT, random -> RandomCommands.strings(random)::next);
    }

    @Test
    void answersLikeRedisForCountersAndHashes() throws IOException {
        compare("answersLikeRedisForCountersAndHashes", CI_COUNT, random -> RandomCommands.hashes(random)::next);
    }

    @Test
    void answersLikeRedisForBits() throws IOException {
        compare("answersLikeRedisForBits", SMALL_CI_COUNT, random -> RandomForms.bits(random)::next);
    }

    @Test
    void answersLikeRedisForPlaces() throws IOException {
        compare("answersLikeRedisForPlaces", SMALL_CI_COUNT, random -> RandomForms.places(random)::next);
    }

    @Test
    void answersLikeRedisForEstimates() throws IOException {
        compare("answersLikeRedisForEstimates", SMALL_CI_COUNT, random -> RandomForms.sketches(random)::next);
    }

    private void compare(String law, long count, Function<RandomGenerator, Supplier<List<String>>> sources) throws IOException {
        new SameReplies(count, COMMANDS, RedisServerLaws::comparable).compare("RedisServerLaws#" + law, directory, sources);
    }

    /** Removes what may differ: the order of keys, the time that has passed, and what HELLO says about the server. */
    static String comparable(String command, String reply) {
        if (RandomCommands.isUnordered(command) && (reply.startsWith("[") || reply.startsWith("{"))) {
            String[] words = reply.split("[\\[\\]{}]|, ");
            Arrays.sort(words);
            return reply.charAt(0) + String.join(", ", words);
        }
        if (command.equalsIgnoreCase("HRANDFIELD") && reply.startsWith("\"")) {
            return "any field";
        }
        if (command.equals("HELLO")) {
            return reply.substring(0, 1);
        }
        return rounded(reply);
    }

    /** Ttls of these tests are multiples of a thousand seconds or more. Inside the reply to EXEC they are numbers among others. */
    private static String rounded(String reply) {
        return java.util.regex.Pattern.compile(":(\\d{4,18})").matcher(reply)
                .replaceAll(found -> ":" + Math.round(Long.parseLong(found.group(1)) / 1e3) + "k");
    }
}
