package io.grapevine.redis.scripts;

import io.grapevine.redis.resp.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** The first line that a script may have, such as {@code #!lua flags=no-writes}. */
final class ScriptHeader {

    private static final String NO_WRITES = "no-writes";
    /** The others are for a lack of memory, replicas, slots and Upstash's locks for each key, which scripts do not meet here. */
    private static final Set<String> FLAGS = Set.of(NO_WRITES, "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys", "allow-key-locking");
    private static final String FLAGS_OPTION = "flags=";

    private ScriptHeader() {}

    /** Whether the script says that it does not write. Throws the error that its client gets if the line is wrong. */
    static boolean isReadOnly(byte[] source) throws CommandException {
        if (source.length < 2 || source[0] != '#' || source[1] != '!') {
            return false;
        }
        int end = 0;
        while (end < source.length && source[end] != '\n') {
            end++;
        }
        if (end == source.length) {
            throw new CommandException("ERR Invalid script shebang");
        }
        List<String> words = List.of(new String(source, 0, end, StandardCharsets.UTF_8).strip().split("\\s+"));
        if (!words.get(0).equals("#!lua")) {
            throw new CommandException("ERR Unexpected engine in script shebang: " + words.get(0));
        }
        boolean readOnly = false;
        for (String option : words.subList(1, words.size())) {
            if (!option.startsWith(FLAGS_OPTION)) {
                throw new CommandException("ERR Unknown lua shebang option: " + option);
            }
            String flags = option.substring(FLAGS_OPTION.length());
            for (String flag : flags.isEmpty() ? List.<String>of() : List.of(flags.split(",", -1))) {
                if (!FLAGS.contains(flag)) {
                    throw new CommandException("ERR Unexpected flag in script shebang: " + flag);
                }
                readOnly |= flag.equals(NO_WRITES);
            }
        }
        return readOnly;
    }
}
