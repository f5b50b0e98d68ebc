package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.FunctionArguments;
import io.grapevine.redis.lua.ScriptLimits;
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
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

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
            case 2 -> new Function(text(arguments.get(1), "first argument to ").tojstring(), callback(arguments.get(2), "second argument to "), null,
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
        return LuaValue.NONE;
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
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            switch (entry.arg1().tojstring().toLowerCase(Locale.ROOT)) {
                case "function_name" -> name = text(entry.arg(2), "function_name argument given to ");
                case "description" -> description = text(entry.arg(2), "description argument given to ");
                case "callback" -> callback = callback(entry.arg(2), "callback argument given to ");
                case "flags" -> addFlags(entry.arg(2), flags);
                default -> throw error("unknown argument given to " + CALL);
            }
        }
        if (name == null) {
            throw error(CALL + " must get a function name argument");
        } else if (callback == null) {
            throw error(CALL + " must get a callback argument");
        }
        return new Function(name.tojstring(), callback, description, flags);
    }

    private void addFlags(LuaValue list, Set<Flag> flags) {
        if (!list.istable()) {
            throw error("flags argument to " + CALL + " must be a table representing function flags");
        }
        for (int i = 1; !list.rawget(i).isnil(); i++) {
            limits.use(1);
            String label = list.rawget(i).tojstring();
            flags.add(Arrays.stream(Flag.values()).filter(flag -> flag.label.equalsIgnoreCase(label)).findFirst().orElseThrow(() -> error("unknown flag given")));
        }
    }

    private static LuaString text(LuaValue value, String argument) {
        if (!value.isstring()) {
            throw error(argument + CALL + " must be a string");
        }
        return value.strvalue();
    }

    private static LuaValue callback(LuaValue value, String argument) {
        if (!value.isfunction()) {
            throw error(argument + CALL + " must be a function");
        }
        return value;
    }

    private static LuaError error(String message) {
        return new LuaError(ScriptCalls.error("ERR " + message));
    }
}
