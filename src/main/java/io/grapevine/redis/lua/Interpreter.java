package io.grapevine.redis.lua;

import io.grapevine.redis.lua.Instruction.Op;
import org.jspecify.annotations.Nullable;

/** Runs {@linkplain Instruction instructions}, and counts each against the {@link ScriptLimits}. For one thread. */
final class Interpreter {

    private static final VariableName ITERATOR = new VariableName("local", "(for generator)");

    private final ScriptLimits limits;
    private final Operators operators;
    private LuaTable globals;

    /** @param strings the library that has the methods of strings */
    Interpreter(ScriptLimits limits, LuaTable globals, LuaTable strings) {
        this.limits = limits;
        this.globals = globals;
        this.operators = new Operators(this, limits, strings);
    }

    Operators operators() {
        return operators;
    }

    void setGlobals(LuaTable table) {
        globals = table;
    }

    /** Calls a value from Java. */
    Varargs call(LuaValue function, Varargs arguments) {
        if (function instanceof LuaClosure closure) {
            return run(closure, arguments, 1);
        }
        try {
            return function instanceof LibraryFunction library ? library.invoke(arguments)
                    : call(Operators.callHandler(function, null), arguments.prepend(function));
        } catch (LuaError e) {
            throw e.leaveLibrary("", null);
        }
    }

    private Varargs call(CallFrame caller, LuaValue function, Varargs arguments, @Nullable VariableName name) {
        if (function instanceof LuaClosure closure) {
            return run(closure, arguments, 0);
        }
        if (!(function instanceof LibraryFunction library)) {
            return call(caller, Operators.callHandler(function, name), arguments.prepend(function), name);
        }
        limits.use(arguments.count() / 8);
        for (int i = arguments.count(); i > 0; i--) {
            limits.useToRead(arguments.arg(i));
        }
        try {
            return library.invoke(arguments);
        } catch (LuaError e) {
            throw e.leaveLibrary(caller.position(), name);
        } finally {
            caller.pendingBytes = 0;
        }
    }

    private Varargs run(LuaClosure closure, Varargs arguments, int hiddenLevels) {
        CallFrame frame = new CallFrame(closure, arguments, hiddenLevels);
        int argumentCount = arguments.count();
        while (true) {
            limits.enter(frame);
            try {
                limits.onAllocated((long) LuaHeap.SLOT_BYTES * argumentCount);
                Instruction last = execute(frame);
                if (last.op == Op.RETURN) {
                    return frame.values(last.a, last);
                }
                Varargs passed = frame.values(last.a + 1, last);
                argumentCount = passed.count();
                frame.closeUpvalues(0);
                int levels = Math.min(frame.hiddenLevels, Integer.MAX_VALUE - 1) + 1;
                frame = new CallFrame((LuaClosure) frame.registers[last.a], passed, levels);
            } catch (LuaError e) {
                throw e.leave(frame);
            } finally {
                frame.closeUpvalues(0);
                limits.leave();
            }
        }
    }

