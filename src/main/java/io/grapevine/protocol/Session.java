package io.grapevine.protocol;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client has seen lately, on whichever nodes. It travels with the client's requests ({@code Grapevine-Session}).
 *
 * @param keys at most {@link #MAX_KEYS}, the last one seen first
 */
public record Session(List<SeenKey> keys) {

    /** Past it, the key not seen for longest is forgotten. */
    public static final int MAX_KEYS = 32;
    public static final Session EMPTY = new Session(List.of());

    public Session {
        keys = List.copyOf(keys);
    }

    /** What the client has seen of this key; null if nothing. */
    public @Nullable SeenKey of(long keyHash) {
        for (SeenKey key : keys) {
            if (key.keyHash() == keyHash) {
                return key;
            }
        }
        return null;
    }

    /** All versions of this key that the client has seen merged, the newest first. */
    public List<SeenKey> allOf(long keyHash) {
        return keys.stream().filter(key -> key.keyHash() == keyHash).toList();
    }

    /** Without what the client had seen before this time. */
    public Session since(long wallMillis) {
        return new Session(keys.stream().filter(key -> !key.isBefore(wallMillis)).toList());
    }

    /** Adds what the client has just seen. The key that it has not seen for longest makes room. */
    public Session with(SeenKey seen) {
        return with(List.of(seen));
    }

    /** As {@link #with(SeenKey)}, for the concurrent versions of one key, the newest first. */
    public Session with(List<SeenKey> versions) {
        SeenKey seen = versions.get(0);
        List<SeenKey> all = new ArrayList<>(versions);
        for (SeenKey key : keys) {
            if (key.keyHash() != seen.keyHash() && all.size() < MAX_KEYS) {
                all.add(key);
            }
        }
        return new Session(all);
    }

    /** Adds what the same client has seen in requests that it sent at the same time. */
    public Session and(Session other) {
        Session both = this;
        for (int i = other.keys.size() - 1; i >= 0; i--) {
            SeenKey theirs = other.keys.get(i);
            SeenKey mine = of(theirs.keyHash());
            both = both.with((mine == null || theirs.clock() > mine.clock() ? other : this).allOf(theirs.keyHash()));
        }
        return both;
    }
}
