package io.grapevine.redis.lua;

/**
 * Where an operand came from, for error messages.
 *
 * @param kind local, upvalue, global, field or method
 */
record VariableName(String kind, String name) {

    static final String METHOD = "method";

    boolean isMethod() {
        return kind.equals(METHOD);
    }
}
