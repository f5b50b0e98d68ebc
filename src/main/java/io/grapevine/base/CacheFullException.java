package io.grapevine.base;

/**
 * A write was refused, because it needs more room, the cache is full, and {@code cache.evictionPolicy} is {@code noeviction}. Strong keys can also fill
 * the disk of a voter. The write has changed nothing.
 */
public final class CacheFullException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final boolean isOfDisk;
    private final boolean isOfAbsence;

    public CacheFullException(String message) {
        this(message, false, false);
    }

    private CacheFullException(String message, boolean isOfDisk, boolean isOfAbsence) {
        super(message);
        this.isOfAbsence = isOfAbsence;
        this.isOfDisk = isOfDisk;
    }

    public static CacheFullException ofDisk(String message) {
        return new CacheFullException(message, true, false);
    }

    public static CacheFullException ofAbsence(String message) {
        return new CacheFullException(message, false, true);
    }

    /** Whether expired values take the room, which are kept for a member that is absent. */
    public boolean isOfAbsence() {
        return isOfAbsence;
    }

    /** Whether the room is missing on a disk, and not in memory. */
    public boolean isOfDisk() {
        return isOfDisk;
    }
}
