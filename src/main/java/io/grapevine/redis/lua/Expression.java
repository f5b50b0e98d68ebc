package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;

/**
 * An expression that is parsed, but whose last instruction depends on its use: it may be assigned to, go to any
 * register, or yield several values. Operands are those of {@link Instruction}.
 */
sealed interface Expression {

    /** The variable that the value comes from. */
    default @Nullable VariableName name() {
        return null;
    }

    /** A constant or a register that cannot be assigned to. */
    record Value(int operand, @Nullable VariableName name) implements Expression {}

    record Local(int register, VariableName name) implements Expression {}

    record Captured(int index, VariableName name) implements Expression {}

    record Global(int key, VariableName name) implements Expression {}

    record Field(Value table, int key, VariableName name) implements Expression {}

    /** The result of an instruction whose target register is still open. */
    record Pending(Instruction instruction, @Nullable VariableName name) implements Expression {}

    /** A call or {@code ...}, which yields one value in its base register until its count is changed. */
    record Multiple(Instruction instruction) implements Expression {}
}
