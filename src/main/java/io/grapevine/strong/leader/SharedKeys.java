package io.grapevine.strong.leader;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.strong.state.AtomicTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The atomic keys that are strong Redis keys too: those with a prefix of {@code redis.atomic}. They are entries of the map, and not rows of the {@link AtomicTable}.
 * Called on the leader, under the node's lock, where it may write strong keys.
 */
public interface SharedKeys {

    /** Whether the config says that this key is one of them. The other methods take only such keys, once their prefix is in force. */
    boolean has(Bytes key);

    /** Null if the key does not exist. */
    @Nullable AtomicEntry get(Bytes key);

    /**
     * Writes the value and the content type of an entry.
     *
     * @return the entry with the version that the map has given it; null if there is no room
     */
    @Nullable AtomicEntry put(Bytes key, AtomicEntry entry, boolean keepsTtl);

    void remove(Bytes key);

    /** At most so many of the keys that begin with one of these texts. */
    List<Bytes> keysWith(List<Bytes> prefixes, int limit);
}
