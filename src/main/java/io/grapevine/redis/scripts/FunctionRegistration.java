package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.FunctionArguments;
import io.grapevine.redis.lua.LuaError;
import io.grapevine.redis.lua.LuaFunction;
import io.grapevine.redis.lua.LuaString;
import io.grapevine.redis.lua.LuaTable;
import io.grapevine.redis.lua.LuaText;
import io.grapevine.redis.lua.LuaValue;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.lua.Varargs;
import io.grapevine.redis.scripts.FunctionLibrary.Flag;
import io.grapevine.redis.scripts.FunctionLibrary.Function;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code redis.register_function}, for the code of one library. The errors have the words of Valkey. */
final class FunctionRegistration {

    private static final String CALL = "server.register_function";

    private final ScriptLimits limits;
    /** By the name in lower case, because {@code FCALL} ignores the case. */
    private final Map<String, Function> functions = new LinkedHashMap<>();
    private boolean isClosed;

    FunctionRegistration(ScriptLimits limits) {
        this.limits = limits;
    }

    Varargs register(FunctionArguments arguments) {
        if (isClosed) {
            throw error(CALL + " can only be called on FUNCTION LOAD command");
        }
        Function function = switch (arguments.count()) {
            case 1 -> ofNamedArguments(arguments.get(1));
            case 2 -> new Function(text(arguments.get(1), "first argument to ").toString(),
                    callback(arguments.get(2), "second argument to "), null,
                    EnumSet.noneOf(Flag.class));
            default -> throw error("wrong number of arguments to " + CALL);
        };
        limits.useString(function.name().length());
        if (!FunctionLibrary.NAME.matcher(function.name()).matches()) {
            throw error(FunctionLibrary.BAD_NAME);
        }
        if (functions.putIfAbsent(function.name().toLowerCase(Locale.ROOT), function) != null) {
            throw error("Function already exists in the library");
        }
        return Varargs.NONE;
    }

    /** Ends the registration, and returns the functions. */
    List<Function> close() {
        isClosed = true;
        return List.copyOf(functions.values());
    }

    private Function ofNamedArguments(LuaValue argument) {
        if (!(argument instanceof LuaTable table)) {
            throw error("calling " + CALL + " with a single argument is only applicable to Lua table (representing named arguments).");
        }
        @Nullable LuaString name = null;
        @Nullable LuaValue callback = null;
        @Nullable LuaString description = null;
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        for (LuaTable.Entry entry : table.entries()) {
            switch (entry.key().toString().toLowerCase(Locale.ROOT)) {
                case "function_name" -> name = text(entry.value(), "function_name argument given to ");
                case "description" -> description = text(entry.value(), "description argument given to ");
                case "callback" -> callback = callback(entry.value(), "callback argument given to ");
                case "flags" -> addFlags(entry.value(), flags);
                default -> throw error("unknown argument given to " + CALL);
            }
        }
        if (name == null) {
            throw error(CALL + " must get a function name argument");
        } else if (callback == null) {
            throw error(CALL + " must get a callback argument");
        }
        return new Function(name.toString(), callback, description, flags);
    }

    private void addFlags(LuaValue list, Set<Flag> flags) {
        if (!(list instanceof LuaTable labels)) {
            throw error("flags argument to " + CALL + " must be a table representing function flags");
        }
        for (int i = 1; !labels.get(i).isNil(); i++) {
            limits.use(1);
            String label = labels.get(i).toString();
            flags.add(Arrays.stream(Flag.values()).filter(flag -> flag.label.equalsIgnoreCase(label)).findFirst().orElseThrow(() -> error("unknown flag given")));
        }
    }

    private static LuaString text(LuaValue value, String argument) {
        LuaString text = LuaText.of(value);
        if (text == null) {
            throw error(argument + CALL + " must be a string");
        }
        return text;
    }

    private static LuaValue callback(LuaValue value, String argument) {
        if (!(value instanceof LuaFunction)) {
            throw error(argument + CALL + " must be a function");
        }
        return value;
    }

    private static LuaError error(String message) {
        return new LuaError(ScriptCalls.error("ERR " + message));
    }
}