    /** Runs a function up to its return or its tail call, and returns that instruction. */
    private Instruction execute(CallFrame frame) {
        Instruction[] code = frame.closure.prototype.code;
        LuaValue[] k = frame.closure.prototype.constants;
        LuaValue[] r = frame.registers;
        int next = 0;
        while (true) {
            frame.counter = next;
            limits.use(1);
            Instruction i = code[next++];
            switch (i.op) {
                case MOVE -> r[i.a] = value(i.b, r, k);
                case GET_UPVALUE -> r[i.a] = frame.closure.upvalues[i.b].get();
                case SET_UPVALUE -> frame.closure.upvalues[i.a].set(value(i.b, r, k));
                case GET_GLOBAL -> r[i.a] = operators.index(globals, value(i.b, r, k), null);
                case SET_GLOBAL -> globals.set(value(i.a, r, k), value(i.b, r, k));
                case GET_FIELD -> r[i.a] = operators.index(value(i.b, r, k), value(i.c, r, k), i);
                case SET_FIELD -> operators.assign(value(i.a, r, k), value(i.b, r, k), value(i.c, r, k), i);
                case GET_METHOD -> {
                    r[i.a + 1] = value(i.b, r, k);
                    r[i.a] = operators.index(r[i.a + 1], value(i.c, r, k), i);
                }
                case NEW_TABLE -> r[i.a] = newTable(i.b, i.c);
                case SET_LIST -> setList(frame, i);
                case CLOSURE -> r[i.a] = newClosure(frame, frame.closure.prototype.nested[i.b]);
                case ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO, POWER ->
                        r[i.a] = operators.arithmetic(value(i.b, r, k), value(i.c, r, k), i);
                case EQUAL -> r[i.a] = LuaValue.of(operators.isEqual(value(i.b, r, k), value(i.c, r, k)));
                case NOT_EQUAL -> r[i.a] = LuaValue.of(!operators.isEqual(value(i.b, r, k), value(i.c, r, k)));
                case LESS -> r[i.a] = LuaValue.of(operators.isLess(value(i.b, r, k), value(i.c, r, k)));
                case LESS_OR_EQUAL -> r[i.a] = LuaValue.of(operators.isLessOrEqual(value(i.b, r, k), value(i.c, r, k)));
                case NEGATE -> r[i.a] = operators.arithmetic(value(i.b, r, k), value(i.b, r, k), i);
                case NOT -> r[i.a] = LuaValue.of(!value(i.b, r, k).isTrue());
                case LENGTH -> r[i.a] = Operators.length(value(i.b, r, k), i);
                case CONCAT -> r[i.a] = operators.concat(r, i);
                case JUMP -> next = i.b;
                case JUMP_IF_TRUE -> next = value(i.a, r, k).isTrue() ? i.b : next;
                case JUMP_IF_FALSE -> next = value(i.a, r, k).isTrue() ? next : i.b;
                case CLOSE -> frame.closeUpvalues(i.a);
                case FOR_PREPARE -> {
                    prepareLoop(r, i.a);
                    next = i.b;
                }
                case FOR_LOOP -> next = advanceLoop(r, i.a) ? i.b : next;
                case ITERATE -> next = iterate(frame, i) ? i.b : next;
                case CALL, TAIL_CALL -> {
                    if (i.op == Op.TAIL_CALL && r[i.a] instanceof LuaClosure) {
                        return i;
                    }
                    frame.store(i.a, i.c, call(frame, r[i.a], frame.values(i.a + 1, i), i.name(0)));
                }
                case VARARGS -> frame.store(i.a, i.c, frame.varargs);
                case RETURN -> {
                    return i;
                }
            }
        }
    }

    private static LuaValue value(int operand, LuaValue[] registers, LuaValue[] constants) {
        return operand >= 0 ? registers[operand] : constants[~operand];
    }

    private LuaTable newTable(int arraySize, int hashSize) {
        limits.onAllocated(LuaHeap.OBJECT_BYTES + (long) LuaHeap.SLOT_BYTES * (arraySize + 2L * hashSize));
        return new LuaTable(arraySize, hashSize);
    }

    private void setList(CallFrame frame, Instruction instruction) {
        LuaTable table = (LuaTable) frame.registers[instruction.a];
        Varargs values = frame.values(instruction.a + 1, instruction);
        limits.onAllocated((long) LuaHeap.SLOT_BYTES * values.count());
        table.ensureArraySize(instruction.c + values.count());
        for (int i = values.count(); i > 0; i--) {
            table.set(instruction.c + i, values.arg(i));
        }
    }

    private LuaClosure newClosure(CallFrame frame, Prototype nested) {
        limits.onAllocated(LuaHeap.OBJECT_BYTES + 2L * LuaHeap.SLOT_BYTES * nested.captures.length);
        return frame.newClosure(nested);
    }

    private void prepareLoop(LuaValue[] registers, int base) {
        double first = loopNumber(registers[base], "initial value");
        registers[base + 1] = LuaNumber.of(loopNumber(registers[base + 1], "limit"));
        double step = loopNumber(registers[base + 2], "step");
        registers[base + 2] = LuaNumber.of(step);
        registers[base] = LuaNumber.of(first - step);
    }

    private double loopNumber(LuaValue value, String role) {
        limits.useToRead(value);
        if (value.toNumber() instanceof LuaNumber number) {
            return number.value();
        }
        throw LuaError.ofOperation("'for' " + role + " must be a number");
    }

    private static boolean advanceLoop(LuaValue[] registers, int base) {
        double step = ((LuaNumber) registers[base + 2]).value();
        double limit = ((LuaNumber) registers[base + 1]).value();
        double counter = ((LuaNumber) registers[base]).value() + step;
        registers[base] = LuaNumber.of(counter);
        registers[base + 3] = registers[base];
        return step > 0 ? counter <= limit : counter >= limit;
    }

    private boolean iterate(CallFrame frame, Instruction instruction) {
        LuaValue[] registers = frame.registers;
        int base = instruction.a;
        Varargs arguments = Varargs.of(registers[base + 1], registers[base + 2]);
        VariableName name = registers[base] instanceof LuaFunction ? ITERATOR : null;
        frame.store(base + 3, instruction.c, call(frame, registers[base], arguments, name));
        registers[base + 2] = registers[base + 3];
        return !registers[base + 2].isNil();
    }
}
