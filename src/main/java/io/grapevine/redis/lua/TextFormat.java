package io.grapevine.redis.lua;

import java.util.Locale;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** One call of {@code string.format}. */
final class TextFormat {

    private static final String FLAGS = "-+ #0";
    private static final int MAX_DIGITS = 2;
    private static final int USUAL_DECIMALS = 6;

    private final FunctionArguments arguments;
    private final byte[] template;
    private final TextBuilder result;
    private int at;
    private int argument = 1;

    TextFormat(ScriptLimits limits, FunctionArguments arguments) {
        this.arguments = arguments;
        this.template = LuaText.bytes(arguments.text(1));
        this.result = new TextBuilder(limits);
    }

    LuaString text() {
        while (at < template.length) {
            if (template[at] != '%') {
                result.add(template[at++]);
            } else if (at + 1 < template.length && template[at + 1] == '%') {
                result.add('%');
                at += 2;
            } else {
                at++;
                field();
            }
        }
        return result.text();
    }

    private int next() {
        return at < template.length ? template[at] : 0;
    }

    private void field() {
        StringBuilder flags = new StringBuilder();
        while (next() != 0 && FLAGS.indexOf(next()) >= 0) {
            flags.append((char) template[at++]);
        }
        int width = Math.max(0, digits());
        int precision = -1;
        if (next() == '.') {
            at++;
            precision = Math.max(0, digits());
        }
        char kind = (char) next();
        at++;
        argument++;
        String sign = flags.indexOf("+") >= 0 ? "+" : flags.indexOf(" ") >= 0 ? " " : "";
        boolean alternative = flags.indexOf("#") >= 0;
        switch (kind) {
            case 'c' -> pad(LuaText.ofBytes(String.valueOf((char) (arguments.integer(argument) & 0xff))), flags, width, false);
            case 'd', 'i' -> number(signed(whole((long) arguments.number(argument), precision), sign), flags, width, precision < 0);
            case 'u' -> number(whole((long) arguments.number(argument), precision), flags, width, precision < 0);
            case 'o' -> number(digits(Long.toOctalString((long) arguments.number(argument)), precision, alternative ? "0" : ""), flags, width, precision < 0);
            case 'x', 'X' -> {
                String hex = digits(Long.toHexString((long) arguments.number(argument)), precision, alternative ? "0x" : "");
                number(kind == 'x' ? hex : hex.toUpperCase(Locale.ROOT), flags, width, precision < 0);
            }
            case 'e', 'E', 'f', 'g', 'G' -> {
                String text = signed(fraction(kind, arguments.number(argument), precision < 0 ? USUAL_DECIMALS : precision, alternative), sign);
                number(Character.isUpperCase(kind) ? text.toUpperCase(Locale.ROOT) : text, flags, width, true);
            }
            case 'q' -> quote(arguments.text(argument));
            case 's' -> {
                LuaString text = LuaText.of(BaseFunctions.tostring(arguments.any(argument)));
                LuaString shown = text == null ? LuaValue.EMPTYSTRING : text;
                pad(precision >= 0 && precision < shown.length() ? shown.substring(0, precision) : shown, flags, width, false);
            }
            default -> throw new LuaError("invalid option '%" + (kind == 0 ? "" : kind) + "' to 'format'");
        }
    }

    /** Reads a width or a precision; -1 if there is none. */
    private int digits() {
        int value = -1;
        for (int i = 0; next() >= '0' && next() <= '9'; i++) {
            if (i == MAX_DIGITS) {
                throw new LuaError("invalid format (width or precision too long)");
            }
            value = 10 * Math.max(0, value) + template[at++] - '0';
        }
        return value;
    }

    private static String fraction(char kind, double value, int precision, boolean alternative) {
        return switch (kind) {
            case 'e', 'E' -> LuaText.scientific(value, precision);
            case 'f' -> LuaText.fixed(value, precision);
            default -> LuaText.general(value, precision, alternative);
        };
    }

    private static String signed(String number, String sign) {
        return number.startsWith("-") ? number : sign + number;
    }

    private static String whole(long value, int precision) {
        return value < 0 ? "-" + digits(Long.toString(value).substring(1), precision, "") : digits(Long.toString(value), precision, "");
    }

    private static String digits(String digits, int precision, String prefix) {
        return prefix + "0".repeat(Math.max(0, precision - digits.length())) + digits;
    }

    private void number(String text, StringBuilder flags, int width, boolean mayFill) {
        boolean isNumber = text.chars().anyMatch(Character::isDigit);
        pad(LuaText.ofBytes(text), flags, width, mayFill && isNumber && flags.indexOf("0") >= 0);
    }

    private void pad(LuaString text, StringBuilder flags, int width, boolean withZeros) {
        int missing = Math.max(0, width - text.length());
        if (flags.indexOf("-") >= 0) {
            result.add(text).add(" ".repeat(missing));
        } else if (withZeros) {
            String number = text.tojstring();
            int digits = 0;
            while (!Character.isDigit(number.charAt(digits))) {
                digits++;
            }
            result.add(number.substring(0, digits)).add("0".repeat(missing)).add(number.substring(digits));
        } else {
            result.add(" ".repeat(missing)).add(text);
        }
    }

    /** Writes a string so that Lua can read it. */
    private void quote(LuaString text) {
        result.add('"');
        for (byte letter : LuaText.bytes(text)) {
            switch (letter) {
                case '"', '\\', '\n' -> result.add('\\').add(letter);
                case '\r' -> result.add("\\r");
                case 0 -> result.add("\\000");
                default -> result.add(letter);
            }
        }
        result.add('"');
    }
}
