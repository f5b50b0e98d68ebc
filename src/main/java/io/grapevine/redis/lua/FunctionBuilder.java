package io.grapevine.redis.lua;

import io.grapevine.redis.lua.Expression.Captured;
import io.grapevine.redis.lua.Expression.Field;
import io.grapevine.redis.lua.Expression.Global;
import io.grapevine.redis.lua.Expression.Local;
import io.grapevine.redis.lua.Expression.Multiple;
import io.grapevine.redis.lua.Expression.Pending;
import io.grapevine.redis.lua.Expression.Value;
import io.grapevine.redis.lua.Instruction.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The code, variables and registers of one function while it is compiled. Local variables take the lowest registers,
 * and temporary values form a stack above them.
 */
final class FunctionBuilder {

    private static final int MAX_LOCALS = 200;
    private static final int MAX_REGISTERS = 500;

    private static final class Variable {
        final VariableName name;
        boolean isUsed;
        boolean isCaptured;

        Variable(String name) {
            this.name = new VariableName("local", name);
        }
    }

    private record Jump(String label, Instruction instruction) {}

    private record Scope(int firstLocal, Map<String, Integer> labels, List<Jump> unresolved) {}

    final List<Instruction> code = new ArrayList<>();
    final Map<LuaValue, Integer> constants = new LinkedHashMap<>();
    final List<Prototype> nested = new ArrayList<>();
    final List<Integer> captures = new ArrayList<>();
    final CodeMemory memory;
    int parameterCount;
    int registerCount;
    boolean hasVarargs;
    boolean usesVarargs;

    private final Lexer lexer;
    private final @Nullable FunctionBuilder enclosing;
    private final List<LuaValue> constantValues = new ArrayList<>();
    private final List<Variable> locals = new ArrayList<>();
    private final Deque<Scope> scopes = new ArrayDeque<>();
    private @Nullable Variable argTable;
    /** The first free register. */
    private int top;

    FunctionBuilder(Lexer lexer, CodeMemory memory, @Nullable FunctionBuilder enclosing) {
        this.lexer = lexer;
        this.enclosing = enclosing;
        this.memory = memory;
        memory.add(CodeMemory.PART_BYTES);
        beginScope();
    }

    // ---- instructions

    Instruction emit(Op op, int a, int b, int c) {
        memory.add(CodeMemory.INSTRUCTION_BYTES);
        Instruction instruction = new Instruction(op, a, b, c, lexer.previousLine());
        code.add(instruction);
        return instruction;
    }

    /** The index of the next instruction. */
    int here() {
        return code.size();
    }

    Value constant(LuaValue value) {
        Integer index = constants.putIfAbsent(value, constants.size());
        if (index == null) {
            memory.add(CodeMemory.PART_BYTES + (value instanceof LuaString text ? text.length() : 0L));
            constantValues.add(value);
        }
        return new Value(~(index == null ? constants.size() - 1 : index), null);
    }

    /** Returns null if the expression is no constant. */
    @Nullable LuaValue constantOf(Expression expression) {
        return expression instanceof Value value && value.operand() < 0 ? constantValues.get(~value.operand()) : null;
    }

    // ---- registers

    int top() {
        return top;
    }

    /** Reserves or frees registers, so that this is the first free one. */
    void setTop(int register) {
        if (register > MAX_REGISTERS) {
            throw lexer.error("function or expression too complex");
        }
        top = register;
        registerCount = Math.max(registerCount, top);
    }

    /** Frees an operand if it is a temporary value. */
    void release(int operand) {
        if (operand >= locals.size()) {
            top--;
        }
    }

    void releaseAll() {
        top = locals.size();
    }

    /** Evaluates an expression into a new register on top of the stack. */
    int push(Expression expression) {
        Expression loaded = load(expression);
        if (loaded instanceof Value value) {
            release(value.operand());
        }
        setTop(top + 1);
        move(loaded, top - 1);
        return top - 1;
    }

    /** Evaluates an expression to an operand. Constants and local variables need no instruction for that. */
    Value operand(Expression expression) {
        Expression loaded = load(expression);
        return loaded instanceof Value value ? value : new Value(push(loaded), loaded.name());
    }

