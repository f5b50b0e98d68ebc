package io.grapevine.redis.lua;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Estimates the memory of the values that a script can still reach. It visits them as the mark phase of a garbage collector does. For one measurement. */
final class LuaHeap {

    /** What a table or a function takes without its content. */
    static final int OBJECT_BYTES = 96;

    /** What a place in a table takes, with a number in it. */
    static final int SLOT_BYTES = 24;

    static final int REFERENCE_BYTES = 4;
    /** What an entry in the hash part of a table takes without its key and its value. */
    static final int NODE_BYTES = 36;
    private static final int NUMBER_BYTES = SLOT_BYTES - REFERENCE_BYTES;

    /** What a string takes without its bytes. */
    static final int STRING_BYTES = 48;

    /** A shorter string counts at each reference, because remembering it would take as much memory as the string. */
    private static final int SHARED_STRING_BYTES = 128;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<LuaValue> unvisited = new ArrayDeque<>();
    private long bytes;

    void addRoot(@Nullable LuaValue value) {
        if (value instanceof LuaString text) {
            bytes += text.length() < SHARED_STRING_BYTES || seen.add(text) ? STRING_BYTES + text.length() : 0;
        } else if (value instanceof LuaNumber) {
            bytes += NUMBER_BYTES;
        } else if ((value instanceof LuaTable || value instanceof LuaClosure) && seen.add(value)) {
            bytes += OBJECT_BYTES;
            unvisited.add(value);
        }
    }

    void addRoots(Varargs values) {
        bytes += (long) REFERENCE_BYTES * values.count();
        for (int i = values.count(); i > 0; i--) {
            addRoot(values.arg(i));
        }
    }

    void addBytes(long more) {
        bytes += more;
    }

    /** The bytes of all that the roots lead to. It stops counting once they exceed the limit. */
    long measure(long maxBytes) {
        while (!unvisited.isEmpty() && bytes <= maxBytes) {
            LuaValue next = unvisited.remove();
            if (next instanceof LuaTable table) {
                table.addTo(this);
            } else {
                for (Upvalue variable : ((LuaClosure) next).upvalues) {
                    bytes += SLOT_BYTES;
                    addRoot(variable.get());
                }
            }
        }
        return bytes;
    }
}
