package io.grapevine.redis.lua;

/** What a script has set for {@code cjson}. That ends with the script, because others use the same library. */
final class JsonSettings {

    /** How deep tables may nest, whatever a script sets. It is the default of Redis. */
    static final int MAX_DEPTH = 1_000;

    private boolean sparseAsObject;
    private int sparseRatio;
    private int shortList;
    private int encodingDepth;
    private int decodingDepth;
    private int digits;

    JsonSettings() {
        reset();
    }

    void reset() {
        sparseAsObject = false;
        sparseRatio = 2;
        shortList = 10;
        encodingDepth = MAX_DEPTH;
        decodingDepth = MAX_DEPTH;
        digits = LuaText.DIGITS;
    }

    /** Adds the functions that change them. Each returns what holds then, and changes nothing without arguments. */
    void addTo(LuaTable library) {
        library.define("encode_sparse_array", arguments -> {
            sparseAsObject = flag(arguments, 1, sparseAsObject);
            sparseRatio = number(arguments, 2, sparseRatio, 0, Integer.MAX_VALUE);
            shortList = number(arguments, 3, shortList, 0, Integer.MAX_VALUE);
            return Varargs.of(LuaValue.of(sparseAsObject), LuaNumber.of(sparseRatio), LuaNumber.of(shortList));
        });
        library.define("encode_max_depth", arguments -> {
            encodingDepth = number(arguments, 1, encodingDepth, 1, Integer.MAX_VALUE);
            return LuaNumber.of(encodingDepth);
        });
        library.define("decode_max_depth", arguments -> {
            decodingDepth = number(arguments, 1, decodingDepth, 1, Integer.MAX_VALUE);
            return LuaNumber.of(decodingDepth);
        });
        library.define("encode_number_precision", arguments -> {
            digits = number(arguments, 1, digits, 1, LuaText.DIGITS);
            return LuaNumber.of(digits);
        });
        // It is about memory that Java manages.
        library.define("encode_keep_buffer", arguments -> LuaValue.of(flag(arguments, 1, true)));
    }

    private static boolean flag(FunctionArguments arguments, int index, boolean present) {
        return arguments.get(index).isNil() ? present : arguments.get(index).isTrue();
    }

    private static int number(FunctionArguments arguments, int index, int present, int least, int most) {
        int number = arguments.integer(index, present);
        if (number < least || number > most) {
            throw arguments.error(index, "expected integer between " + least + " and " + most);
        }
        return number;
    }

    /** Whether a list has so few elements that it would become much longer than its table. */
    boolean isSparse(double length, int count) {
        return sparseRatio > 0 && length > shortList && length > (double) sparseRatio * count;
    }

    /** Whether such a list becomes an object. Otherwise it is an error. */
    boolean sparseAsObject() {
        return sparseAsObject;
    }

    int encodingDepth() {
        return Math.min(MAX_DEPTH, encodingDepth);
    }

    int decodingDepth() {
        return Math.min(MAX_DEPTH, decodingDepth);
    }

    /** How many digits numbers have. */
    int digits() {
        return digits;
    }
}
