package io.grapevine.strong.sim;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Turns the commands of {@link Model} into those that a client sends. */
final class WireCommands {

    private static final String TRANSFER = "return {redis.call('DECRBY', KEYS[1], ARGV[1]), redis.call('INCRBY', KEYS[2], ARGV[1])}";
    private static final String EXTEND = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0";
    private static final String UNLOCK = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

    private static final String ANNOUNCE =
            "redis.call('RPUSH', KEYS[1], ARGV[1]) redis.call('RPUSH', KEYS[2], ARGV[1]) redis.call('INCR', KEYS[3]) return redis.call('PUBLISH', 'news', ARGV[1])";

    private WireCommands() {}

    /** The reply to the last of them is that of the operation. */
    static List<List<String>> of(Operation operation) {
        List<String> words = operation.command;
        return switch (operation.name()) {
            case "CAS" -> List.of(List.of("MULTI"), List.of("SET", words.get(1), words.get(3)), List.of("EXEC"));
            case "TRANSFER" -> List.of(List.of("EVAL", TRANSFER, "2", words.get(1), words.get(2), words.get(3)));
            case "LOCK" -> List.of(List.of("SET", words.get(1), words.get(2), "NX", "PX", words.get(3)));
            case "EXTEND" -> List.of(List.of("EVAL", EXTEND, "1", words.get(1), words.get(2), words.get(3)));
            case "UNLOCK" -> List.of(List.of("EVAL", UNLOCK, "1", words.get(1), words.get(2)));
            case "ANNOUNCE" -> List.of(List.of("EVAL", ANNOUNCE, "3", words.get(1), SideEffectJudge.AUDIT, SideEffectJudge.TALLY, words.get(2)));
            default -> List.of(words);
        };
    }

    /** The commands in the Redis protocol. Their words are ASCII. */
    static byte[] encode(List<List<String>> commands) {
        StringBuilder text = new StringBuilder();
        for (List<String> command : commands) {
            text.append('*').append(command.size()).append("\r\n");
            for (String word : command) {
                text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
            }
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
