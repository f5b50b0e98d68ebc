package io.grapevine.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.redis.RandomCommands;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.Fuzz;
import io.grapevine.testkit.Mutator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Checks for random bytes that the reader finds the same commands, however the bytes are split. */
final class CommandReaderLaws {

    private static final long CI_COUNT = 4_000;
    private static final int SHARED_BYTES = 256;
    private static final int LIMIT = 600;

    @Test
    void findsTheSameCommandsHoweverTheBytesAreSplit() {
        Fuzz fuzz = new Fuzz("CommandReaderLaws#findsTheSameCommandsHoweverTheBytesAreSplit", CI_COUNT);
        int[] whole = new int[1];
        int[] skipped = new int[1];
        int[] broken = new int[1];
        fuzz.run(1, (index, random) -> {
            byte[] sent = fuzz.recordInput(conversation(random));
            List<String> expected = read(sent, List.of(sent.length));
            assertThat(read(sent, cuts(random, sent.length))).isEqualTo(expected);
            whole[0] += (int) expected.stream().filter(one -> one.startsWith("[")).count();
            skipped[0] += (int) expected.stream().filter(one -> one.startsWith("ERR")).count();
            broken[0] += (int) expected.stream().filter(one -> one.startsWith("end")).count();
        });
        assertThat(whole[0]).isGreaterThan((int) fuzz.count());
        assertThat(skipped[0]).isPositive();
        assertThat(broken[0]).isPositive();
    }

    private static byte[] conversation(RandomGenerator random) {
        RandomCommands source = RandomCommands.strings(random);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            List<String> command = source.next();
            text.append(switch (random.nextInt(6)) {
                case 0 -> String.join(" ", command).replaceAll("[\r\n]", "") + (random.nextBoolean() ? "\r\n" : "\n");
                case 1 -> "\r\n*0\r\n*-1\r\n";
                default -> RespClient.command(command);
            });
        }
        byte[] bytes = RespClient.bytes(text.toString());
        return random.nextInt(3) == 0 ? Mutator.mutate(random, bytes, 0, 0, bytes) : bytes;
    }

    private static List<Integer> cuts(RandomGenerator random, int length) {
        List<Integer> ends = new ArrayList<>();
        int most = 1 + random.nextInt(random.nextBoolean() ? 3 : 400);
        for (int at = 0; at < length; ) {
            at = Math.min(length, at + 1 + random.nextInt(most));
            ends.add(at);
        }
        return ends;
    }

    /** Reads the bytes in pieces that end at these positions. Between two pieces, others use the shared buffer. */
    private static List<String> read(byte[] sent, List<Integer> ends) {
        byte[] shared = new byte[SHARED_BYTES];
        CommandReader reader = new CommandReader(shared);
        reader.limit(LIMIT);
        List<String> found = new ArrayList<>();
        int from = 0;
        for (int end : ends) {
            reader.add(Unpooled.wrappedBuffer(sent, from, end - from));
            from = end;
            try {
                while (reader.next()) {
                    String refusal = reader.refusal();
                    found.add(refusal == null ? show(reader.request()) : refusal);
                }
            } catch (ProtocolException e) {
                found.add("end: " + e.line());
                return found;
            }
            reader.leaveSharedBuffer();
            Arrays.fill(shared, (byte) '*');
        }
        return found;
    }

    private static String show(Request request) {
        List<String> arguments = new ArrayList<>();
        Request copy = request.detached();
        for (int i = 0; i < request.count(); i++) {
            assertThat(copy.copy(i)).isEqualTo(request.copy(i));
            arguments.add(Arrays.toString(request.copy(i)));
        }
        return arguments.toString();
    }
}
