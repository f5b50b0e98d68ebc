package io.grapevine.redis.lua;

import io.grapevine.redis.lua.Instruction.Op;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operators of Lua, with their coercions and metamethods (Lua 5.1 Reference Manual, sections 2.5 and 2.8). */
final class Operators {

    /** The longest chain of {@code __index} or {@code __newindex} tables. */
    private static final int MAX_CHAIN = 100;

    private static final LuaString INDEX = LuaString.of("__index");
    private static final LuaString NEW_INDEX = LuaString.of("__newindex");
    private static final LuaString CALL = LuaString.of("__call");
    private static final LuaString CONCAT = LuaString.of("__concat");
    private static final LuaString EQUAL = LuaString.of("__eq");
    private static final LuaString LESS = LuaString.of("__lt");
    private static final LuaString LESS_OR_EQUAL = LuaString.of("__le");

    private final Interpreter interpreter;
    private final ScriptLimits limits;
    private final LuaTable strings;

    Operators(Interpreter interpreter, ScriptLimits limits, LuaTable strings) {
        this.interpreter = interpreter;
        this.limits = limits;
        this.strings = strings;
    }

    /** Returns nil if the value has no such metamethod. */
    static LuaValue metamethod(LuaValue value, LuaString event) {
        LuaTable metatable = value instanceof LuaTable table ? table.metatable() : null;
        return metatable == null ? LuaValue.NIL : metatable.get(event);
    }

    /** The function that runs when a script calls a value that is no function. */
    static LuaFunction callHandler(LuaValue value, @Nullable VariableName name) {
        if (metamethod(value, CALL) instanceof LuaFunction handler) {
            return handler;
        }
        throw wrongType("call", value, name);
    }

    // ---- tables

    /** {@code object[key]} */
    LuaValue index(LuaValue object, LuaValue key, @Nullable Instruction origin) {
        LuaValue current = object;
        for (int hops = 0; hops < MAX_CHAIN; hops++) {
            if (!(current instanceof LuaTable table)) {
                if (current instanceof LuaString) {
                    return strings.get(key);
                }
                throw wrongType("index", current, hops == 0 && origin != null ? origin.name(0) : null);
            }
            LuaValue value = table.get(key);
            if (!value.isNil()) {
                return value;
            } else if (table.isStrict()) {
                String name = key instanceof LuaString text ? text.latin1() : key.toString();
                throw LuaError.ofOperation("Script attempted to access nonexistent global variable '" + name + "'");
            }
            current = metamethod(table, INDEX);
            if (current.isNil()) {
                return current;
            } else if (current instanceof LuaFunction) {
                return call(current, table, key);
            }
        }
        throw LuaError.ofOperation("loop in gettable");
    }

    /** {@code object[key] = value} */
    void assign(LuaValue object, LuaValue key, LuaValue value, Instruction origin) {
        limits.onAllocated(2 * LuaHeap.SLOT_BYTES);
        LuaValue current = object;
        for (int hops = 0; hops < MAX_CHAIN; hops++) {
            if (!(current instanceof LuaTable table)) {
                throw wrongType("index", current, hops == 0 ? origin.name(0) : null);
            }
            current = metamethod(table, NEW_INDEX);
            if (current.isNil() || !table.get(key).isNil()) {
                table.set(key, value);
                return;
            }
            // Lua checks the key, and reserves a slot for it, before it looks for a metamethod.
            table.set(key, LuaValue.NIL);
            if (current instanceof LuaFunction) {
                interpreter.call(current, Varargs.of(table, key, value));
                return;
            }
        }
        throw LuaError.ofOperation("loop in settable");
    }

    /** Lua 5.1 ignores {@code __len} of tables. */
    static LuaValue length(LuaValue value, Instruction origin) {
        if (value instanceof LuaTable table) {
            return LuaNumber.of(table.length());
        } else if (value instanceof LuaString text) {
            return LuaNumber.of(text.length());
        }
        throw wrongType("get length of", value, origin.name(0));
    }

    // ---- arithmetic

    LuaValue arithmetic(LuaValue left, LuaValue right, Instruction origin) {
        if (left instanceof LuaNumber x && right instanceof LuaNumber y) {
            return LuaNumber.of(compute(origin.op, x.value(), y.value()));
        }
        return coercedArithmetic(left, right, origin);
    }

    private LuaValue coercedArithmetic(LuaValue left, LuaValue right, Instruction origin) {
        limits.useToRead(left);
        limits.useToRead(right);
        LuaValue leftNumber = left.toNumber();
        if (leftNumber instanceof LuaNumber x && right.toNumber() instanceof LuaNumber y) {
            return LuaNumber.of(compute(origin.op, x.value(), y.value()));
        }
        LuaValue handler = eitherMetamethod(left, right, LuaString.of(event(origin.op)));
        if (handler.isNil()) {
            boolean isLeft = leftNumber.isNil();
            throw wrongType("perform arithmetic on", isLeft ? left : right, origin.name(isLeft ? 0 : 1));
        }
        return call(handler, left, right);
    }

