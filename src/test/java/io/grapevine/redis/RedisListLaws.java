package io.grapevine.redis;

import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same random commands for lists to a node and to Redis, and compares the replies. */
final class RedisListLaws {

    private static final long CI_COUNT = TestSize.of(20, 100, 500);
    private static final int COMMANDS = 100;

    @TempDir
    private Path directory;

    @Test
    void answersLikeRedis() throws IOException {
        new SameReplies(CI_COUNT, COMMANDS, RedisServerLaws::comparable).compare("RedisListLaws#answersLikeRedis", directory, random -> new RandomListCommands(random)::next);
    }
}
