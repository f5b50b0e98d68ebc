package io.grapevine.tools.sim;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys whose last writes have not reached all replicas yet. The next event probably concerns one of them. */
final class UnsettledKeys {

    /** The oldest key is dropped first: a write may never reach all replicas if a process has ended. */
    private static final int MAX_KEYS = 64;

    private final Map<Integer, Integer> writes = new LinkedHashMap<>();
    /** Null after a change. Small clusters never ask for it. */
    private int @Nullable [] keys;

    void onWritten(int key) {
        Integer before = writes.remove(key);
        writes.put(key, before == null ? 1 : before + 1);
        if (writes.size() > MAX_KEYS) {
            writes.remove(writes.keySet().iterator().next());
        }
        keys = null;
    }

    void onEverywhere(int key) {
        Integer before = writes.get(key);
        if (before == null) {
            return;
        }
        if (before > 1) {
            writes.put(key, before - 1);
        } else {
            writes.remove(key);
            keys = null;
        }
    }

    /** The current keys. Do not change the array; a new one is created when the keys change. */
    int[] keys() {
        if (keys == null) {
            keys = writes.keySet().stream().mapToInt(Integer::intValue).toArray();
        }
        return keys;
    }
}
