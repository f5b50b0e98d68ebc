package io.grapevine.node.increments;

import io.grapevine.base.Now;
import io.grapevine.node.Node;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Gives a thread that works on the disk short turns at the node. */
public interface NodeLock {

    <T extends @Nullable Object> T call(BiFunction<Node, Now, T> step);
}
