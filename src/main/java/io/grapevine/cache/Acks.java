package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import org.jspecify.annotations.Nullable;

/**
 * How many members have to hold a write before its caller goes on. The node that makes the write is one of them.
 *
 * <p>Majorities count the members that have a seat in the cluster's roster, whether they are alive or dead.
 */
public final class Acks {

    /** More than half of the members. Two majorities always have a member in common. */
    public static final Acks MAJORITY = new Acks(0, "majority");
    /**
     * More than half of the members that have the same {@code gossip.region} as the node that makes the write. If the region is lost, the write may be lost
     * with it, and a majority of another region need not know of it.
     */
    public static final Acks REGION_MAJORITY = new Acks(0, "region-majority");
    /** All living members, and the dead ones that still have a seat. A cluster keeps at least three seats. */
    public static final Acks ALL = new Acks(0, "all");
    /**
     * All live members. A member that dies during the wait no longer counts, and one that joins does. A partitioned node soon marks the others
     * dead, so this level does not guarantee durability.
     */
    public static final Acks LIVING = new Acks(0, "living");

    /** The values that {@link #parse} takes. */
    public static final String ALLOWED = "a number from 1 to 65535, majority, region-majority, all, or living";

    private static final int MAX = 65_535;

    private final int count;
    private final String text;

    private Acks(int count, String text) {
        this.count = count;
        this.text = text;
    }

    /** @param count 1 to 65,535 */
    public static Acks of(int count) {
        if (count < 1 || count > MAX) {
            throw new IllegalArgumentException("acks is " + count + "; allowed: 1 to " + MAX);
        }
        return new Acks(count, Integer.toString(count));
    }

    /**
     * Reads a number, {@code majority}, {@code region-majority}, {@code all} or {@code living}.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static Acks parse(String text) {
        if (notNull("text", text).equals(MAJORITY.text)) {
            return MAJORITY;
        }
        if (text.equals(REGION_MAJORITY.text)) {
            return REGION_MAJORITY;
        }
        if (text.equals(ALL.text)) {
            return ALL;
        }
        if (text.equals(LIVING.text)) {
            return LIVING;
        }
        if (!text.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException("acks is '" + text + "'; allowed: " + ALLOWED);
        }
        return of(Integer.parseInt(text));
    }

    /**
     * How many this is of so many members; not for {@link #LIVING}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    public int neededOf(int memberCount) {
        return this == ALL ? memberCount : this == MAJORITY || this == REGION_MAJORITY ? memberCount / 2 + 1 : count;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Acks acks && text.equals(acks.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
