package io.grapevine.strong.state;

import io.grapevine.crdt.Entry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Position;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A chunk of a {@link StateScan}, for a program that reads a snapshot and has no state of its own.
 *
 * @param gone the numbers of entries of earlier chunks that no longer exist
 * @param entries their deadlines are the times that they had left
 * @param prefixes the prefixes whose keys were strong; null unless this is the last chunk
 */
public record SavedChunk(List<Long> gone, List<Entry> entries, List<AtomicEffect> atomic, @Nullable List<String> prefixes) {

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
        return new SavedChunk(gone, chunk.entries, chunk.atomic, chunk.summary == null ? null : activePrefixes(new Input(chunk.summary)));
    }

    /** Reads the beginning of what {@link StrongState#writeSummary} has written. */
    private static List<String> activePrefixes(Input summary) {
        Position.read(summary);
        summary.i64();
        return PrefixSet.read(summary).active();
    }
}
