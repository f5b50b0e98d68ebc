package io.grapevine.types;

/** An item of a {@link Tree}. Its order may look at a part of it only. */
@SuppressWarnings("ComparableType") // The items are T.
interface Packable<T> extends Comparable<T> {

    /** The name that the item is known by; shared, not copied. */
    byte[] name();

    /** Whether the name is longer than {@link Leaf#MAX_PACKED_NAME_BYTES}. */
    boolean hasLongName();

    /** Returns an item that is equal in order and has nothing else, to be kept for comparisons. */
    T guide();

    /** How many bytes of what the order looks at first are the same in both; 0 if that is no text. */
    int sameBeginning(T other);

    /**
     * The first part of what the order looks at, as a number: an item with a higher one comes behind this one. Those with equal ones have to be compared.
     *
     * @param from how many bytes to leave out, which are the same in all items that are compared
     */
    long head(int from);

    /** The packing with which a new leaf begins. */
    Packing<T> packing();

    /** About how many bytes the item takes in a leaf. */
    int packedBytes();

    /** Whether an item that is equal in order is equal in all the rest, too. */
    boolean isSame(T other);
}
