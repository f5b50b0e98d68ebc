package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Fuzz;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sends the same random commands to a node and to Redis, and compares the replies.
 *
 * @param count how many cases there are, as for {@link Fuzz}
 * @param commands how many commands a case has
 * @param comparable removes from the reply to a command what may differ
 * @param server the program to compare with
 */
record SameReplies(long count, int commands, BinaryOperator<String> comparable, String server) {

    /** With the {@code redis-server} of the PATH. */
    SameReplies(long count, int commands, BinaryOperator<String> comparable) {
        this(count, commands, comparable, RealRedis.USUAL);
    }

    /** @param sources makes what draws the commands of a case */
    void compare(String law, Path directory, Function<RandomGenerator, Supplier<List<String>>> sources) throws IOException {
        compare(law, directory, sources, ServedRedis::start);
    }

    /** @param start starts the node */
    void compare(String law, Path directory, Function<RandomGenerator, Supplier<List<String>>> sources, Supplier<ServedRedis> start) throws IOException {
        try (RealRedis redis = RealRedis.startProgram(server, directory); ServedRedis node = start.get()) {
            new Fuzz(law, count).run(1, (index, random) -> {
                Supplier<List<String>> source = sources.apply(random);
                List<List<String>> sent = new ArrayList<>();
                sent.add(List.of("FLUSHALL"));
                sent.add(List.of("HELLO", random.nextInt(3) == 0 ? "3" : "2", "SETNAME", "x"));
                for (int i = 0; i < commands; i++) {
                    sent.add(source.get());
                }
                List<String> expected = answers(redis.port, sent);
                List<String> found = answers(node.port(), sent);
                for (int i = 0; i < sent.size(); i++) {
                    assertThat(found.get(i)).as("reply to %s after %s", sent.get(i), sent.subList(Math.max(0, i - 40), i)).isEqualTo(expected.get(i));
                }
            });
        }
    }

    private List<String> answers(int port, List<List<String>> sent) throws IOException {
        StringBuilder all = new StringBuilder();
        sent.forEach(command -> all.append(RespClient.command(command)));
        List<String> answers = new ArrayList<>();
        try (RespClient client = new RespClient(port)) {
            client.send(all.toString());
            for (List<String> command : sent) {
                answers.add(comparable.apply(command.get(0), client.reply()));
            }
        }
        return answers;
    }
}
