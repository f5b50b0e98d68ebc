package io.grapevine.redis;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Draws scripts that Grapevine and Redis have to answer alike. They call commands, and have no zero bytes, at which
 * Redis cuts off some texts.
 */
final class RandomScripts {

    private static final List<String> TEXTS = List.of("''", "'a'", "'hello world'", "'12'", "' 7 '", "'a,b,,c'", "'x=1, y=2'", "'%d'", "'\\1~'", "ARGV[1]", "KEYS[1]");
    private static final List<String> NUMBERS = List.of("0", "1", "2", "3", "7", "10", "0.5", "1e15", "3.14159265358979", "2^31", "1e100", "#ARGV", "#KEYS[1]");
    private static final List<String> PATTERNS = List.of("'%a+'", "'(%w+)=(%w+)'", "'l+'", "'%s*'", "'[^,]*'", "'^h'", "'.-o'", "'o$'", "'()'", "'%d?'", "'%f[%w]%w+'");
    private static final List<String> FORMATS = List.of("%s", "%10s", "%-6s|", "%.2s", "%q");
    private static final List<String> NUMBER_FORMATS = List.of("%d", "%5d", "%-5d|", "%05d", "%x", "%.3f", "%g", "%e", "%10.4g", "%+d", "%i");

    private final RandomGenerator random;

    RandomScripts(RandomGenerator random) {
        this.random = random;
    }

    String next() {
        StringBuilder script = new StringBuilder("local t, n, s = {}, " + number(2) + ", " + text(2) + "\n");
        for (int i = random.nextInt(6); i >= 0; i--) {
            script.append(statement(2)).append('\n');
        }
        return script.append("return ").append(result(2)).toString();
    }

    private String statement(int depth) {
        return switch (random.nextInt(depth == 0 ? 6 : 9)) {
            case 0 -> "n = " + number(3);
            case 1 -> "s = " + text(3);
            case 2 -> "t[#t + 1] = " + value(2);
            case 3 -> "redis.call('set', KEYS[1], " + text(2) + ")";
            case 4 -> "t[#t + 1] = redis.pcall(" + command() + ")";
            case 5 -> "redis.call('append', KEYS[2], " + number(1) + ")";
            case 6 -> "if " + condition() + " then " + statement(depth - 1) + " else " + statement(depth - 1) + " end";
            case 7 -> "for i = 1, " + random.nextInt(4) + " do " + statement(depth - 1) + " end";
            default -> "for a in (" + text(1) + "):gmatch(" + one(PATTERNS) + ") do t[#t + 1] = a end";
        };
    }

    private String command() {
        return one(List.of("'get', KEYS[1]", "'strlen', KEYS[1]", "'mget', KEYS[1], KEYS[2], 'missing'", "'get'", "'exists', KEYS[1], KEYS[2]", "'nosuch', 1",
                "'ttl', KEYS[1]", "'type', KEYS[1]", "'set', KEYS[2], 1, 'nx'", "'set', KEYS[1], 1, 'xx', 'ex', 'bad'", "'getrange', KEYS[1], 0, " + random.nextInt(5),
                "'del', KEYS[1]", "'multi'", "'get', {}"));
    }

    private String result(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 8)) {
            case 0 -> value(2);
            case 1 -> condition();
            case 2 -> "nil";
            case 3 -> "redis.status_reply(" + one(TEXTS) + ")";
            case 4 -> "redis.error_reply('MY error')";
            case 5 -> "redis.call(" + command() + ")";
            case 6 -> "{" + result(depth - 1) + ", " + result(depth - 1) + ", " + result(depth - 1) + "}";
            default -> "t";
        };
    }

    private String value(int depth) {
        return random.nextBoolean() ? number(depth) : text(depth);
    }

    private String condition() {
        return switch (random.nextInt(4)) {
            case 0 -> "(" + number(1) + " < " + number(1) + ")";
            case 1 -> "(" + text(1) + " <= " + text(1) + ")";
            case 2 -> "(" + text(1) + " == " + text(1) + ")";
            default -> "not (" + number(1) + " ~= n)";
        };
    }

    /** Zero is added because Lua confuses constants of zero and negative zero. */
    private String number(int depth) {
        if (depth == 0) {
            return random.nextInt(3) == 0 ? "n" : one(NUMBERS);
        }
        return switch (random.nextInt(9)) {
            case 0 -> "(" + number(depth - 1) + " + " + number(depth - 1) + ")";
            case 1 -> "(" + number(depth - 1) + " - " + number(depth - 1) + ")";
            case 2 -> "(" + number(depth - 1) + " * " + number(depth - 1) + " + 0)";
            case 3 -> "(" + number(depth - 1) + " / 3 + 0)";
            case 4 -> "(" + number(depth - 1) + " % 7)";
            case 5 -> "#(" + text(depth - 1) + ")";
            case 6 -> "((" + text(depth - 1) + "):find(" + one(PATTERNS) + ") or 0)";
            case 7 -> "(tonumber(" + text(depth - 1) + ") or 1)";
            default -> "math.floor(" + number(depth - 1) + " + 0.5)";
        };
    }

    private String text(int depth) {
        if (depth == 0) {
            return random.nextInt(3) == 0 ? "s" : one(TEXTS);
        }
        return switch (random.nextInt(10)) {
            case 0 -> "(" + text(depth - 1) + " .. " + value(depth - 1) + ")";
            case 1 -> "(" + text(depth - 1) + "):upper()";
            case 2 -> "(" + text(depth - 1) + "):sub(" + (random.nextInt(9) - 4) + ", " + (random.nextInt(9) - 4) + ")";
            case 3 -> "((" + text(depth - 1) + "):gsub(" + one(PATTERNS) + ", '<%0>'))";
            case 4 -> "tostring(" + number(depth - 1) + ")";
            case 5 -> "string.format('" + one(FORMATS) + "', " + text(depth - 1) + ")";
            case 6 -> "string.format('" + one(NUMBER_FORMATS) + "', " + number(depth - 1) + " % 100000)";
            case 7 -> "cjson.encode({" + number(depth - 1) + ", {a = " + one(TEXTS.subList(0, 8)) + "}})";
            case 8 -> "(" + text(depth - 1) + "):reverse():rep(" + random.nextInt(3) + ")";
            default -> "redis.sha1hex(" + text(depth - 1) + ")";
        };
    }

    private String one(List<String> some) {
        return some.get(random.nextInt(some.size()));
    }
}
