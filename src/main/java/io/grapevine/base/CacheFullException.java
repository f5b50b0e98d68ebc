package io.grapevine.base;

/**
 * A write was refused, because it needs more room, the cache is full, and {@code cache.evictionPolicy} is {@code noeviction}. Strong keys can also fill
 * the disk of a voter. The write has changed nothing.
 */
public final class CacheFullException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final boolean isOfDisk;
    private final boolean isDueToAbsentMember;

    public CacheFullException(String message) {
        this(message, false, false);
    }

    private CacheFullException(String message, boolean isOfDisk, boolean isDueToAbsentMember) {
        super(message);
        this.isDueToAbsentMember = isDueToAbsentMember;
        this.isOfDisk = isOfDisk;
    }

    public static CacheFullException ofDisk(String message) {
        return new CacheFullException(message, true, false);
    }

    public static CacheFullException dueToAbsentMember(String message) {
        return new CacheFullException(message, false, true);
    }

    /** Whether the memory is taken by expired values that the node keeps for an absent member. */
    public boolean isDueToAbsentMember() {
        return isDueToAbsentMember;
    }

    /** Whether the room is missing on a disk, and not in memory. */
    public boolean isOfDisk() {
        return isOfDisk;
    }
}
