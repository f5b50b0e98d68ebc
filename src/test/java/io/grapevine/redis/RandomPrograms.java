package io.grapevine.redis;

import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Draws scripts over tables, numbers and strings. A script returns a trace of its values and of the errors that it
 * caught, with tables in the order of {@code pairs}.
 *
 * <p>The scripts avoid what differs between the machines that Redis runs on: addresses, the sign of NaN (which {@code
 * real} replaces), the last bit of transcendental functions, and casts of numbers beyond the range of integers.
 */
final class RandomPrograms {

    private static final String PRELUDE = """
            local trace = {}
            local function real(x) if x ~= x then return 7 end return x end
            local function small(x) x = tonumber(x) or 1 return x > -20 and x < 40 and x or 3 end
            local function show(v, depth)
              if type(v) == 'number' then return string.format('%.17g', real(v)) end
              if type(v) == 'string' then return '"' .. v .. '"' end
              if type(v) == 'function' or type(v) == 'table' and depth == 0 then return type(v) end
              if type(v) ~= 'table' then return tostring(v) end
              local parts = {'#' .. #v}
              for k, x in pairs(v) do parts[#parts + 1] = show(k, 0) .. '=' .. show(x, depth - 1) end
              return '{' .. table.concat(parts, ' ') .. '}'
            end
            local function log(...)
              local parts = {select('#', ...)}
              for i = 1, parts[1] do parts[i + 1] = show(select(i, ...), 2) end
              trace[#trace + 1] = table.concat(parts, ' ')
            end
            local function isTame(v, depth)
              for k, x in pairs(v) do
                if type(k) == 'number' and k >= 2 ^ 31 then return false end
                if type(x) == 'table' and (depth == 0 or not isTame(x, depth - 1)) then return false end
              end
              return true
            end
            local function encode(v) return isTame(v, 3) and cjson.encode(v) or 'cyclic, or with a huge index' end
            local function all(...) return ... end
            local function old(first, ...) return arg end
            local function try(f) local ok, e = pcall(f) if not ok then log(e) end end
            local function spy(name) return function(x, y) log(name, type(x), type(y)) return name end end
            local meta = {}
            for name in ('add sub mul div mod pow unm concat len eq lt index newindex call'):gmatch('%a+') do
              meta['__' .. name] = spy(name)
            end
            local t, u, n, s, later = {}, {1, 2, 3, x = 0}, 5, 'text', {}
            """;

    private static final List<String> NUMBERS = List.of("0", "1", "2", "3", "4", "8", "-1", "-7", "0.5", "-2.5", "0.1",
            "19.90", "255", "0xff", "1e14", "1e15", "123456789012345678", "2147483647", "2147483648", "-2147483648",
            "9007199254740993", "1e308", "5e-324", "1e-5", "math.huge", "n", "m");
    private static final List<String> NUMERALS = List.of("'01234'", "'1541815603606036481'", "'20000000000000000000'",
            "'19.90'", "'-0'", "'+inf'", "'-Infinity'", "'nan'", "'1e3'", "'1e'", "'.5'", "'5.'", "'.'", "'-'", "'0x'",
            "'0x1F'", "'-0x.8p1'", "'12\\n'", "'\\t7 '", "'1 2'", "'1d'", "'2f'", "'1e400'", "'+3'", "'10'", "'9'");
    private static final List<String> TEXTS = List.of("''", "'a'", "'z'", "'Z'", "'x'", "'id'", "'é'", "'😀'", "'日本 語'",
            "'\\255'", "'\\200a\\128'", "'\\237\\160\\189'", "'a b,c'", "'\\x41\\-'", "[==[\n]]\\n]==]",
            "\"q'\\\"/\\\\\"",
            "'a key that is longer than thirty-two bytes: 1'", "'a key that is longer than thirty-two bytes: 2'", "s",
            "r");
    private static final List<String> PATTERNS = List.of("'%a+'", "'[\\128-\\255]'", "'.'", "''", "'é'", "'(%d)(%d*)'",
            "'()a*'", "'^%s*(.-)%s*$'", "'[^%w]'", "'%f[%d]'", "'(.)%1'", "'('", "'%'", "'[a'");
    private static final List<String> JSON = List.of("1", "-0", "0.1", "1E+2", "01", "1541815603606036481", "+1",
            "0x10",
            "-inf", "1.", "true", "false", "null", "\"\"", "\"😀\"", "\"\\ud83d\\ude00\"", "\"\\u00e9\\u20ac\\n\\/\"",
            "\"a\tb\"", "\"01234\"", "[]", "{}");
    private static final List<String> BAD_JSON = List.of("", "-", "nul", "tru", ".5", "'a'", "\"\\ud83d\"",
            "\"\\ude00\"",
            "\"\\u12\"", "\"\\x\"", "\"open", "[1,]", "{1:2}", "{\"a\" 1}", "1 2", "é");

