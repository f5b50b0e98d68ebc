package io.grapevine.types;

import java.util.List;

/**
 * Tells the children of an {@link InnerNode} apart: no item of a child comes before its guide, and all of the child before it do. The first child has none.
 *
 * <p>A search reads one array of numbers, and mostly no guide.
 */
final class Guides<T extends Packable<T>> {

    /** A longer common prefix is not skipped, because {@link #heads} has a copy of it. The search then compares guides. */
    private static final int MAX_SAME_BYTES = 256;

    private final Object[] items;
    /** How many bytes are the same at the beginning of all guides. */
    private final int same;
    /** The {@linkplain Packable#head heads} behind what is the same, and before them those of that. */
    private final long[] heads;
    /** Where the first guide has its head. */
    private final int first;

    /** @param sorted one less than there are children */
    Guides(List<T> sorted) {
        items = sorted.toArray();
        same = items.length == 0 ? 0 : Math.min(MAX_SAME_BYTES, sorted.get(0).sameBeginning(sorted.get(items.length - 1)));
        first = (same + Long.BYTES - 1) / Long.BYTES;
        heads = new long[first + items.length];
        for (int i = 0; i < heads.length; i++) {
            heads[i] = i < first ? sorted.get(0).head(i * Long.BYTES) : sorted.get(i - first).head(same);
        }
    }

    @SuppressWarnings("unchecked")
    T get(int index) {
        return (T) items[index];
    }

    /** Which child has the item that is equal to the probe, or would have it. */
    int place(T probe) {
        if (!beginsLikeAll(probe)) {
            return probe.compareTo(get(0)) < 0 ? 0 : items.length;
        }
        long head = probe.head(same);
        int low = first;
        // Without a branch that the processor could take wrongly.
        for (int left = heads.length - low; left > 0; left >>>= 1) {
            int half = left + 1 >>> 1;
            low += heads[low + half - 1] < head ? half : 0;
        }
        return low < heads.length && heads[low] == head ? placeAmongEqual(probe, head, low) - first : low - first;
    }

    private boolean beginsLikeAll(T probe) {
        for (int i = 0; i < first; i++) {
            int bytesBehind = Math.max(0, (i + 1) * Long.BYTES - same);
            if ((probe.head(i * Long.BYTES) ^ heads[i]) >>> bytesBehind * Byte.SIZE != 0) {
                return false;
            }
        }
        return true;
    }

    /** Goes on behind the guides with lower heads, and compares those with an equal one. */
    private int placeAmongEqual(T probe, long head, int from) {
        int low = from;
        int high = heads.length;
        while (low < high) {
            int middle = low + high >>> 1;
            if (heads[middle] == head && probe.compareTo(get(middle - first)) >= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
