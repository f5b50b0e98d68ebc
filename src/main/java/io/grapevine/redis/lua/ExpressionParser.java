package io.grapevine.redis.lua;

import io.grapevine.redis.lua.Expression.Field;
import io.grapevine.redis.lua.Expression.Multiple;
import io.grapevine.redis.lua.Expression.Pending;
import io.grapevine.redis.lua.Expression.Value;
import io.grapevine.redis.lua.Instruction.Op;
import io.grapevine.redis.lua.Lexer.Token;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles the expressions of one function by precedence climbing (Lua 5.1 Reference Manual, section 2.5). */
final class ExpressionParser {

    private static final int CONCAT_PRECEDENCE = 4;
    private static final int UNARY_PRECEDENCE = 7;
    /** A table constructor keeps so many elements in registers before it stores them. */
    private static final int LIST_BATCH = 50;

    private final Lexer lexer;
    private final FunctionBuilder function;
    private final Compiler compiler;

    ExpressionParser(Lexer lexer, FunctionBuilder function, Compiler compiler) {
        this.lexer = lexer;
        this.function = function;
        this.compiler = compiler;
    }

    Expression expression() {
        return expression(0);
    }

    /** Pushes all expressions of a list but the last, which it returns. */
    Expression list() {
        Expression last = expression();
        while (lexer.accept(",")) {
            function.push(last);
            last = expression();
        }
        return last;
    }

    /** Pushes the last expression of a list. Returns true if it leaves all its values as the rest instead. */
    boolean pushOrExpand(Expression last) {
        if (last instanceof Multiple multiple) {
            multiple.instruction().c = Instruction.ALL;
            function.setTop(multiple.instruction().a);
            return true;
        }
        function.push(last);
        return false;
    }

    // ---- operators

    /** Returns 0 for a token that is no binary operator. */
    private static int precedence(String symbol) {
        return switch (symbol) {
            case "or" -> 1;
            case "and" -> 2;
            case "<", ">", "<=", ">=", "==", "~=" -> 3;
            case ".." -> CONCAT_PRECEDENCE;
            case "+", "-" -> 5;
            case "*", "/", "%" -> 6;
            case "^" -> 8;
            default -> 0;
        };
    }

    /** Parses an expression whose binary operators bind more tightly than {@code floor}. */
    private Expression expression(int floor) {
        compiler.enterLevel();
        Expression left = lexer.isAt("not") || lexer.isAt("-") || lexer.isAt("#") ? unary() : simple();
        while (precedence(lexer.current().kind()) > floor) {
            String symbol = lexer.take().kind();
            left = switch (symbol) {
                case "and", "or" -> shortCircuit(left, symbol);
                case ".." -> concat(left);
                default -> binary(left, symbol);
            };
        }
        compiler.leaveLevel();
        return left;
    }

    private Expression unary() {
        String symbol = lexer.take().kind();
        Value operand = function.operand(expression(UNARY_PRECEDENCE));
        // The pool of constants cannot tell zero from negative zero.
        if (symbol.equals("-") && function.constantOf(operand) instanceof LuaNumber number && number.value() != 0) {
            return function.constant(LuaNumber.of(-number.value()));
        }
        function.release(operand.operand());
        Op op = symbol.equals("-") ? Op.NEGATE : symbol.equals("#") ? Op.LENGTH : Op.NOT;
        Instruction instruction = function.emit(op, 0, operand.operand(), 0);
        instruction.names = function.memory.share(Collections.singletonList(operand.name()));
        return new Pending(instruction, null);
    }

    private Expression binary(Expression first, String symbol) {
        Value left = function.operand(first);
        boolean isRightAssociative = symbol.equals("^");
        Value right = function.operand(expression(precedence(symbol) - (isRightAssociative ? 1 : 0)));
        function.release(right.operand());
        function.release(left.operand());
        Op op = switch (symbol) {
            case "+" -> Op.ADD;
            case "-" -> Op.SUBTRACT;
            case "*" -> Op.MULTIPLY;
            case "/" -> Op.DIVIDE;
            case "%" -> Op.MODULO;
            case "^" -> Op.POWER;
            case "==" -> Op.EQUAL;
            case "~=" -> Op.NOT_EQUAL;
            case "<", ">" -> Op.LESS;
            default -> Op.LESS_OR_EQUAL;
        };
        Instruction instruction = symbol.startsWith(">") ? function.emit(op, 0, right.operand(), left.operand())
                : function.emit(op, 0, left.operand(), right.operand());
        instruction.names = function.memory.share(Arrays.asList(left.name(), right.name()));
        return new Pending(instruction, null);
    }

    private Expression shortCircuit(Expression left, String symbol) {
        int register = function.push(left);
        Instruction skip = function.emit(symbol.equals("or") ? Op.JUMP_IF_TRUE : Op.JUMP_IF_FALSE, register, 0, 0);
        function.release(register);
        function.push(expression(precedence(symbol)));
        skip.b = function.here();
        return new Value(register, null);
    }

    private Expression concat(Expression left) {
        List<@Nullable VariableName> names = new ArrayList<>();
        names.add(left.name());
        int first = function.push(left);
        do {
            Expression part = expression(CONCAT_PRECEDENCE);
            names.add(part.name());
            function.push(part);
        } while (lexer.accept(".."));
        Instruction instruction = function.emit(Op.CONCAT, 0, first, function.top() - 1);
        instruction.names = function.memory.share(names);
        function.setTop(first);
        return new Pending(instruction, null);
    }

