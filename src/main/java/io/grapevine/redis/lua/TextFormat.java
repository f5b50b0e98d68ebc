package io.grapevine.redis.lua;

import java.util.Locale;
import java.util.regex.Pattern;

/** One call of {@code string.format}. */
final class TextFormat {

    private static final String FLAGS = "-+ #0";
    private static final Pattern NOT_FINITE = Pattern.compile("(?i).?(inf|nan)");
    private static final int MAX_DIGITS = 2;
    private static final int USUAL_DECIMALS = 6;

    private final Interpreter interpreter;
    private final FunctionArguments arguments;
    private final byte[] template;
    private final TextBuilder result;
    private int at;
    private int argument = 1;

    TextFormat(Interpreter interpreter, ScriptLimits limits, FunctionArguments arguments) {
        this.interpreter = interpreter;
        this.arguments = arguments;
        this.template = arguments.text(1).bytes();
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
        return at < template.length ? template[at] & 0xff : 0;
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
            case 'c' -> pad(LuaString.ofLatin1(String.valueOf((char) (arguments.integer(argument) & 0xff))), flags,
                    width, false);
            case 'd', 'i' -> {
                long value = (long) arguments.number(argument);
                String digits = withPrecision(Long.toUnsignedString(Math.abs(value)), precision);
                number((value < 0 ? "-" : sign) + digits, flags, width, precision < 0);
            }
            case 'u', 'o', 'x', 'X' -> {
                String text = unsigned(kind, StructFunctions.bits(arguments.number(argument)), precision, alternative);
                number(text, flags, width, precision < 0);
            }
            case 'e', 'E', 'f', 'g', 'G' -> {
                String text = signed(fraction(kind, arguments.number(argument), precision < 0 ? USUAL_DECIMALS : precision, alternative), sign);
                number(Character.isUpperCase(kind) ? text.toUpperCase(Locale.ROOT) : text, flags, width, true);
            }
            case 'q' -> quote(arguments.text(argument));
            case 's' -> {
                LuaString text = LuaText.of(BaseFunctions.tostring(interpreter, arguments.any(argument)));
                LuaString shown = text == null ? LuaString.EMPTY : text;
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
        String text = switch (kind) {
            case 'e', 'E' -> LuaText.scientific(value, precision);
            case 'f' -> LuaText.fixed(value, precision);
            default -> LuaText.general(value, precision, alternative);
        };
        boolean lacksPoint = alternative && Double.isFinite(value) && text.indexOf('.') < 0;
        return lacksPoint ? text.replaceFirst("e|$", ".$0") : text;
    }

    private static String signed(String number, String sign) {
        return number.startsWith("-") ? number : sign + number;
    }

    private static String unsigned(char kind, long bits, int precision, boolean alternative) {
        String digits = withPrecision(Long.toUnsignedString(bits, kind == 'u' ? 10 : kind == 'o' ? 8 : 16), precision);
        if (kind == 'u' || kind == 'o') {
            return kind == 'o' && alternative && !digits.startsWith("0") ? "0" + digits : digits;
        }
        String hex = alternative && bits != 0 ? "0x" + digits : digits;
        return kind == 'x' ? hex : hex.toUpperCase(Locale.ROOT);
    }

    /** With a precision of 0, zero has no digit. */
    private static String withPrecision(String digits, int precision) {
        boolean isEmpty = precision == 0 && digits.equals("0");
        return isEmpty ? "" : "0".repeat(Math.max(0, precision - digits.length())) + digits;
    }

    private void number(String text, StringBuilder flags, int width, boolean mayFill) {
        boolean withZeros = mayFill && flags.indexOf("0") >= 0 && !NOT_FINITE.matcher(text).matches();
        pad(LuaString.ofLatin1(text), flags, width, withZeros);
    }

    private void pad(LuaString text, StringBuilder flags, int width, boolean withZeros) {
        int missing = Math.max(0, width - text.length());
        if (flags.indexOf("-") >= 0) {
            result.add(text).add(" ".repeat(missing));
        } else if (withZeros) {
            String number = text.latin1();
            boolean hasSign = "+- ".indexOf(number.charAt(0)) >= 0;
            int digits = number.regionMatches(true, 0, "0x", 0, 2) ? 2 : hasSign ? 1 : 0;
            result.add(number.substring(0, digits)).add("0".repeat(missing)).add(number.substring(digits));
        } else {
            result.add(" ".repeat(missing)).add(text);
        }
    }

    /** Writes a string so that Lua can read it. */
    private void quote(LuaString text) {
        result.add('"');
        for (byte letter : text.bytes()) {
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
