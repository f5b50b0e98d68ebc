package io.grapevine.redis.lua;

import io.grapevine.redis.lua.Expression.Field;
import io.grapevine.redis.lua.Expression.Local;
import io.grapevine.redis.lua.Expression.Multiple;
import io.grapevine.redis.lua.Expression.Pending;
import io.grapevine.redis.lua.Expression.Value;
import io.grapevine.redis.lua.Instruction.Op;
import io.grapevine.redis.lua.Lexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the statements of one function in a single pass (Lua 5.1 Reference Manual, section 2.4). It also accepts
 * {@code goto} and empty statements of Lua 5.2, because stored function libraries may contain them.
 */
final class Compiler {

    /** Blocks and expressions inside each other. More of them could exhaust the stack. */
    private static final int MAX_LEVELS = 200;
    /** The label at the end of each loop. No script can declare it, because it is a keyword. */
    private static final String BREAK = "break";
    private static final Set<String> BLOCK_ENDS = Set.of("end", "else", "elseif", "until", Lexer.END);

    private final Lexer lexer;
    private final String chunkName;
    private final FunctionBuilder function;
    private final ExpressionParser expressions;
    private int level;
    private int loopDepth;

    private Compiler(Lexer lexer, String chunkName, CodeMemory memory, @Nullable Compiler enclosing) {
        this.lexer = lexer;
        this.chunkName = chunkName;
        function = new FunctionBuilder(lexer, memory, enclosing == null ? null : enclosing.function);
        expressions = new ExpressionParser(lexer, function, this);
        level = enclosing == null ? 0 : enclosing.level;
    }

    /** Throws a {@link LuaError} at the first syntax error. */
    static Prototype compile(LuaString source, String chunkName, LongConsumer onAllocated) {
        Lexer lexer = new Lexer(source.latin1(), chunkName);
        Compiler main = new Compiler(lexer, chunkName, new CodeMemory(lexer, onAllocated), null);
        main.function.hasVarargs = true;
        main.statements();
        lexer.expect(Lexer.END);
        return main.finish();
    }

    void enterLevel() {
        if (++level > MAX_LEVELS) {
            throw lexer.error("chunk has too many syntax levels");
        }
    }

    void leaveLevel() {
        level--;
    }

    // ---- functions

    /** Compiles the parameters and the body of a nested function. */
    Expression closure(Token keyword, boolean isMethod) {
        Compiler inner = new Compiler(lexer, chunkName, function.memory, this);
        inner.parameters(isMethod);
        inner.statements();
        lexer.expectClosing("end", keyword);
        function.nested.add(inner.finish());
        return new Pending(function.emit(Op.CLOSURE, 0, function.nested.size() - 1, 0), null);
    }

    private void parameters(boolean isMethod) {
        if (isMethod) {
            function.declare("self");
        }
        lexer.expect("(");
        boolean hasMore = !lexer.isAt(")");
        while (hasMore && !lexer.isAt("...")) {
            if (!lexer.isAt(Lexer.NAME)) {
                throw lexer.error("<name> or '...' expected");
            }
            function.declare(name());
            hasMore = lexer.accept(",");
        }
        function.parameterCount = function.top();
        if (hasMore) {
            lexer.take();
            function.declareVarargs();
        }
        lexer.expect(")");
    }

    private Prototype finish() {
        function.endScope();
        function.emit(Op.RETURN, 0, 0, 0);
        return new Prototype(chunkName, function);
    }

    // ---- blocks

    private void block() {
        function.beginScope();
        statements();
        function.endScope();
    }

    private void statements() {
        enterLevel();
        while (!isAtBlockEnd()) {
            if (lexer.accept("return")) {
                returnValues();
                lexer.accept(";");
                break;
            }
            statement();
            function.releaseAll();
        }
        leaveLevel();
    }

    private boolean isAtBlockEnd() {
        return BLOCK_ENDS.contains(lexer.current().kind());
    }

    private void statement() {
        switch (lexer.current().kind()) {
            case ";" -> lexer.take();
            case "if" -> conditional(lexer.take());
            case "do" -> {
                Token keyword = lexer.take();
                block();
                lexer.expectClosing("end", keyword);
            }
            case "while" -> loop(this::whileLoop);
            case "repeat" -> loop(this::repeatLoop);
            case "for" -> loop(this::forLoop);
            case "function" -> functionStatement(lexer.take());
            case "local" -> local();
            case BREAK -> {
                lexer.take();
                if (loopDepth == 0) {
                    throw lexer.error("no loop to break");
                }
                function.jumpTo(BREAK);
            }
            case "::" -> {
                lexer.take();
                function.label(name());
                lexer.expect("::");
            }
            default -> {
                if (lexer.current().text().equals("goto") && lexer.isFollowedBy(Lexer.NAME)) {
                    lexer.take();
                    function.jumpTo(name());
                } else {
                    callOrAssignment();
                }
            }
        }
    }

    private String name() {
        return lexer.expect(Lexer.NAME).text();
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        do {
            names.add(name());
        } while (lexer.accept(","));
        return names;
    }

    // ---- control flow

    /** Returns the jump for a false condition, whose target is still open. */
    private Instruction condition() {
        int operand = function.operand(expressions.expression()).operand();
        function.releaseAll();
        return function.emit(Op.JUMP_IF_FALSE, operand, 0, 0);
    }

    private void conditional(Token keyword) {
        List<Instruction> exits = new ArrayList<>();
        do {
            Instruction skip = condition();
            lexer.expect("then");
            block();
            if (lexer.isAt("else") || lexer.isAt("elseif")) {
                exits.add(function.emit(Op.JUMP, 0, 0, 0));
            }
            skip.b = function.here();
        } while (lexer.accept("elseif"));
        if (lexer.accept("else")) {
            block();
        }
        lexer.expectClosing("end", keyword);
        exits.forEach(exit -> exit.b = function.here());
    }

