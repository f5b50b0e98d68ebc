package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The room between two neighbours in a list or an array, in which new elements get their {@link Position}s.
 *
 * <p>Positions are read as fractions in base 256. Halving the room costs one bit for each insert at the same place, so that n inserts take n² / 16 bytes. But
 * programs mostly insert in a pattern: always after the last insert, or always in the middle of the list, which is after it and before it in turns. So a gap
 * looks at the sides on which the latest inserts around it lie. If they repeat, it predicts where the next one will go, and leaves nearly all room there.
 */
final class Gap {

    /** How many earlier inserts are looked at. Patterns of up to half that length are found. */
    private static final int HISTORY = 32;
    /** A sure prediction uses one part in 2 to this power of the room. A wrong one costs that many bits. */
    private static final int MAX_SHIFT = 16;
    /** Elements that are inserted together share a prefix, which inserts between them inherit. Past this length they get positions one by one instead. */
    private static final int MAX_SHARED_BYTES = 96;

    private final byte[] left;
    private final byte[] right;
    private final int generation;
    /** A bit for each earlier insert, the latest lowest: 1 if it lies on the right. */
    private long sides;
    private int sideCount;

    /**
     * @param before the positions on the left, the nearest first; at least one
     * @param after those on the right, likewise
     */
    private Gap(List<byte[]> before, List<byte[]> after) {
        left = before.get(0);
        right = after.get(0);
        generation = Math.max(Position.generation(left), Position.generation(right)) + 1;
        int onLeft = 0;
        int onRight = 0;
        while (sideCount < HISTORY) {
            int order = Integer.compare(generation(after, onRight), generation(before, onLeft));
            if (order == 0) {
                break;
            }
            sides |= (order > 0 ? 1L : 0L) << sideCount++;
            onRight += order > 0 ? 1 : 0;
            onLeft += order < 0 ? 1 : 0;
        }
    }

    private static int generation(List<byte[]> positions, int index) {
        return index < positions.size() ? Position.generation(positions.get(index)) : 0;
    }

    /**
     * Makes the positions of elements that one write inserts at one place, in their order.
     *
     * @param first the index of the field with the first element of the list, and {@code end} that after the last one
     * @param at the index that the first new field gets
     * @param prefixBytes how many bytes of each name come before the position
     * @param mark see {@link Position#mark}
     */
    static List<byte[]> positions(Fields fields, int first, int end, int at, int prefixBytes, int count, long mark) {
        if (at == first || at == end) {
            long number = first == end ? 0 : at == end ? number(fields.get(at - 1), prefixBytes) + 1 : number(fields.get(at), prefixBytes) - 1;
            return Position.run(Position.of(number), mark, count, 0);
        }
        List<byte[]> before = new ArrayList<>();
        List<byte[]> after = new ArrayList<>();
        fields.visit(Math.max(first, at - HISTORY), at, field -> before.add(0, position(field, prefixBytes)));
        fields.visit(at, Math.min(end, at + HISTORY), field -> after.add(position(field, prefixBytes)));
        Gap gap = new Gap(before, after);
        byte[] digits = gap.digits();
        if (count == 1 || digits.length <= MAX_SHARED_BYTES) {
            return Position.run(digits, mark, count, gap.generation);
        }
        List<byte[]> positions = new ArrayList<>(count);
        while (positions.size() < count) {
            byte[] position = Position.run(gap.digits(), mark, 1, gap.generation).get(0);
            positions.add(position);
            before.add(0, position);
            before.subList(Math.min(HISTORY, before.size()), before.size()).clear();
            gap = new Gap(before, after);
        }
        return positions;
    }

    private static byte[] position(Field field, int prefixBytes) {
        return Arrays.copyOfRange(field.name(), prefixBytes, field.name().length);
    }

    private static long number(Field field, int prefixBytes) {
        return Position.number(field.name(), prefixBytes, field.name().length);
    }

    /** Takes the period with which the latest sides have repeated for longest. The longer they have, the less room it uses. */
    private byte[] digits() {
        int shift = 1;
        boolean nearRight = false;
        for (int period = 1; period <= sideCount / 2; period++) {
            int repeated = Math.min(Long.numberOfTrailingZeros(sides ^ sides >>> period), sideCount - period);
            // Short repetitions are common by chance.
            int earned = Math.min(MAX_SHIFT, repeated - 4);
            if (earned > shift) {
                shift = earned;
                nearRight = (sides >>> period - 1 & 1) == 1;
            }
        }
        return between(left, right, shift, nearRight);
    }

    /**
     * Finds digits that lie between two positions, whatever is appended to them.
     *
     * @param shift they leave one part in 2 to this power of the room on their near side
     */
    static byte[] between(byte[] left, byte[] right, int shift, boolean nearRight) {
        int length = 0;
        long room = 0;
        while (room < 1L << shift) {
            // Only in damaged values is there no room after all digits. Then the new element goes behind both.
            boolean hasEnded = room <= 0 && length >= Math.max(left.length, right.length);
            room = hasEnded ? 1 : (room << Byte.SIZE) + digit(right, length) - digit(left, length);
            length++;
        }
        byte[] digits = Arrays.copyOf(left, length);
        long carry = nearRight ? room - (room >> shift) : room >> shift;
        for (int i = length - 1; carry > 0 && i >= 0; i--) {
            carry += digits[i] & 0xff;
            digits[i] = (byte) carry;
            carry >>= Byte.SIZE;
        }
        return digits;
    }

    private static int digit(byte[] position, int index) {
        return index < position.length ? position[index] & 0xff : 0;
    }
}
