package io.grapevine.strong.state;

import io.grapevine.crdt.Entry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.wire.Input;
import java.util.ArrayList;
import java.util.List;

/**
 * A chunk of a {@link StateScan}, for a program that reads a snapshot and has no state of its own.
 *
 * @param gone the numbers of entries of earlier chunks that no longer exist
 * @param entries their deadlines are the times that they had left
 */
public record SavedChunk(List<Long> gone, List<Entry> entries, List<AtomicEffect> atomic, boolean isLast) {

    /**
     * Malformed bytes cause a {@link RuntimeException}.
     *
     * @param store only creates the entries, and does not keep them
     */
    public static SavedChunk decode(byte[] bytes, StrongEntries store) {
        StateLoad.Chunk chunk = new StateLoad.Chunk(new Input(bytes), store, 0);
        List<Long> gone = new ArrayList<>();
        while (!chunk.gone.isEmpty()) {
            gone.add(chunk.gone.removeLast());
        }
        return new SavedChunk(gone, chunk.entries, chunk.atomic, chunk.summary != null);
    }
}
