package io.grapevine.ops.verify;

import io.grapevine.app.GrapevineNode;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.store.MemoryFault;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Does to a node's memory what a faulty module or a debugger does. */
public final class Changed {

    private Changed() {}

    /** Flips a bit in the last byte of a value. */
    public static void value(GrapevineNode node, String key) {
        OrMap map = node.driver().map();
        Entry entry = Objects.requireNonNull(map.peek(map.key(key.getBytes(StandardCharsets.UTF_8)), node.driver().nanos()));
        MemoryFault.flipLastBit(entry);
    }
}
