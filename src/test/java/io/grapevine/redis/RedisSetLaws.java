package io.grapevine.redis;

import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same random commands for sets and sorted sets to a node and to Redis, and compares the replies. */
final class RedisSetLaws {

    private static final long CI_COUNT = TestSize.of(20, 100, 500);
    private static final int COMMANDS = 100;

    @TempDir
    private Path directory;

    @Test
    void answersLikeRedis() throws IOException {
        new SameReplies(CI_COUNT, COMMANDS, RedisSetLaws::comparable).compare("RedisSetLaws#answersLikeRedis", directory, random -> new RandomSetCommands(random)::next);
    }

    /** Removes what may differ: the order of sets, what HELLO says about the server, and a minus before 0. */
    private static String comparable(String command, String reply) {
        if (command.equals("HELLO")) {
            return reply.substring(0, 1);
        }
        String positive = reply.replaceAll("([\",])-0(?=[\", \\]]|$)", "$10");
        if (RandomSetCommands.isUnordered(command) && positive.indexOf('[') >= 0) {
            String[] words = positive.split("[\\[\\]]|, ");
            Arrays.sort(words);
            return positive.charAt(0) + String.join(", ", words);
        }
        return positive;
    }
}
