package io.grapevine.store;

import java.util.Arrays;

/** A growing stack of ints, with access by position. */
final class IntStack {

    private static final int[] EMPTY = {};

    private int[] values = EMPTY;
    private int size;

    int size() {
        return size;
    }

    int get(int position) {
        return values[position];
    }

    void set(int position, int value) {
        values[position] = value;
    }

    void push(int value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, Math.max(4, 2 * size));
        }
        values[size++] = value;
    }

    int pop() {
        return values[--size];
    }
}