    private final RandomGenerator random;

    RandomPrograms(RandomGenerator random) {
        this.random = random;
    }

    String next() {
        StringBuilder script = new StringBuilder(PRELUDE);
        for (int i = 5 + random.nextInt(25); i > 0; i--) {
            script.append("try(function(...) local m, r, v, w = n, s, nil, u ").append(statements(2)).append(" end)\n");
        }
        return script.append("for _, f in ipairs(later) do log(f()) end log(t, u, n, s) return trace").toString();
    }

    // ---- statements

    private String statements(int depth) {
        return several(1 + random.nextInt(3), "; ", () -> statement(depth));
    }

    private String statement(int depth) {
        return switch (random.nextInt(depth == 0 ? 12 : 17)) {
            case 0, 1, 2 -> "log(" + values(2) + ")";
            case 3, 4, 5 -> change(one("t", "u", "w"));
            case 6 -> one("n", "m") + " = real(" + number(2) + ")";
            case 7 -> one("s", "r") + " = (" + text(2) + "):sub(1, 60)";
            case 8 -> one("t", "u", "w") + " = " + table(2);
            case 9 -> one("local v, x", "v, w.x, t[1]", "w[1], w.y, v", "t[r], v") + " = " + values(1);
            case 10 -> one("w[r], r = m, s", "w.x, w = r, t", "t, u = u, t", "m, n, v = n, m",
                    "local m, r = m + 1, r .. m");
            case 11 -> "later[#later + 1] = function() m = m + 1 return m, r, v end";
            case 12 -> "if " + condition(2) + " then " + statements(depth - 1) + " elseif " + value(1) + " then "
                    + statements(depth - 1) + " else " + statements(depth - 1) + " end";
            case 13 -> "for m = " + one("1, 3", "3, 1, -1", "0.1, 0.5, 0.2", "'1', '2'", "1, 0", "1, {}") + " do "
                    + loopBody(depth) + " end";
            case 14 -> "for m, v in ipairs({" + values(1) + "}) do " + loopBody(depth) + " end";
            case 15 -> "local i = 0 repeat local m = i; i = i + 1; local done = i > 1; " + loopBody(depth)
                    + " until done";
            default -> "local i = 0 while i < 2 do i = i + 1; local r = r .. i; " + loopBody(depth) + " end";
        };
    }

    private String loopBody(int depth) {
        return statements(depth - 1) + (random.nextBoolean() ? "" : "; if " + condition(1) + " then break end");
    }

    private String change(String table) {
        String change = switch (random.nextInt(11)) {
            case 0, 1, 2 -> "@[" + key() + "] = " + value(1);
            case 3 -> "@[" + key() + "] = nil";
            case 4 -> "for i = " + one("1, 10", "9, 1, -1", "2, 20, 2", "#@ + 1, #@ + 5") + " do @["
                    + one("i", "i", "'k' .. i")
                    + "] = " + one("i", "r", "nil") + " end";
            case 5 -> "for k in pairs(@) do @[k] = " + one("nil", "nil", "type(k) == 'number' and k or nil", "r")
                    + " end";
            case 6 -> "table.insert(@, " + one("", "small(" + number(0) + "), ") + value(1) + ")";
            case 7 -> "log(table.remove(@" + one("", ", 1", ", small(" + number(0) + ")") + "))";
            case 8 -> "table.sort(@" + one("", ", function(a, b) return #show(a, 0) < #show(b, 0) end",
                    ", function(a, b) return a >= b end") + ")";
            case 9 -> "setmetatable(@, " + one("nil", "{__index = {7, 8, x = 9}}", "{__newindex = {}}",
                    "{__len = meta.__len, __index = function(_, k) return k end}") + ")";
            default -> "rawset(@, " + key() + ", " + value(0) + ")";
        };
        return change.replace("@", table);
    }

