package io.grapevine.driver;

import io.grapevine.replication.SyncWait;
import org.jspecify.annotations.Nullable;

/** Passes the writes of one thread to the request whose step it is running. It keeps nothing between two steps. */
public final class WritingThread {

    /** The owner of writes. Its methods are called under the node's lock. */
    public interface Request {
        boolean waitsForPeers();

        /** A call has made writes that the reply has to wait for. */
        void onWritten(SyncWait writes);
    }

    /** See {@link NodeDriver#reportCount}. During a call, the node's count at its start is subtracted. */
    long reportCount;

    private @Nullable Request request;
    /** For the next call. Most calls write nothing, and leave it unused. */
    private SyncWait next = new SyncWait();

    // The writes outside of any request. Only programs ask for them, through released methods of the driver.
    private @Nullable SyncWait unowned;
    private boolean hasUnownedWrite;

    WritingThread() {}

    /** That of the calling thread. */
    public static WritingThread of(NodeDriver driver) {
        return driver.writer();
    }

    /** How many writes and unchanged keys the calling thread has reported to the replication. */
    public static long reportCount(NodeDriver driver) {
        return driver.reportCount();
    }

    /** Returns the request that was running. */
    public @Nullable Request switchTo(@Nullable Request other) {
        Request before = request;
        request = other;
        return before;
    }

    /** Returns what collects the changes of a call; null if no reply waits for them. */
    @Nullable
    SyncWait beginCall() {
        if (request == null) {
            return unowned;
        }
        return request.waitsForPeers() ? next : null;
    }

    /** The call has made a change, or waits for an earlier one. */
    void onWritten() {
        if (request == null) {
            hasUnownedWrite = true;
        } else if (next.isUsed()) {
            request.onWritten(next);
            next = new SyncWait();
        }
    }

    // ---- for the driver's methods of the same names

    SyncWait syncWait(Runnable writes) {
        Request outerRequest = switchTo(null);
        SyncWait outer = unowned;
        SyncWait own = new SyncWait();
        unowned = own;
        try {
            writes.run();
        } finally {
            unowned = outer;
            request = outerRequest;
        }
        return own;
    }

    @Nullable
    SyncWait takeSyncWait() {
        SyncWait written = unowned;
        if (written == null || written.isUsed()) {
            unowned = new SyncWait();
        }
        return written == null || written.isDone() && !written.isUnconfirmed() ? null : written;
    }

    boolean takeWritten() {
        boolean hasWritten = hasUnownedWrite;
        hasUnownedWrite = false;
        return hasWritten;
    }
}
