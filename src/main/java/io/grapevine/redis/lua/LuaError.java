package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;

/**
 * An error that a script can catch. A message lacks its position at first: the {@link Interpreter} adds that of the
 * instruction that failed. Messages have one character for each byte, because they can quote a script's strings.
 */
public final class LuaError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private enum Kind {
        /** Gets no position. */
        COMPLETE,
        /** Gets the position of the instruction that called the library function. */
        LIBRARY,
        /** Gets a position only if an instruction caused it, not a library function. */
        OPERATION
    }

    private transient LuaValue value;
    private Kind kind;
    /** The index of the argument that the message is about; -1 if there is none. */
    private int argument = -1;
    private int line;

    /** An error of a library function. */
    public LuaError(String message) {
        this(LuaString.ofLatin1(message), Kind.LIBRARY);
    }

    /** Throws a value as it is. */
    public LuaError(LuaValue value) {
        this(value, Kind.COMPLETE);
    }

    private LuaError(LuaValue value, Kind kind) {
        super(null, null, false, false);
        this.value = value;
        this.kind = kind;
    }

    static LuaError ofOperation(String message) {
        return new LuaError(LuaString.ofLatin1(message), Kind.OPERATION);
    }

    static LuaError ofArgument(int index, String problem) {
        LuaError error = new LuaError(problem);
        error.argument = index;
        return error;
    }

    LuaValue value() {
        return value;
    }

    /** The line of the innermost function of Lua that the error has left. */
    int line() {
        return line;
    }

    /**
     * Completes the message when the error leaves a library function.
     *
     * @param position of the caller; empty if that is another library function
     * @param function how the caller named the function
     */
    LuaError leaveLibrary(String position, @Nullable VariableName function) {
        if (kind == Kind.LIBRARY) {
            String message = ((LuaString) value).latin1();
            value = LuaString.ofLatin1(position + (argument < 0 ? message : badArgument(function, message)));
        }
        kind = Kind.COMPLETE;
        return this;
    }

    /** Completes the message when the error leaves a function of Lua. */
    LuaError leave(CallFrame frame) {
        if (kind != Kind.COMPLETE) {
            value = LuaString.ofLatin1(frame.position() + ((LuaString) value).latin1());
            kind = Kind.COMPLETE;
        }
        line = line == 0 ? frame.line() : line;
        return this;
    }

    private String badArgument(@Nullable VariableName function, String problem) {
        String name = function == null ? "?" : function.name();
        boolean isMethod = function != null && function.isMethod();
        if (isMethod && argument == 1) {
            return "calling '" + name + "' on bad self (" + problem + ")";
        }
        return "bad argument #" + (isMethod ? argument - 1 : argument) + " to '" + name + "' (" + problem + ")";
    }
}
