package io.grapevine.redis.lua;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One running call of a function of Lua. */
final class CallFrame {

    final LuaClosure closure;
    final LuaValue[] registers;
    final Varargs varargs;
    /** The levels of {@code error} between this frame and the one below: library functions and tail calls. */
    final int hiddenLevels;
    /** The index of the running instruction. */
    int counter;
    /** All results of the last instruction, until the next one has used them. */
    Varargs rest = Varargs.NONE;
    /** What the running instruction has allocated. A library function may hold it where no measurement finds it. */
    long pendingBytes;
    /** By register; null until a closure captures one. */
    private @Nullable Upvalue @Nullable [] open;

    CallFrame(LuaClosure closure, Varargs arguments, int hiddenLevels) {
        this.closure = closure;
        this.hiddenLevels = hiddenLevels;
        Prototype prototype = closure.prototype;
        registers = new LuaValue[prototype.registerCount];
        Arrays.fill(registers, LuaValue.NIL);
        store(0, prototype.parameterCount, arguments);
        varargs = prototype.usesVarargs ? arguments.skip(prototype.parameterCount) : Varargs.NONE;
        if (prototype.usesArgTable) {
            registers[prototype.parameterCount] = argTable(arguments.skip(prototype.parameterCount));
        }
    }

    private static LuaTable argTable(Varargs values) {
        LuaTable table = new LuaTable(values.count(), 1);
        for (int i = 1; i <= values.count(); i++) {
            table.set(i, values.arg(i));
        }
        table.set("n", LuaNumber.of(values.count()));
        return table;
    }

    /** Puts {@code count} values into the registers from {@code first} on, or keeps {@link Instruction#ALL}. */
    void store(int first, int count, Varargs values) {
        rest = count == Instruction.ALL ? values : Varargs.NONE;
        for (int i = 0; i < count; i++) {
            registers[first + i] = values.arg(i + 1);
        }
    }

    /** The values that a call, a return or a list takes from the registers, starting at {@code first}. */
    Varargs values(int first, Instruction instruction) {
        return Varargs.join(registers, first, instruction.b, instruction.takesRest ? rest : Varargs.NONE);
    }

    LuaClosure newClosure(Prototype nested) {
        Upvalue[] upvalues = new Upvalue[nested.captures.length];
        for (int i = 0; i < upvalues.length; i++) {
            int source = nested.captures[i];
            upvalues[i] = source < 0 ? closure.upvalues[~source] : capture(source);
        }
        return new LuaClosure(nested, upvalues);
    }

    private Upvalue capture(int register) {
        if (open == null) {
            open = new Upvalue[registers.length];
        }
        Upvalue upvalue = open[register];
        if (upvalue == null) {
            upvalue = new Upvalue(registers, register);
            open[register] = upvalue;
        }
        return upvalue;
    }

    void closeUpvalues(int firstRegister) {
        for (int i = firstRegister; open != null && i < open.length; i++) {
            Upvalue upvalue = open[i];
            if (upvalue != null) {
                upvalue.close();
                open[i] = null;
            }
        }
    }

    int line() {
        return closure.prototype.code[counter].line;
    }

    /** The prefix of an error message. */
    String position() {
        return closure.prototype.chunkName + ":" + line() + ": ";
    }
}
