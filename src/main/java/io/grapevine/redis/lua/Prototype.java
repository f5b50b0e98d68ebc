package io.grapevine.redis.lua;

/** A compiled function. Immutable, so threads can share it. */
public final class Prototype {

    final String chunkName;
    final Instruction[] code;
    final LuaValue[] constants;
    final Prototype[] nested;
    /** For each upvalue, the register x of the enclosing function, or its upvalue ~x if x is negative. */
    final int[] captures;
    final int parameterCount;
    final int registerCount;
    final boolean usesVarargs;
    /** Whether the register after the parameters gets the extra arguments as a table, Lua 5.1's {@code arg}. */
    final boolean usesArgTable;

    private final long chunkBytes;

    Prototype(String chunkName, FunctionBuilder function) {
        this.chunkName = chunkName;
        code = function.code.toArray(Instruction[]::new);
        constants = function.constants.keySet().toArray(LuaValue[]::new);
        nested = function.nested.toArray(Prototype[]::new);
        captures = function.captures.stream().mapToInt(Integer::intValue).toArray();
        parameterCount = function.parameterCount;
        registerCount = function.registerCount;
        usesVarargs = function.usesVarargs;
        usesArgTable = function.usesArgTable();
        chunkBytes = function.memory.bytes();
    }

    /** For the main function of a chunk, an estimate of the memory of all its code. */
    public long chunkBytes() {
        return chunkBytes;
    }
}
