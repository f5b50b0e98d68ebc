package io.grapevine.redis.lua;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Estimates and limits the memory of one chunk while it is compiled. Its length says little about that: a comment takes
 * nothing, and {@code a+a+a} takes an instruction for each character.
 */
final class CodeMemory {

    static final int INSTRUCTION_BYTES = 48;
    /** A function, a constant or a name, without its text. */
    static final int PART_BYTES = 96;

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final Map<String, List<@Nullable VariableName>> sharedNames = new HashMap<>();
    private final Lexer lexer;
    private final LongConsumer onAllocated;
    private long bytes;

    CodeMemory(Lexer lexer, LongConsumer onAllocated) {
        this.lexer = lexer;
        this.onAllocated = onAllocated;
    }

    void add(long more) {
        onAllocated.accept(more);
        bytes += more;
        if (bytes > MAX_BYTES) {
            throw lexer.error(
                    "the compiled code is too large; allowed: " + (MAX_BYTES >> 20) + " MiB, a quarter of the heap");
        }
    }

    /** Returns one list for all instructions whose operands have these names. */
    List<@Nullable VariableName> share(List<@Nullable VariableName> names) {
        // Strings are comparable, so colliding hashes do not slow the map down.
        StringBuilder key = new StringBuilder();
        for (VariableName name : names) {
            key.append(name == null ? "-" : name.kind() + name.name().length() + ":" + name.name());
        }
        return sharedNames.computeIfAbsent(key.toString(), first -> {
            add((long) PART_BYTES * names.size() + first.length());
            return names;
        });
    }

    long bytes() {
        return bytes;
    }
}
