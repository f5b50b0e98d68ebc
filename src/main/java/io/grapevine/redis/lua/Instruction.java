package io.grapevine.redis.lua;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instruction of a register machine. R(x) is a register, and V(x) an operand: the register x, or the constant ~x if
 * x is negative. Only the compiler changes an instruction.
 */
final class Instruction {

    /** As a number of results: keep all of them for the next instruction, which {@link #takesRest takes} them. */
    static final int ALL = -1;

    enum Op {
        /** R(a) = V(b). */
        MOVE,
        /** R(a) = upvalue b. */
        GET_UPVALUE,
        /** Upvalue a = V(b). */
        SET_UPVALUE,
        /** R(a) = the global named V(b). */
        GET_GLOBAL,
        /** The global named V(a) = V(b). */
        SET_GLOBAL,
        /** R(a) = V(b)[V(c)]. */
        GET_FIELD,
        /** V(a)[V(b)] = V(c). */
        SET_FIELD,
        /** R(a + 1) = V(b), and R(a) = V(b)[V(c)]. */
        GET_METHOD,
        /** R(a) = a table with room for b elements and c fields. */
        NEW_TABLE,
        /** Puts the b registers after R(a) into that table, behind its first c elements. */
        SET_LIST,
        /** R(a) = a closure of the nested function b. */
        CLOSURE,
        // R(a) = V(b) op V(c)
        ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO, POWER, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL,
        // R(a) = op V(b)
        NEGATE, NOT, LENGTH,
        /** R(a) = R(b) .. ... .. R(c). */
        CONCAT,
        // Continues at instruction b: always, or depending on V(a).
        JUMP, JUMP_IF_TRUE, JUMP_IF_FALSE,
        /** Closes the upvalues of R(a) and above. */
        CLOSE,
        /** Checks the counter, limit and step in R(a) and above, and jumps to the {@link #FOR_LOOP} at b. */
        FOR_PREPARE,
        /** Advances the counter. Within the limit, copies it to R(a + 3) and jumps to b. */
        FOR_LOOP,
        /** Calls the iterator R(a) for c values in R(a + 3) and above. Jumps to b unless the first is nil. */
        ITERATE,
        /** Calls R(a) with the b registers after it, and puts c results into R(a) and above. */
        CALL,
        /** As {@link #CALL}, but a function of Lua replaces the running one. */
        TAIL_CALL,
        /** Puts c of the extra arguments into R(a) and above. */
        VARARGS,
        /** Returns b registers from R(a) on. */
        RETURN
    }

    Op op;
    int a;
    int b;
    int c;
    int line;
    /** Whether the results of the previous instruction follow the registers of a call, a return or a list. */
    boolean takesRest;
    /** The origins of the operands that can have a wrong type. */
    List<@Nullable VariableName> names = List.of();

    Instruction(Op op, int a, int b, int c, int line) {
        this.op = op;
        this.a = a;
        this.b = b;
        this.c = c;
        this.line = line;
    }

    @Nullable VariableName name(int operand) {
        return operand < names.size() ? names.get(operand) : null;
    }
}
