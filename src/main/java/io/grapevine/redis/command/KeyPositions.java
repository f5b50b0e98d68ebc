package io.grapevine.redis.command;

import io.grapevine.redis.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the keys in a command for COMMAND GETKEYS. Proxies ask that for all commands of Redis, also for those that are refused here. */
public final class KeyPositions {

    /** Refused commands of these groups have one key, in the first place, unless they are in {@link #REFUSED}. */
    private static final Set<String> ONE_KEY = Set.of("hash", "sorted-set", "list", "stream", "bitmap", "hyperloglog", "geo");

    private static final Map<String, Keys> REFUSED = Map.ofEntries(
            Map.entry("fcall", Keys.COUNTED_SECOND), Map.entry("fcall_ro", Keys.COUNTED_SECOND),
            Map.entry("migrate", Keys.THIRD));

    /** After this word, or {@code STOREDIST}, in one of these commands another key follows. */
    private static final String STORE = "store";
    private static final Set<String> STORING = Set.of("sort", "georadius", "georadiusbymember");

    private KeyPositions() {}

    /** Which arguments are keys; null if the command never has any. */
    public static @Nullable List<Integer> of(Command command, Request request) {
        String name = command.name();
        Keys keys = command.isSupported() ? keys(command) : REFUSED.getOrDefault(name, ONE_KEY.contains(command.group()) ? Keys.FIRST : Keys.NONE);
        if (keys == Keys.NONE) {
            return null;
        }
        List<Integer> found = new ArrayList<>();
        for (int i = keys.next(request, 0); i > 0; i = keys.next(request, i)) {
            found.add(i);
        }
        int stored = stored(command, request);
        if (stored > 0) {
            found.add(stored);
        }
        return found;
    }

    /** Which arguments are keys, those of scripts included. */
    public static Keys keys(Command command) {
        return command.runsScript() ? Keys.COUNTED_SECOND : command.keys();
    }

    /** Where the key stands that an option names, and that the command writes; 0 if there is none. */
    public static int stored(Command command, Request request) {
        if (STORING.contains(command.name())) {
            // The last one counts.
            for (int i = request.count() - 2; i > 1; i--) {
                if (request.is(i, STORE) || request.is(i, "storedist") && !command.name().equals("sort")) {
                    return i + 1;
                }
            }
        }
        return 0;
    }
}