    private void loop(Consumer<Token> body) {
        function.beginScope();
        loopDepth++;
        body.accept(lexer.take());
        loopDepth--;
        function.label(BREAK);
        function.endScope();
    }

    private void whileLoop(Token keyword) {
        int start = function.here();
        Instruction exit = condition();
        lexer.expect("do");
        block();
        function.emit(Op.JUMP, 0, start, 0);
        lexer.expectClosing("end", keyword);
        exit.b = function.here();
    }

    /** The condition sees the variables of the body, so their scope ends between the condition and its jump. */
    private void repeatLoop(Token keyword) {
        int start = function.here();
        function.beginScope();
        statements();
        lexer.expectClosing("until", keyword);
        int operand = function.operand(expressions.expression()).operand();
        function.endScope();
        function.emit(Op.JUMP_IF_FALSE, operand, start, 0);
    }

    private void forLoop(Token keyword) {
        int base = function.top();
        List<String> names = names();
        boolean isNumeric = names.size() == 1 && lexer.accept("=");
        if (isNumeric) {
            function.push(expressions.expression());
            lexer.expect(",");
            function.push(expressions.expression());
            function.push(lexer.accept(",") ? expressions.expression() : function.constant(LuaNumber.of(1)));
        } else if (lexer.accept("in")) {
            pushExactly(base, 3, expressions.list());
        } else {
            throw lexer.error(names.size() == 1 ? "'=' or 'in' expected" : "'in' expected");
        }
        for (int i = 0; i < 3; i++) {
            function.declare("(for state)");
        }
        lexer.expect("do");
        Instruction entry = function.emit(isNumeric ? Op.FOR_PREPARE : Op.JUMP, base, 0, 0);
        int body = function.here();
        function.beginScope();
        names.forEach(function::declare);
        statements();
        function.endScope();
        entry.b = function.here();
        function.emit(isNumeric ? Op.FOR_LOOP : Op.ITERATE, base, body, names.size()).line = keyword.line();
        lexer.expectClosing("end", keyword);
    }

    private void returnValues() {
        int base = function.top();
        boolean takesRest = false;
        if (!isAtBlockEnd() && !lexer.isAt(";")) {
            Expression last = expressions.list();
            takesRest = expressions.pushOrExpand(last);
            if (last instanceof Multiple only && only.instruction().op == Op.CALL && function.top() == base) {
                only.instruction().op = Op.TAIL_CALL;
            }
        }
        function.emit(Op.RETURN, base, function.top() - base, 0).takesRest = takesRest;
    }

    // ---- declarations and assignments

    private void functionStatement(Token keyword) {
        Expression target = function.resolve(name());
        boolean isMethod = false;
        while (!isMethod && (lexer.isAt(".") || lexer.isAt(":"))) {
            isMethod = lexer.isAt(":");
            target = expressions.namedField(target);
        }
        function.assign(target, closure(keyword, isMethod));
        function.code.get(function.here() - 1).line = keyword.line();
    }

    private void local() {
        lexer.take();
        if (lexer.isAt("function")) {
            Token keyword = lexer.take();
            function.assign(function.declare(name()), closure(keyword, false));
            return;
        }
        int base = function.top();
        List<String> names = names();
        pushExactly(base, names.size(), lexer.accept("=") ? expressions.list() : function.constant(LuaValue.NIL));
        names.forEach(function::declare);
    }

    /** Ends a list of expressions that began at the register {@code base}, so that it has {@code count} values. */
    private void pushExactly(int base, int count, Expression last) {
        if (last instanceof Multiple multiple) {
            multiple.instruction().c = Math.max(0, base + count - multiple.instruction().a);
        } else {
            function.push(last);
            while (function.top() < base + count) {
                function.push(function.constant(LuaValue.NIL));
            }
        }
        function.setTop(base + count);
    }

    private void callOrAssignment() {
        Expression first = expressions.suffixed();
        if (first instanceof Multiple call) {
            call.instruction().c = 0;
            return;
        }
        List<Expression> targets = new ArrayList<>();
        addTarget(targets, first);
        while (lexer.accept(",")) {
            addTarget(targets, expressions.suffixed());
        }
        lexer.expect("=");
        int base = function.top();
        Expression last = expressions.expression();
        int valueCount = 1;
        for (; lexer.accept(","); valueCount++) {
            function.push(last);
            last = expressions.expression();
        }
        int remaining = targets.size();
        if (valueCount == remaining) {
            function.assign(targets.get(--remaining), last);
        } else {
            pushExactly(base, remaining, last);
        }
        while (remaining > 0) {
            remaining--;
            function.assign(targets.get(remaining), new Value(base + remaining, null));
        }
    }

    /** In {@code t[i], i = ...}, the field gets a copy of {@code i}, because targets are assigned from the right. */
    private void addTarget(List<Expression> targets, Expression target) {
        if (target instanceof Value || target instanceof Pending || target instanceof Multiple) {
            throw lexer.error("syntax error");
        } else if (targets.size() == MAX_LEVELS) {
            throw lexer.error("the assignment has more than " + MAX_LEVELS + " variables");
        }
        if (target instanceof Local local) {
            targets.replaceAll(earlier -> earlier instanceof Field field ? detach(field, local) : earlier);
        }
        targets.add(target);
    }

    private Field detach(Field field, Local local) {
        Value table = field.table();
        if (table.operand() == local.register()) {
            table = new Value(function.push(local), table.name());
        }
        return new Field(table, field.key() == local.register() ? function.push(local) : field.key(), field.name());
    }
}