    // ---- operands

    private Expression simple() {
        return switch (lexer.current().kind()) {
            case Lexer.NUMBER, Lexer.STRING, "nil" -> function.constant(lexer.take().value());
            case "true", "false" -> function.constant(LuaValue.of(lexer.take().kind().equals("true")));
            case "..." -> varargs();
            case "{" -> table();
            case "function" -> compiler.closure(lexer.take(), false);
            default -> suffixed();
        };
    }

    private Expression varargs() {
        if (!function.hasVarargs) {
            throw lexer.error("cannot use '...' outside a vararg function");
        }
        lexer.take();
        function.usesVarargs = true;
        function.setTop(function.top() + 1);
        return new Multiple(function.emit(Op.VARARGS, function.top() - 1, 0, 1));
    }

    /** A name or an expression in parentheses, followed by any fields and calls. */
    Expression suffixed() {
        Expression result = primary();
        while (true) {
            switch (lexer.current().kind()) {
                case "." -> result = namedField(result);
                case "[" -> result = field(function.operand(result), bracketedKey());
                case ":" -> result = methodCall(function.operand(result));
                case "(", "{", Lexer.STRING -> result = call(function.push(result), result.name());
                default -> {
                    return result;
                }
            }
        }
    }

    private Expression primary() {
        if (lexer.isAt(Lexer.NAME)) {
            return function.resolve(lexer.take().text());
        } else if (!lexer.isAt("(")) {
            throw lexer.error("unexpected symbol");
        }
        Token opening = lexer.take();
        Expression inner = expression();
        lexer.expectClosing(")", opening);
        return function.load(inner);
    }

    /** Parses a dot or a colon, and a name. */
    Field namedField(Expression table) {
        Value operand = function.operand(table);
        lexer.take();
        return field(operand, nameKey());
    }

    private Field field(Value table, Value key) {
        String name = function.constantOf(key) instanceof LuaString text ? text.latin1() : "?";
        return new Field(table, key.operand(), new VariableName("field", name));
    }

    private Value nameKey() {
        return function.constant(LuaString.ofLatin1(lexer.expect(Lexer.NAME).text()));
    }

    private Value bracketedKey() {
        lexer.take();
        Value key = function.operand(expression());
        lexer.expect("]");
        return key;
    }

    // ---- calls

    private Expression methodCall(Value object) {
        lexer.take();
        VariableName name = new VariableName(VariableName.METHOD, lexer.current().text());
        int key = nameKey().operand();
        function.release(object.operand());
        int base = function.top();
        function.setTop(base + 2);
        function.emit(Op.GET_METHOD, base, object.operand(), key).names =
                function.memory.share(Collections.singletonList(object.name()));
        return call(base, name);
    }

    private Expression call(int base, @Nullable VariableName name) {
        Token opening = lexer.current();
        boolean takesRest = false;
        if (lexer.accept("(")) {
            takesRest = !lexer.isAt(")") && pushOrExpand(list());
            lexer.expectClosing(")", opening);
        } else if (lexer.isAt("{") || lexer.isAt(Lexer.STRING)) {
            function.push(simple());
        } else {
            throw lexer.error("function arguments expected");
        }
        Instruction call = function.emit(Op.CALL, base, function.top() - base - 1, 1);
        call.takesRest = takesRest;
        call.line = opening.line();
        call.names = function.memory.share(Collections.singletonList(name));
        function.setTop(base + 1);
        return new Multiple(call);
    }

    // ---- table constructors

    private Expression table() {
        Token opening = lexer.take();
        Instruction creation = function.emit(Op.NEW_TABLE, 0, 0, 0);
        int table = function.push(new Pending(creation, null));
        int elementCount = 0;
        int fieldCount = 0;
        boolean hasMore = !lexer.isAt("}");
        while (hasMore) {
            Expression element = null;
            if (lexer.isAt("[") || lexer.isAt(Lexer.NAME) && lexer.isFollowedBy("=")) {
                keyedField(table);
                fieldCount++;
            } else {
                element = expression();
            }
            hasMore = (lexer.accept(",") || lexer.accept(";")) && !lexer.isAt("}");
            boolean takesRest = false;
            if (element != null) {
                takesRest = pushOrExpand(hasMore ? function.load(element) : element);
                elementCount += takesRest ? 0 : 1;
            }
            int batch = function.top() - table - 1;
            if (takesRest || batch == LIST_BATCH || batch > 0 && !hasMore) {
                function.emit(Op.SET_LIST, table, batch, elementCount - batch).takesRest = takesRest;
                function.setTop(table + 1);
            }
        }
        lexer.expectClosing("}", opening);
        creation.b = roundSize(elementCount);
        creation.c = roundSize(fieldCount);
        return new Value(table, null);
    }

    private void keyedField(int table) {
        int top = function.top();
        Value key = lexer.isAt("[") ? bracketedKey() : nameKey();
        lexer.expect("=");
        function.emit(Op.SET_FIELD, table, key.operand(), function.operand(expression()).operand());
        function.setTop(top);
    }

    /** Lua rounds a constructor's sizes up to four significant bits, which shows in {@code #} if there are holes. */
    private static int roundSize(int size) {
        int unit = Math.max(1, Integer.highestOneBit(size) >> 3);
        return (size + unit - 1) / unit * unit;
    }
}
