package io.grapevine.redis.command;

import io.grapevine.redis.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the keys in a command for COMMAND GETKEYS. Proxies ask that for all commands of Redis, also for those that are refused here. */
public final class KeyPositions {

    private static final Map<String, Keys> REFUSED = Map.of("migrate", Keys.THIRD);

    private KeyPositions() {}

    /** Which arguments are keys; null if the command never has any. */
    public static @Nullable List<Integer> of(Command command, Request request) {
        Keys keys = command.isSupported() ? keys(command) : REFUSED.getOrDefault(command.name(), Keys.NONE);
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
        if (command.has(CommandFlag.STORE_OPTION)) {
            // The last one counts.
            for (int i = request.count() - 2; i > 1; i--) {
                if (request.is(i, "store") || request.is(i, "storedist") && command.has(CommandFlag.STOREDIST_OPTION)) {
                    return i + 1;
                }
            }
        }
        return 0;
    }
}