    // ---- expressions

    private String key() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> Integer.toString(1 + random.nextInt(9));
            case 2 -> number(0);
            case 3 -> one("true", "false", "'x'", "'y'", "nil");
            default -> text(0);
        };
    }

    /** A list whose last expression may have any number of values. */
    private String values(int depth) {
        String last = switch (random.nextInt(depth == 0 ? 1 : 16)) {
            case 1 -> one("all(", "select(2, ", "select(-1, ", "select('#', ", "old(") + values(depth - 1) + ")";
            case 2 -> "unpack(" + table(depth - 1) + one("", "", ", 2", ", 0, 3") + ")";
            case 3 -> "(" + text(depth - 1) + "):" + one("find(", "match(") + one(PATTERNS) + one("", ", -2", ", 99")
                    + ")";
            case 4 -> "(" + text(depth - 1) + "):byte(1, 4)";
            case 5 -> one("math.modf(", "math.frexp(") + "real(" + number(depth - 1) + "))";
            case 6 -> "pcall(error, " + one(text(depth - 1), "nil", "real(m)") + ")";
            case 7 -> "next(" + table(depth - 1) + ")";
            case 8 -> one("...", "all()", "(all(1, 2))");
            default -> value(depth);
        };
        return several(random.nextInt(3), "", () -> value(depth) + ", ") + last;
    }

    private String value(int depth) {
        return switch (random.nextInt(depth == 0 ? 5 : 11)) {
            case 0, 1 -> "real(" + number(depth) + ")";
            case 2, 3 -> text(depth);
            case 4 -> one("nil", "true", "false", "v", "u.x", "t[1]");
            case 5 -> table(depth - 1);
            case 6 -> condition(depth - 1);
            case 7 -> "(" + value(depth - 1) + one(" and ", " or ") + value(depth - 1) + one(" and ", " or ")
                    + value(0) + ")";
            case 8 -> "real(tonumber(" + text(depth - 1) + one("", "", "", ", 16", ", 2", ", 36") + "))";
            case 9 -> "cjson.decode([==[" + json(2) + "]==])";
            default -> one("real(" + operand() + one(" + ", " % ", " .. ", " == ", " < ", " >= ") + operand() + ")",
                    "real(-" + operand() + ")", "#" + operand(), operand() + ".x", operand() + "(1)", operand()
                    + ":len()");
        };
    }

    /** An operand of any type, from any kind of variable. */
    private String operand() {
        return one("v", "m", "r", "s", "t", "w.x", "u[1]", "setmetatable({}, meta)", "all(" + value(0) + ")");
    }

    private String condition(int depth) {
        String comparison = one(" < ", " <= ", " > ", " >= ", " == ", " ~= ");
        return switch (random.nextInt(depth == 0 ? 2 : 5)) {
            case 0 -> "(" + number(depth) + comparison + number(0) + ")";
            case 1 -> "(" + text(depth) + comparison + text(0) + ")";
            case 2 -> "(" + value(depth - 1) + one(" == ", " ~= ") + value(0) + ")";
            case 3 -> "not " + condition(depth - 1);
            default -> "(" + condition(depth - 1) + one(" and ", " or ") + condition(depth - 1) + ")";
        };
    }

    /** No operator has only constants, because Lua folds them and then confuses zero with negative zero. */
    private String number(int depth) {
        if (depth == 0) {
            return one(NUMBERS);
        }
        String first = "real(" + number(depth - 1) + ")";
        String operator = one(" + ", " - ", " * ", " / ", " % ");
        return switch (random.nextInt(10)) {
            case 0, 1 -> "(" + first + operator + number(depth - 1) + ")";
            case 2 -> "(" + first + operator + number(0) + one(" + ", " - ") + "m * " + number(0) + ")";
            case 3 -> "(" + first + operator + one(NUMERALS) + ")";
            case 4 -> one("-" + first, "-real(2) ^ 2 ^ " + random.nextInt(4));
            case 5 -> "math." + one("floor", "ceil", "abs", "sqrt") + "(" + first + ")";
            case 6 -> "math." + one("fmod", "min", "max") + "(" + first + ", " + number(0) + ")";
            case 7 -> one("#", "table.maxn", "table.getn") + "(" + table(depth - 1) + ")";
            case 8 -> "#" + text(depth - 1);
            default -> number(0);
        };
    }

    private String text(int depth) {
        if (depth == 0) {
            return one(random.nextInt(3) == 0 ? NUMERALS : TEXTS);
        }
        String first = "(" + text(depth - 1) + ")";
        String number = "real(" + number(depth - 1) + ")";
        return switch (random.nextInt(12)) {
            case 0 -> "(" + first + " .. " + number + " .. " + text(0) + ")";
            case 1 -> first + one(":upper()", ":lower()", ":reverse()", ":rep(2)", ":sub(2)", ":sub(-3, -2)",
                    ":sub(1.9, 3)");
            case 2 -> "(" + first + ":gsub(" + one(PATTERNS) + ", " + one("'<%0>'", "'%1é'", "{a = 1}", "string.len")
                    + "))";
            case 3 -> "tostring(" + number + ")";
            case 4 -> "string.format('" + one("%s", "é%5s|", "%-4.1s|", "%q") + "', " + one(first, number) + ")";
            case 5 -> "string.format('" + format("feEgG") + "', " + number + ")";
            case 6 -> "string.format('" + format("dixXou") + "', small(" + number + "))";
            case 7 -> "encode(" + table(depth - 1) + ")";
            case 8 -> "cmsgpack.pack(" + first + ", " + number + ", {" + text(0)
                    + ", {a = 1, b = 2}}):gsub('%z', '0'):sub(1)";
            case 9 -> "table.concat(" + table(depth - 1) + one("", ", 'é'", ", 1, 2, 3") + ")";
            case 10 -> one("redis.error_reply(" + first + ").err", "cjson.decode(cjson.encode(" + first + "))",
                    "cmsgpack.unpack(cmsgpack.pack(" + first + "))", "(struct.unpack('s', struct.pack('s', " + first
                    + ")))");
            default -> first;
        };
    }

    private String format(String kinds) {
        return "%" + one("", "", "+", "-", "0", " ", "#") + one("", "8") + one("", ".0", ".3", ".17")
                + kinds.charAt(random.nextInt(kinds.length()));
    }

    private String table(int depth) {
        if (depth == 0 || random.nextInt(4) == 0) {
            return one("t", "u", "w");
        }
        String fields = several(random.nextInt(random.nextInt(12) == 0 ? 70 : 6), "", () ->
                one("", "", "", "x = ", "id = ", "[" + key() + "] = ") + value(0) + one(", ", "; "));
        return "{" + fields + one("", values(depth - 1)) + "}";
    }

    private String json(int depth) {
        int count = 1 + random.nextInt(4);
        return switch (random.nextInt(depth == 0 ? 1 : 4)) {
            case 0 -> one(random.nextInt(12) == 0 ? BAD_JSON : JSON);
            case 1 -> "[" + several(count, ", ", () -> json(depth - 1)) + "]";
            default -> "{" + several(count, ",", () -> "\"" + one("a", "id", "zip", "😀", "\\u00e9", "1") + "\":"
                    + json(depth - 1)) + "}";
        };
    }

    private static String several(int count, String separator, Supplier<String> part) {
        StringBuilder parts = new StringBuilder();
        for (int i = 0; i < count; i++) {
            parts.append(i == 0 ? "" : separator).append(part.get());
        }
        return parts.toString();
    }

    private String one(String... some) {
        return one(List.of(some));
    }

    private String one(List<String> some) {
        return some.get(random.nextInt(some.size()));
    }
}
