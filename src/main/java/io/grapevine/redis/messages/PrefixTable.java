package io.grapevine.redis.messages;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Who wants to hear of keys or channels with which prefixes. The time to find those of one key hardly grows with the number of prefixes. Any thread may search;
 * changes are for one thread at a time.
 */
final class PrefixTable<T> {

    private final NavigableMap<byte[], Set<T>> byPrefix = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    void add(byte[] prefix, T listener) {
        byPrefix.computeIfAbsent(prefix, absent -> ConcurrentHashMap.newKeySet()).add(listener);
    }

    void remove(byte[] prefix, T listener) {
        Set<T> listeners = byPrefix.get(prefix);
        if (listeners != null && listeners.remove(listener) && listeners.isEmpty()) {
            byPrefix.remove(prefix);
        }
    }

    /** How many different prefixes there are. */
    int size() {
        return byPrefix.size();
    }

    /** Those who want to hear of a key, each once. */
    Set<T> find(byte[] key) {
        Set<T> found = new LinkedHashSet<>();
        int length = key.length;
        while (length >= 0) {
            Map.Entry<byte[], Set<T>> before = byPrefix.floorEntry(Arrays.copyOf(key, length));
            if (before == null) {
                break;
            }
            byte[] prefix = before.getKey();
            int differs = Arrays.mismatch(prefix, 0, prefix.length, key, 0, length);
            if (differs < 0 || differs == prefix.length) {
                found.addAll(before.getValue());
                length = prefix.length - 1;
            } else {
                // A longer beginning of the key would stand between this prefix and the key.
                length = differs;
            }
        }
        return found;
    }
}
