package io.grapevine.net.tls;

import io.netty.util.internal.PlatformDependent;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that half-read requests and unsent replies take, for all clients of all ports together. Thread-safe.
 *
 * <p>Each connection or request has a {@link Lease}, and asks for memory before it reads the rest of a request or builds a reply. Four rules decide:
 *
 * <ul>
 * <li><b>Up to {@link #FREE_BYTES} need no lease.</b> Small requests never wait, and never take this object's lock.
 * <li><b>A lease may grow if as much stays free as it then has</b>, or a quarter of the budget. So a crowd leaves room for all requests that are smaller than
 *     its own. This is the dynamic threshold with which network switches share their buffers. Short requests also have an eighth more to themselves.
 * <li><b>Uploads leave room for reads</b>, because a write may keep its memory while it waits for distant peers. They
 *     leave three sixteenths of the budget free, and half of the reserve for short requests.
 * <li><b>One lease at a time is outside the budget</b> (the overdraft), and the one that has waited longest is next. So a request that is larger than the
 *     budget runs, and half-read requests cannot deadlock by waiting for each other's memory.
 * </ul>
 *
 * <p>Memory that is in use already, such as the reply to a write, cannot be refused and is only counted. If that {@linkplain #isExhausted exhausts} the
 * budget, callers start nothing that may add more of it.
 */
public final class BufferBudget {

    /** What each connection may hold without a lease. */
    public static final int FREE_BYTES = 4_096;
    /** Leases up to this size have a reserve, which larger ones cannot take. */
    static final int SHORT_BYTES = 256 << 10;
    private static final long MAX_BYTES = 256 << 20;
    /** Requests are on the heap, and replies in direct memory. The rest of both is for the overdraft, the entries and the other nodes. */
    private static final BufferBudget OF_PROCESS =
            new BufferBudget(Math.min(MAX_BYTES, Math.min(Runtime.getRuntime().maxMemory() / 8, PlatformDependent.maxDirectMemory() / 8 * 3)));

    private final long maxBytes;
    /** By the order in which they began to wait. */
    private final Map<Long, Lease> waiting = new TreeMap<>();
    private final LongAdder queuedMessageBytes = new LongAdder();
    /** What all leases have, except the overdraft. */
    private long usedBytes;
    /** The part of that which belongs to leases that wait. */
    private long waitingBytes;
    /** The part of it which only had room in the reserve for short leases. */
    private long reservedBytes;
    /** No lease that waits fits while less is free. */
    private long leastWantedFreeBytes = Long.MAX_VALUE;
    private long lastTicket;
    private @Nullable Lease overdraft;
    private volatile long totalBytes;
    private volatile boolean tight;
    private volatile boolean exhausted;
    private volatile int waitingCount;

    BufferBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The budget that all nodes of this process share, as they share its memory. */
    public static BufferBudget ofProcess() {
        return OF_PROCESS;
    }

    /**
     * Returns an empty lease.
     *
     * @param owner the only thread that uses the lease
     * @param onGranted runs there when the lease has waited, and should {@linkplain Lease#request request} its memory again
     */
    public Lease lease(Executor owner, Runnable onGranted) {
        return new Lease(owner, onGranted);
    }

    public long maxBytes() {
        return maxBytes;
    }

    /** What all leases have. */
    public long usedBytes() {
        return totalBytes;
    }

    public int waitingCount() {
        return waitingCount;
    }

    /** How many leases have had to wait so far, including those that gave up at once. */
    public synchronized long deniedCount() {
        return lastTicket;
    }

    /** Whether more than so many leases wait, or whether they hold twice the budget. No more should wait then. */
    public synchronized boolean isQueueFull(int maxCount) {
        return waiting.size() > maxCount || waitingBytes > 2 * maxBytes;
    }

    /** Whether more than half is in use. Connections then read and answer in small steps, so that each takes little before it has to ask. */
    public boolean isTight() {
        return tight;
    }

    /** Whether memory that could not be refused has filled the budget twice. */
    public boolean isExhausted() {
        return exhausted;
    }

    /** What is queued for subscribers. Publishers never wait, so these messages have no leases: a subscriber that falls behind is disconnected. */
    public LongAdder queuedMessageBytes() {
        return queuedMessageBytes;
    }

    /** The error text for a request that has waited in vain, or cannot wait. */
    public String timeoutReason(long waitedMillis) {
        return "the requests and replies of other clients have filled the node's " + (maxBytes >> 20) + " MiB of client buffers"
                + (waitedMillis > 0 ? " for " + waitedMillis + " ms" : "") + "; retry later, or give the node more memory";
    }

    // ---- under the lock

    private long wantedFreeBytes(Lease lease, long bytes) {
        return bytes - lease.bytes + Math.min(bytes + (lease.isUpload ? maxBytes / 16 * 3 : 0), maxBytes / 4);
    }

    private boolean fits(Lease lease, long bytes) {
        return wantedFreeBytes(lease, bytes) <= maxBytes - usedBytes;
    }

    private long freeReserveBytes() {
        return maxBytes / 8 - reservedBytes;
    }

    private boolean fitsInReserve(Lease lease, long bytes) {
        return bytes <= SHORT_BYTES
                && 2 * bytes - lease.bytes <= freeReserveBytes() - (lease.isUpload ? maxBytes / 16 : 0);
    }

    /** The least that has to be free, in the budget or in its reserve, before a lease can have this size. */
    private long leastFreeBytes(Lease lease, long bytes) {
        return bytes - lease.bytes + Math.min(bytes, maxBytes / 4);
    }

    /** Whether so much could not be refused that there is no room for the overdraft. */
    private boolean isOverfull() {
        return usedBytes - waitingBytes > maxBytes + maxBytes / 4;
    }

    /** Resizes a lease that does not wait, if the rules allow it. */
    private boolean tryResize(Lease lease, long bytes) {
        if (lease == overdraft) {
            lease.bytes = 0;
            if (bytes == 0 || fits(lease, bytes)) {
                overdraft = null;
            }
        } else if (bytes > lease.bytes && !fits(lease, bytes)) {
            if (fitsInReserve(lease, bytes)) {
                setReserved(lease, lease.reservedBytes + bytes - lease.bytes);
            } else if (overdraft == null && !isOverfull()) {
                resize(lease, 0);
                overdraft = lease;
            } else {
                return false;
            }
        }
        resize(lease, bytes);
        return true;
    }

    private void resize(Lease lease, long bytes) {
        usedBytes += lease == overdraft ? 0 : bytes - lease.bytes;
        lease.bytes = bytes;
        setReserved(lease, Math.min(lease.reservedBytes, bytes));
    }

    private void setReserved(Lease lease, long bytes) {
        reservedBytes += bytes - lease.reservedBytes;
        lease.reservedBytes = bytes;
    }

    private void startWaiting(Lease lease, long wantedBytes) {
        lease.ticket = lease.ticket == 0 ? ++lastTicket : lease.ticket;
        lease.wantedBytes = wantedBytes;
        waiting.put(lease.ticket, lease);
        waitingBytes += lease.bytes;
        leastWantedFreeBytes = Math.min(leastWantedFreeBytes, leastFreeBytes(lease, wantedBytes));
    }

    private void stopWaiting(Lease lease) {
        if (lease.ticket != 0 && waiting.remove(lease.ticket) != null) {
            waitingBytes -= lease.bytes;
        }
    }

    /** Gives free memory to the leases that wait, oldest first, and publishes the state. */
    private void onChanged() {
        if (!waiting.isEmpty() && (overdraft == null && !isOverfull() || leastWantedFreeBytes <= Math.max(maxBytes - usedBytes, freeReserveBytes()))) {
            leastWantedFreeBytes = Long.MAX_VALUE;
            for (Iterator<Lease> leases = waiting.values().iterator(); leases.hasNext(); ) {
                Lease lease = leases.next();
                long heldBytes = lease.bytes;
                if (tryResize(lease, lease.wantedBytes)) {
                    leases.remove();
                    waitingBytes -= heldBytes;
                    lease.owner.execute(lease.onGranted);
                } else {
                    leastWantedFreeBytes = Math.min(leastWantedFreeBytes, leastFreeBytes(lease, lease.wantedBytes));
                }
            }
        }
        totalBytes = usedBytes + (overdraft == null ? 0 : overdraft.bytes);
        tight = usedBytes > maxBytes / 2;
        exhausted = usedBytes - waitingBytes > 2 * maxBytes;
        waitingCount = waiting.size();
    }

    /** The memory of one connection or request. Only for the thread of its owner. */
    public final class Lease {

        private final Executor owner;
        private final Runnable onGranted;
        private long bytes;
        private long reservedBytes;
        private long wantedBytes;
        /** Its place among those that wait; 0 if it has none. It keeps the place until it is empty, because a request may have to ask several times. */
        private long ticket;
        /** Whether it has memory or waits. Only the owner changes it, so the owner reads it without the lock. */
        private boolean active;
        private boolean isExempt;
        /** Whether its last request was for the input of a client. */
        private boolean isUpload;

        private Lease(Executor owner, Runnable onGranted) {
            this.owner = owner;
            this.onGranted = onGranted;
        }

        /** Whether it has memory, or waits for some. */
        public boolean isActive() {
            return active;
        }

        /**
         * Sets its size, or waits for that.
         *
         * @param heldBytes what is in use, and counts in any case
         * @param neededBytes that and what the owner wants to add
         * @return false if it waits
         */
        public boolean request(long heldBytes, long neededBytes) {
            return request(heldBytes, neededBytes, false);
        }

        /** As {@link #request}, for the rest of a request body or a command. */
        public boolean requestForUpload(long heldBytes, long neededBytes) {
            return request(heldBytes, neededBytes, true);
        }

        private boolean request(long heldBytes, long neededBytes, boolean forUpload) {
            if (isExempt || !active && neededBytes <= FREE_BYTES) {
                return true;
            }
            active = neededBytes > FREE_BYTES;
            synchronized (BufferBudget.this) {
                stopWaiting(this);
                isUpload = forUpload;
                boolean granted = tryResize(this, active ? neededBytes : 0);
                if (!granted) {
                    resize(this, heldBytes > FREE_BYTES ? heldBytes : 0);
                    granted = neededBytes <= heldBytes;
                }
                if (!granted) {
                    startWaiting(this, neededBytes);
                } else if (!active) {
                    ticket = 0;
                }
                onChanged();
                return granted;
            }
        }

        /** If it has to wait, it goes ahead of ordinary leases. Does nothing if it already has a place. */
        public void prioritize() {
            synchronized (BufferBudget.this) {
                ticket = ticket == 0 ? Long.MIN_VALUE + ++lastTicket : ticket;
            }
        }

        /** Grows to at least this size if that is possible at once. Otherwise it stays as it is. */
        public boolean tryGrow(long neededBytes) {
            if (isExempt || neededBytes <= FREE_BYTES) {
                return true;
            }
            synchronized (BufferBudget.this) {
                stopWaiting(this);
                isUpload = false;
                boolean granted = neededBytes <= bytes || tryResize(this, neededBytes);
                active |= granted;
                onChanged();
                return granted;
            }
        }

        /** Counts memory that is in use, whether there is room or not. Ends a wait. */
        public void hold(long heldBytes) {
            request(heldBytes, heldBytes);
        }

        /** Passes its memory on to another lease of the same thread, with the overdraft. Ends the waits of both. */
        public void moveTo(Lease other) {
            synchronized (BufferBudget.this) {
                stopWaiting(this);
                stopWaiting(other);
                long sum = bytes + other.bytes;
                resize(this, 0);
                resize(other, 0);
                overdraft = overdraft == this ? other : overdraft;
                resize(other, sum);
                other.active |= active;
                active = false;
                ticket = 0;
                onChanged();
            }
        }

        /** From here on it counts nothing and never waits, because another lease of its request covers its memory. */
        public void exempt() {
            release();
            isExempt = true;
        }

        /** Gives everything back. Ends a wait. */
        public void release() {
            hold(0);
        }
    }
}
