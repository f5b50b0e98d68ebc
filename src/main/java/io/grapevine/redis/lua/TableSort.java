package io.grapevine.redis.lua;

import java.util.function.BiPredicate;

/**
 * One call of {@code table.sort}: quicksort with the median of three (Sedgewick). It is not stable, and compares and
 * swaps in the order of Lua 5.1, so that equal elements end up where they do in Redis.
 */
final class TableSort {

    private final LuaTable table;
    private final BiPredicate<LuaValue, LuaValue> isLess;

    TableSort(LuaTable table, BiPredicate<LuaValue, LuaValue> isLess) {
        this.table = table;
        this.isLess = isLess;
    }

    /** Recurses only into the smaller part, which bounds the depth. */
    void sort(int first, int last) {
        int low = first;
        int high = last;
        while (low < high) {
            order(low, high);
            int middle = (low + high) >>> 1;
            if (high - low > 1 && !order(low, middle)) {
                order(middle, high);
            }
            if (high - low <= 2) {
                return;
            }
            int pivot = partition(low, middle, high);
            if (pivot - low < high - pivot) {
                sort(low, pivot - 1);
                low = pivot + 1;
            } else {
                sort(pivot + 1, high);
                high = pivot - 1;
            }
        }
    }

    /** Returns the final index of the element at {@code middle}. */
    private int partition(int low, int middle, int high) {
        LuaValue pivot = table.get(middle);
        swap(middle, high - 1);
        int left = low;
        int right = high - 1;
        while (true) {
            while (isLess.test(table.get(++left), pivot)) {
                requireConsistentOrder(left <= high);
            }
            while (isLess.test(pivot, table.get(--right))) {
                requireConsistentOrder(right >= low);
            }
            if (right < left) {
                swap(high - 1, left);
                return left;
            }
            swap(left, right);
        }
    }

    private static void requireConsistentOrder(boolean isInRange) {
        if (!isInRange) {
            throw new LuaError("invalid order function for sorting");
        }
    }

    /** Swaps two elements if they are out of order, and returns whether they were. */
    private boolean order(int first, int second) {
        boolean isOutOfOrder = isLess.test(table.get(second), table.get(first));
        if (isOutOfOrder) {
            swap(first, second);
        }
        return isOutOfOrder;
    }

    private void swap(int first, int second) {
        LuaValue value = table.get(first);
        table.set(first, table.get(second));
        table.set(second, value);
    }
}
