package io.grapevine.redis.contention;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A bounded sample of the keys that were used in one second. Two nodes have to choose the same keys without talking to each other, so the hash of a key gives it two
 * slots. One keeps the first key, which probably is a hot one, such as a queue. The other keeps the key with the lowest hash, which finds a lock that is taken once among
 * many others. For one thread.
 */
public final class KeySample {

    private static final int SLOTS = 32;

    private final @Nullable KeyUse[] slots = new KeyUse[2 * SLOTS];

    /** Whether {@link #add} would keep a key with this hash. Most keys need no {@link KeyUse}. */
    public boolean wants(long hash) {
        KeyUse first = slots[slot(hash)];
        KeyUse lowest = slots[SLOTS + slot(hash)];
        return first == null || hash < (lowest == null ? first : lowest).hash();
    }

    /** @param use one that it {@linkplain #wants wants} */
    public void add(KeyUse use) {
        int slot = slot(use.hash());
        slots[slots[slot] == null ? slot : SLOTS + slot] = use;
    }

    /** Returns the sample, and begins the next one. */
    public List<KeyUse> take() {
        List<KeyUse> uses = Arrays.stream(slots).filter(Objects::nonNull).toList();
        Arrays.fill(slots, null);
        return uses;
    }

    private static int slot(long hash) {
        return (int) hash & SLOTS - 1;
    }
}
