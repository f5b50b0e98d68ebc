package io.grapevine.redis.lua;

import java.util.Objects;

/** A script that could not be compiled, has failed, or has passed a limit. */
public final class ScriptException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient LuaValue value;
    private final int line;
    private final boolean isAbort;

    ScriptException(LuaValue value, int line) {
        this(value, line, false);
    }

    ScriptException(LimitExceeded limit, int line) {
        this(LuaString.of(Objects.requireNonNull(limit.getMessage())), line, true);
    }

    private ScriptException(LuaValue value, int line, boolean isAbort) {
        super(value.toString(), null, false, false);
        this.value = value;
        this.line = line;
        this.isAbort = isAbort;
    }

    /** Whether the sandbox has ended the script at a limit. Otherwise the error is the script's own. */
    public boolean isAbort() {
        return isAbort;
    }

    /** What the script has thrown: mostly a text, or the table that a library function has made. */
    public LuaValue value() {
        return value;
    }

    /** The line of the script; 0 if it is not known. */
    public int line() {
        return line;
    }
}
