package io.grapevine.strong.group;

import io.grapevine.strong.state.StateScan;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the states of strong keys that a node has given up for another group, so that an operator can get the keys back. */
public interface Archive {

    /**
     * Begins to write a state. Called under the node's lock, so it must not block.
     *
     * @param chunks a whole state
     * @param onEnd called once, on any thread, with a sentence that tells the operator where the state is, or why it is lost
     */
    void keep(List<StateScan.Chunk> chunks, Consumer<String> onEnd);

    /** The last state that could not be kept on a disk, as a snapshot file; null if there is none. The caller must not change it. */
    byte @Nullable [] copyInMemory();
}
