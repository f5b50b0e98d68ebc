package io.grapevine.strong.state;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import java.util.Arrays;
import java.util.function.LongPredicate;

/** A growing list of entry numbers, at eight bytes each. */
final class NumberList {

    private long[] numbers = new long[16];
    private int size;

    void add(long number) {
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, size + size / 2);
        }
        numbers[size++] = number;
    }

    boolean isEmpty() {
        return size == 0;
    }

    long removeLast() {
        return numbers[--size];
    }

    void removeIf(LongPredicate test) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (!test.test(numbers[i])) {
                numbers[kept++] = numbers[i];
            }
        }
        size = kept;
    }

    void clear() {
        size = 0;
    }

    void write(Output out) {
        out.i32(size);
        for (int i = 0; i < size; i++) {
            out.i64(numbers[i]);
        }
    }

    /** Adds the numbers of a list that was {@linkplain #write written}. */
    void read(Input in) {
        for (int left = in.count(); left > 0; left--) {
            add(in.i64());
        }
    }
}
