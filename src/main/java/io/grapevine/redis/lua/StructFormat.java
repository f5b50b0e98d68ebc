package io.grapevine.redis.lua;

/** Reads the format of the library {@code struct}, one option after the other. */
final class StructFormat {

    private static final int MAX_INTEGER_BYTES = 32;
    private static final int USUAL_ALIGNMENT = 8;

    private final ScriptLimits limits;
    private final FunctionArguments arguments;
    private final byte[] format;
    private int at;
    private char option;
    private int size;
    private boolean little = true;
    private int alignment = 1;

    StructFormat(ScriptLimits limits, FunctionArguments arguments) {
        this.limits = limits;
        this.arguments = arguments;
        this.format = arguments.text(1).bytes();
    }

    /** Goes on to the next option. Returns false at the end. */
    boolean next() {
        if (at == format.length || format[at] == 0) {
            return false;
        }
        limits.use(1);
        option = (char) (format[at++] & 0xff);
        size = switch (option) {
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'd', 'l', 'L', 'T' -> 8;
            case 'c' -> number(1);
            case 'i', 'I' -> number(4);
            default -> 0;
        };
        if ((option == 'i' || option == 'I') && size > MAX_INTEGER_BYTES) {
            throw new LuaError("integral size " + size + " is larger than limit of " + MAX_INTEGER_BYTES);
        }
        return true;
    }

    private int number(int ifMissing) {
        if (at == format.length || !isDigit(format[at])) {
            return ifMissing;
        }
        long number = 0;
        while (at < format.length && isDigit(format[at])) {
            number = 10 * number + format[at++] - '0';
            if (number > Integer.MAX_VALUE) {
                throw new LuaError("integral size overflow");
            }
        }
        return (int) number;
    }

    private static boolean isDigit(byte letter) {
        return letter >= '0' && letter <= '9';
    }

    char option() {
        return option;
    }

    /** How many bytes the value takes; 0 if that depends on the value. */
    int size() {
        return size;
    }

    /** Whether the lowest byte of a number comes first. */
    boolean isLittle() {
        return little;
    }

    /** How many bytes come before the value, so that it is aligned. */
    int padding(int position) {
        if (size == 0 || option == 'c') {
            return 0;
        }
        int unit = Math.min(size, alignment);
        return unit - (position & unit - 1) & unit - 1;
    }

    /** Follows an option that is no value. */
    void control() {
        switch (option) {
            case ' ' -> { }
            case '>' -> little = false;
            case '<' -> little = true;
            case '!' -> {
                int wanted = number(USUAL_ALIGNMENT);
                if (Integer.bitCount(wanted) != 1) {
                    throw new LuaError("alignment " + wanted + " is not a power of 2");
                }
                alignment = wanted;
            }
            default -> throw arguments.error(1, "invalid format option '" + option + "'");
        }
    }
}