    /** Reduces an expression to one value: a {@link Value} or a {@link Pending}. */
    Expression load(Expression expression) {
        return switch (expression) {
            case Local local -> new Value(local.register(), local.name());
            case Captured captured -> new Pending(emit(Op.GET_UPVALUE, 0, captured.index(), 0), captured.name());
            case Global global -> new Pending(emit(Op.GET_GLOBAL, 0, global.key(), 0), global.name());
            case Field field -> {
                release(field.key());
                release(field.table().operand());
                Instruction read = emit(Op.GET_FIELD, 0, field.table().operand(), field.key());
                read.names = memory.share(Collections.singletonList(field.table().name()));
                yield new Pending(read, field.name());
            }
            case Multiple multiple -> new Value(multiple.instruction().a, null);
            default -> expression;
        };
    }

    private void move(Expression loaded, int register) {
        if (loaded instanceof Pending pending) {
            pending.instruction().a = register;
        } else if (loaded instanceof Value value && value.operand() != register) {
            emit(Op.MOVE, register, value.operand(), 0);
        }
    }

    void assign(Expression target, Expression source) {
        switch (target) {
            case Local local -> move(load(source), local.register());
            case Captured captured -> emit(Op.SET_UPVALUE, captured.index(), operand(source).operand(), 0);
            case Global global -> emit(Op.SET_GLOBAL, global.key(), operand(source).operand(), 0);
            default -> {
                Field field = (Field) target;
                Instruction write = emit(Op.SET_FIELD, field.table().operand(), field.key(), operand(source).operand());
                write.names = memory.share(Collections.singletonList(field.table().name()));
            }
        }
    }

    // ---- variables

    /** Gives the next register of local variables a name. */
    Local declare(String name) {
        if (locals.size() == MAX_LOCALS) {
            throw lexer.error("the function has more than " + MAX_LOCALS + " local variables");
        }
        Variable variable = new Variable(name);
        locals.add(variable);
        setTop(Math.max(top, locals.size()));
        return new Local(locals.size() - 1, variable.name);
    }

    /** Lua 5.1 gives a function with {@code ...} the variable {@code arg}, which is nil if it uses {@code ...}. */
    void declareVarargs() {
        hasVarargs = true;
        argTable = locals.get(declare("arg").register());
    }

    boolean usesArgTable() {
        return argTable != null && argTable.isUsed && !usesVarargs;
    }

    Expression resolve(String name) {
        Expression variable = find(name);
        return variable != null ? variable
                : new Global(constant(LuaString.ofLatin1(name)).operand(), new VariableName("global", name));
    }

    private @Nullable Expression find(String name) {
        for (int register = locals.size() - 1; register >= 0; register--) {
            Variable variable = locals.get(register);
            if (variable.name.name().equals(name)) {
                variable.isUsed = true;
                return new Local(register, variable.name);
            }
        }
        Expression outer = enclosing == null ? null : enclosing.find(name);
        if (enclosing == null || outer == null) {
            return null;
        }
        int source = outer instanceof Local local ? local.register() : ~((Captured) outer).index();
        if (source >= 0) {
            enclosing.locals.get(source).isCaptured = true;
        }
        if (!captures.contains(source)) {
            memory.add(Integer.BYTES);
            captures.add(source);
        }
        return new Captured(captures.indexOf(source), new VariableName("upvalue", name));
    }

    // ---- scopes and labels

    void beginScope() {
        scopes.push(new Scope(locals.size(), new HashMap<>(), new ArrayList<>()));
    }

    void endScope() {
        Scope scope = scopes.pop();
        List<Variable> ended = locals.subList(scope.firstLocal, locals.size());
        if (ended.stream().anyMatch(variable -> variable.isCaptured)) {
            emit(Op.CLOSE, scope.firstLocal, 0, 0);
        }
        ended.clear();
        releaseAll();
        for (Jump jump : scope.unresolved) {
            Integer target = scope.labels.get(jump.label);
            if (target != null) {
                jump.instruction.b = target;
            } else if (scopes.isEmpty()) {
                throw lexer.error("no visible label '" + jump.label + "' for goto");
            } else {
                scopes.element().unresolved.add(jump);
            }
        }
    }

    void jumpTo(String label) {
        scopes.element().unresolved.add(new Jump(label, emit(Op.JUMP, 0, 0, 0)));
    }

    /** A jump skips the ends of the scopes that it leaves, so its target closes their upvalues. */
    void label(String label) {
        scopes.element().labels.put(label, here());
        emit(Op.CLOSE, locals.size(), 0, 0);
    }
}