    static double compute(Op op, double x, double y) {
        return switch (op) {
            case ADD -> x + y;
            case SUBTRACT -> x - y;
            case MULTIPLY -> x * y;
            case DIVIDE -> x / y;
            case MODULO -> x - Math.floor(x / y) * y;
            case POWER -> MathFunctions.power(x, y);
            case NEGATE -> -x;
            default -> throw new IllegalArgumentException(op + " is no arithmetic operation");
        };
    }

    private static String event(Op op) {
        return switch (op) {
            case ADD -> "__add";
            case SUBTRACT -> "__sub";
            case MULTIPLY -> "__mul";
            case DIVIDE -> "__div";
            case MODULO -> "__mod";
            case POWER -> "__pow";
            case NEGATE -> "__unm";
            default -> throw new IllegalArgumentException(op + " is no arithmetic operation");
        };
    }

    // ---- concatenation

    /** Works from the right, and joins each run of strings and numbers in one step. Overwrites the operands. */
    LuaValue concat(LuaValue[] registers, Instruction origin) {
        int last = origin.c;
        while (last > origin.b) {
            int first = last;
            while (first > origin.b && isText(registers[first]) && isText(registers[first - 1])) {
                first--;
            }
            if (first < last) {
                registers[first] = join(registers, first, last);
            } else {
                first--;
                LuaValue handler = eitherMetamethod(registers[first], registers[last], CONCAT);
                if (handler.isNil()) {
                    int wrong = isText(registers[first]) ? last : first;
                    throw wrongType("concatenate", registers[wrong], origin.name(wrong - origin.b));
                }
                registers[first] = call(handler, registers[first], registers[last]);
            }
            last = first;
        }
        return registers[last];
    }

    private static boolean isText(LuaValue value) {
        return value instanceof LuaString || value instanceof LuaNumber;
    }

    private LuaString join(LuaValue[] registers, int first, int last) {
        long length = 0;
        for (int i = first; i <= last; i++) {
            LuaString part = Objects.requireNonNull(LuaText.of(registers[i]));
            registers[i] = part;
            length += part.length();
        }
        limits.checkString(length);
        limits.onAllocated(length);
        ByteBuffer joined = ByteBuffer.allocate((int) length);
        for (int i = first; i <= last; i++) {
            joined.put(((LuaString) registers[i]).bytes());
        }
        return LuaString.wrap(joined.array());
    }

    // ---- comparison

    boolean isEqual(LuaValue left, LuaValue right) {
        if (left.equals(right)) {
            return true;
        }
        LuaValue handler = sharedMetamethod(left, right, EQUAL);
        return !handler.isNil() && call(handler, left, right).isTrue();
    }

    boolean isLess(LuaValue left, LuaValue right) {
        if (left instanceof LuaNumber x && right instanceof LuaNumber y) {
            return x.value() < y.value();
        } else if (left instanceof LuaString x && right instanceof LuaString y) {
            limits.useToRead(x);
            return x.compareTo(y) < 0;
        }
        LuaValue handler = sharedMetamethod(left, right, LESS);
        if (handler.isNil()) {
            throw notComparable(left, right);
        }
        return call(handler, left, right).isTrue();
    }

    boolean isLessOrEqual(LuaValue left, LuaValue right) {
        if (left instanceof LuaNumber x && right instanceof LuaNumber y) {
            return x.value() <= y.value();
        } else if (left instanceof LuaString && right instanceof LuaString) {
            return !isLess(/* left= */ right, /* right= */ left);
        }
        LuaValue handler = sharedMetamethod(left, right, LESS_OR_EQUAL);
        if (!handler.isNil()) {
            return call(handler, left, right).isTrue();
        } else if (sharedMetamethod(left, right, LESS).isNil()) {
            throw notComparable(left, right);
        }
        return !isLess(/* left= */ right, /* right= */ left);
    }

    // ---- metamethods and errors

    private LuaValue call(LuaValue handler, LuaValue left, LuaValue right) {
        return interpreter.call(handler, Varargs.of(left, right)).first();
    }

    private static LuaValue eitherMetamethod(LuaValue left, LuaValue right, LuaString event) {
        LuaValue handler = metamethod(left, event);
        return handler.isNil() ? metamethod(right, event) : handler;
    }

    private static LuaValue sharedMetamethod(LuaValue left, LuaValue right, LuaString event) {
        LuaValue handler = metamethod(left, event);
        return handler.isNil() || handler.equals(metamethod(right, event)) ? handler : LuaValue.NIL;
    }

    private static LuaError wrongType(String action, LuaValue value, @Nullable VariableName name) {
        String type = "a " + value.typeName() + " value";
        String subject = name == null ? type : name.kind() + " '" + name.name() + "' (" + type + ")";
        return LuaError.ofOperation("attempt to " + action + " " + subject);
    }

    private static LuaError notComparable(LuaValue left, LuaValue right) {
        String type = left.typeName();
        return LuaError.ofOperation("attempt to compare "
                + (type.equals(right.typeName()) ? "two " + type + " values" : type + " with " + right.typeName()));
    }
}
