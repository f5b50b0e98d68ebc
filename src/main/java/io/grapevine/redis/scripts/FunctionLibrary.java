package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.LuaString;
import io.grapevine.redis.lua.LuaValue;
import io.grapevine.redis.resp.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A library of {@code FUNCTION LOAD} whose code has run, with the functions that it has registered. */
final class FunctionLibrary {

    static final String BAD_NAME = "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";
    static final Pattern NAME = Pattern.compile("\\w+");
    private static final int MAX_NAME_BYTES = 512;
    private static final int MAX_SHOWN = 128;
    private static final String NAME_OPTION = "name=";

    /** The flags of a function, in the order in which Redis lists them. The last three are for replicas and slots, and have no effect here. */
    enum Flag {
        NO_WRITES("no-writes"),
        ALLOW_OOM("allow-oom"),
        ALLOW_STALE("allow-stale"),
        NO_CLUSTER("no-cluster"),
        ALLOW_CROSS_SLOT_KEYS("allow-cross-slot-keys");

        final String label;

        Flag(String label) {
            this.label = label;
        }
    }

    /** A function that {@code FCALL} can call. */
    record Function(String name, LuaValue callback, @Nullable LuaString description, Set<Flag> flags) {}

    private final String name;
    private final byte[] source;
    private final List<Function> functions;
    private final long memoryBytes;

    FunctionLibrary(String name, byte[] source, List<Function> functions, long memoryBytes) {
        this.name = name;
        this.source = source;
        this.functions = functions;
        this.memoryBytes = memoryBytes;
    }

    /** Reads the first line of a library, such as {@code #!lua name=queue}. */
    static String parseName(byte[] source) throws CommandException {
        String text = new String(source, StandardCharsets.UTF_8);
        if (!text.startsWith("#!")) {
            throw new CommandException("ERR Missing library metadata");
        }
        if (text.indexOf('\n') < 0) {
            throw new CommandException("ERR Invalid library metadata");
        }
        List<String> words = List.of(text.substring(0, text.indexOf('\n')).strip().split("\\s+"));
        String name = null;
        for (String option : words.subList(1, words.size())) {
            if (!option.regionMatches(true, 0, NAME_OPTION, 0, NAME_OPTION.length())) {
                throw new CommandException("ERR Invalid metadata value given: " + shown(option));
            } else if (name != null) {
                throw new CommandException("ERR Invalid metadata value, name argument was given multiple times");
            }
            name = option.substring(NAME_OPTION.length()).replaceFirst("^([\"'])(.*)\\1$", "$2");
        }
        if (name == null) {
            throw new CommandException("ERR Library name was not given");
        } else if (!NAME.matcher(name).matches()) {
            throw new CommandException("ERR " + BAD_NAME);
        } else if (name.length() > MAX_NAME_BYTES) {
            throw new CommandException("ERR the name of the library has " + name.length() + " characters; allowed: " + MAX_NAME_BYTES);
        } else if (!words.get(0).equalsIgnoreCase("#!lua")) {
            throw new CommandException("ERR Engine '" + shown(words.get(0).substring(2)) + "' not found");
        }
        return name;
    }

    private static String shown(String text) {
        return text.substring(0, Math.min(text.length(), MAX_SHOWN));
    }

    String name() {
        return name;
    }

    /** Not copied. */
    byte[] source() {
        return source;
    }

    /** An estimate of its compiled code, and of the values that it kept when it was loaded. */
    long memoryBytes() {
        return memoryBytes;
    }

    List<Function> functions() {
        return functions;
    }
}
