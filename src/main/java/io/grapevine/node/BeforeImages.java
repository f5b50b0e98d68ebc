package io.grapevine.node;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.OrMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What some keys had before other nodes changed them, for {@link Node#restore}. For callers that hold the node's lock. */
public final class BeforeImages {

    /** Past it, all are dropped: restoring some would leave half a step. Large values share their elements with those of the map, and do not count. */
    static final long MAX_BYTES = 16 << 20;
    private static final int KEY_BYTES = 128;

    private Map<Key, List<Entry>> images = new LinkedHashMap<>();
    private long bytes;

    /** Another node is about to change the key with this address. Only the first call for a key counts. */
    public void save(OrMap map, byte[] address, long nowNanos) {
        Key key = map.keyAt(address);
        if (bytes > MAX_BYTES || images.containsKey(key)) {
            return;
        }
        List<Entry> copies = List.copyOf(map.siblings(key, nowNanos));
        images.put(key, copies);
        bytes += KEY_BYTES + address.length + copies.stream().mapToLong(copy -> copy.block().length).sum();
        if (bytes > MAX_BYTES) {
            images = new LinkedHashMap<>();
        }
    }

    /** Drops all, and begins anew. */
    public void clear() {
        images = new LinkedHashMap<>();
        bytes = 0;
    }

    /** Takes out the entries that each key had; none if it was absent. */
    Map<Key, List<Entry>> take() {
        Map<Key, List<Entry>> taken = images;
        clear();
        return taken;
    }
}
