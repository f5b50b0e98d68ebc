package io.grapevine.types;

import org.jspecify.annotations.Nullable;

/**
 * Sums over the fields of a value, which a change keeps up to date by an addition. The first three depend on the fields only, not on the {@link Tree} that has them.
 *
 * @param hash of all that the fields contain
 * @param weightBytes about how much memory they take, the same on all nodes
 * @param textBytes the sum of {@link Field#textBytes}
 * @param changedBytes what all fields weighed that were ever added or removed, here and in the values that this one was made out of
 */
record Sums(long hash, long weightBytes, long textBytes, long changedBytes) {

    static final Sums NONE = new Sums(0, 0, 0, 0);

    Sums plus(Field field) {
        int bytes = field.weightBytes();
        return new Sums(hash + field.hash(), weightBytes + bytes, textBytes + field.textBytes(), changedBytes + bytes);
    }

    /** The sums after all fields were removed. */
    Sums cleared() {
        return new Sums(0, 0, 0, changedBytes + weightBytes);
    }

    /**
     * The sums with another field in the place of one.
     *
     * @param before null if it is new
     * @param after null if it is gone
     */
    Sums replaced(@Nullable Field before, @Nullable Field after) {
        int gone = before == null ? 0 : before.weightBytes();
        int added = after == null ? 0 : after.weightBytes();
        long difference = (after == null ? 0 : after.hash()) - (before == null ? 0 : before.hash());
        long textGrowth = (after == null ? 0 : after.textBytes()) - (before == null ? 0 : before.textBytes());
        return new Sums(hash + difference, weightBytes + added - gone, textBytes + textGrowth, changedBytes + added + gone);
    }
}
