package io.grapevine.redis.lua;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.UpValue;
import org.luaj.vm2.Varargs;

/** Estimates the memory of the values that a script can still reach. It visits them as the mark phase of a garbage collector does. For one measurement. */
final class LuaHeap {

    /** What a table or a function takes without its content. */
    static final int OBJECT_BYTES = 96;

    /** What a place in a table takes, with a number in it. */
    static final int SLOT_BYTES = 24;

    /** What a string takes without its bytes. */
    static final int STRING_BYTES = 48;

    /** A shorter string counts at each reference, because remembering it would take as much memory as the string. */
    private static final int SHARED_STRING_BYTES = 128;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<LuaValue> unvisited = new ArrayDeque<>();
    private long bytes;

    void addRoot(@Nullable LuaValue value) {
        if (value instanceof LuaString text) {
            // A substring can keep the whole array alive.
            bytes += text.m_bytes.length < SHARED_STRING_BYTES || seen.add(text.m_bytes) ? STRING_BYTES + text.m_bytes.length : 0;
        } else if ((value instanceof LuaTable || value instanceof LuaClosure) && seen.add(value)) {
            bytes += OBJECT_BYTES;
            unvisited.add(value);
        }
    }

    /** The bytes of all that the roots lead to. It stops counting once they exceed the limit. */
    long measure(long maxBytes) {
        while (!unvisited.isEmpty() && bytes <= maxBytes) {
            LuaValue next = unvisited.remove();
            if (next instanceof LuaTable table) {
                visit(table);
            } else {
                for (UpValue variable : ((LuaClosure) next).upValues) {
                    bytes += SLOT_BYTES;
                    addRoot(variable == null ? null : variable.getValue());
                }
            }
        }
        return bytes;
    }

    private void visit(LuaTable table) {
        addRoot(table.getmetatable());
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            bytes += entry.arg1().isinttype() ? SLOT_BYTES : 2 * SLOT_BYTES;
            addRoot(entry.arg1());
            addRoot(entry.arg(2));
        }
    }
}
