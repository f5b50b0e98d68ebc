package io.grapevine.cache.strong;

import io.grapevine.strong.DiskCopies;
import io.grapevine.strong.StrongService;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the other members that hold the writes to strong keys which were answered before. For one thread at a time, which asks until it has enough and calls
 * {@link #end}.
 */
public final class StrongCopies {

    private final StrongService service;
    private final int quorumCount;
    private @Nullable ReadBarrier barrier;
    /** Null until this node is known to have applied those writes. */
    private @Nullable IntSupplier peers;
    private @Nullable Supplier<DiskCopies> disks;

    StrongCopies(StrongService service) {
        int voterCount = service.view().voters().size();
        this.service = service;
        // MicroRaft commits with half of an even number of voters above two, and elects with more than half.
        this.quorumCount = voterCount == 2 ? 2 : (voterCount + 1) / 2;
    }

    /**
     * How many other members are known to hold them.
     *
     * @param wanted the members are only looked at if a quorum of the voters is less
     */
    public int count(long wanted) {
        int certain = Math.max(0, quorumCount - 1);
        if (certain >= wanted) {
            return certain;
        }
        if (peers == null && isApplied()) {
            peers = service.peersInSync();
        }
        return peers == null ? certain : Math.max(certain, peers.getAsInt());
    }

    /** Whether this node keeps strong keys on a disk. */
    public boolean hasDisk() {
        return service.hasLog();
    }

    /** Which members are known to have synced them to their disks. */
    public DiskCopies onDisk() {
        if (disks == null && isApplied()) {
            disks = service.diskCopies();
        }
        return disks == null ? new DiskCopies(false, 0) : disks.get();
    }

    private boolean isApplied() {
        if (barrier == null || barrier.hasFailed()) {
            barrier = new ReadBarrier(service, () -> {});
        }
        return barrier.isPassed();
    }

    public void end() {
        if (barrier != null) {
            barrier.end();
        }
    }
}
