package io.grapevine.node;

import io.grapevine.types.HashValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The elements of hashes, sets and sorted sets that clients have removed lately. If this node had not heard of one then, it is removed when it arrives, as late entries are. Used
 * only under the node's lock.
 */
public final class RemovedElements {

    /** How many elements of each key are remembered. The least recently removed ones are forgotten. */
    private static final int MAX_ELEMENTS = 256;
    /** All names together take at most this part of {@code cache.maxBytes}. Past it, the least recently used keys are forgotten. */
    private static final int SHARE = 32;
    private static final long LEAST_BYTES = 64 << 10;
    private static final long MOST_BYTES = 16 << 20;
    /** What the maps take for a key, and for an element beside its name. */
    private static final int KEY_OVERHEAD_BYTES = 200;
    private static final int ELEMENT_OVERHEAD_BYTES = 144;

    /** @param name has one character for each byte */
    private record Element(TypedValue.Type type, String name) {}

    private final long limitBytes;
    /** The timestamp of each removal, by the hash of the key and the element. Both are in the order of their last use. */
    private final Map<Long, Map<Element, Long>> byKey = new LinkedHashMap<>(16, 0.75f, true);
    private long weightBytes;

    /** @param maxBytes {@code cache.maxBytes} */
    public RemovedElements(long maxBytes) {
        limitBytes = Math.max(LEAST_BYTES, Math.min(MOST_BYTES, maxBytes / SHARE));
    }

    public void add(long keyHash, TypedValue.Type type, List<byte[]> elements, long timestamp) {
        Map<Element, Long> removed = byKey.get(keyHash);
        if (removed == null) {
            removed = new LinkedHashMap<>(2, 0.75f, true);
            byKey.put(keyHash, removed);
            weightBytes += KEY_OVERHEAD_BYTES;
        }
        for (byte[] element : elements.subList(Math.max(0, elements.size() - MAX_ELEMENTS), elements.size())) {
            if (element.length < limitBytes / 2 && removed.put(new Element(type, new String(element, StandardCharsets.ISO_8859_1)), timestamp) == null) {
                weightBytes += ELEMENT_OVERHEAD_BYTES + element.length;
                forgetOldest(removed, removed.size() - MAX_ELEMENTS);
                makeRoom(removed);
            }
        }
        makeRoom(removed);
    }

    /** @param latest the elements of the most recently used key */
    private void makeRoom(Map<Element, Long> latest) {
        while (weightBytes > limitBytes) {
            Iterator<Map<Element, Long>> keys = byKey.values().iterator();
            Map<Element, Long> oldest = keys.next();
            if (oldest == latest) {
                forgetOldest(oldest, 1);
            } else {
                forgetOldest(oldest, oldest.size());
                keys.remove();
                weightBytes -= KEY_OVERHEAD_BYTES;
            }
        }
    }

    private void forgetOldest(Map<Element, Long> removed, int count) {
        Iterator<Element> names = removed.keySet().iterator();
        for (int i = 0; i < count; i++) {
            weightBytes -= ELEMENT_OVERHEAD_BYTES + names.next().name.length();
            names.remove();
        }
    }

    public boolean hasAny(long keyHash) {
        return byKey.containsKey(keyHash);
    }

    /** The value without the elements that were removed after they had been written. */
    public TypedValue without(long keyHash, TypedValue value, Write write) {
        Map<Element, Long> removed = byKey.get(keyHash);
        if (removed == null) {
            return value;
        }
        TypedValue left = value;
        for (Map.Entry<Element, Long> each : List.copyOf(removed.entrySet())) {
            byte[] element = each.getKey().name.getBytes(StandardCharsets.ISO_8859_1);
            long written = each.getKey().type == value.type() ? value.writtenAt(element) : 0;
            TypedValue rest = written > 0 && written < each.getValue() ? remove(left, write, element) : null;
            left = rest == null ? left : rest;
        }
        return left;
    }

    private static @Nullable TypedValue remove(TypedValue value, Write write, byte[] element) {
        return value instanceof HashValue hash ? hash.remove(write, element)
                : value instanceof SetValue set ? set.remove(write, element)
                : value instanceof SortedSetValue sorted ? sorted.remove(write, element)
                : null;
    }
}
