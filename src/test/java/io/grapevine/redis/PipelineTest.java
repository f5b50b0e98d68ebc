package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that commands get the same replies whether they arrive together or one after the other. */
final class PipelineTest {

    private static final String[] COMMANDS = {
        "GET a", "GET a", "GET b", "GET c", "SET a 1", "SET b 2", "DEL a", "EXISTS a", "STRLEN b", "GETRANGE a 0 1", "TTL b", "INCR n", "GET n", "HSET h f 1", "HGET h f", "GET h",
        "INCR a", "INCR h", "INCRBY n 5", "INCRBY n x", "HSET a f 1", "HSET h g", "HSET h f x g y", "HSET h long " + "v".repeat(3_000), "HSET h long 7", "HGETALL h", "HINCRBY h f 2",
        "SET a x NX", "SET h 3", "DEL h", "SELECT 1", "SELECT 0", "GET", "GET a b", "MGET a b c d e f g h i j k l m n o p q r s t", "PING", "NONSENSE a", "MULTI", "EXEC", "GET " + "k".repeat(1_025)
    };

    @Test
    void repliesDoNotDependOnHowCommandsArrive() throws IOException {
        try (ServedRedis node = ServedRedis.start()) {
            for (int seed : TestSize.seeds(0, TestSize.of(5, 20))) {
                Random random = new Random(seed);
                List<String> commands = new ArrayList<>();
                for (int i = 0; i < 300; i++) {
                    String command = COMMANDS[random.nextInt(COMMANDS.length)];
                    // An empty key, and a command in a line of its own, as people type it.
                    commands.add(random.nextInt(30) == 0 ? RespClient.command(List.of("GET", "")) : random.nextInt(30) == 0 ? command + "\r\n"
                            : RespClient.command(List.of(command.split(" "))));
                }
                assertThat(replies(node, commands, commands.size())).as("seed %d", seed).isEqualTo(replies(node, commands, 1));
            }
        }
    }

    /** @param together how many commands to send at once */
    private static List<String> replies(ServedRedis node, List<String> commands, int together) throws IOException {
        try (RespClient client = node.client()) {
            client.run("FLUSHALL");
            List<String> replies = new ArrayList<>();
            for (int from = 0; from < commands.size(); from += together) {
                client.send(String.join("", commands.subList(from, from + together)));
                for (int i = 0; i < together; i++) {
                    replies.add(client.reply());
                }
            }
            return replies;
        }
    }
}
