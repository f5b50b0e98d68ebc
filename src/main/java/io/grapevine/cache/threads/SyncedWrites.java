package io.grapevine.cache.threads;

import io.grapevine.driver.NodeDriver;
import io.grapevine.replication.SyncWait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets threads wait until the other nodes show what they have written ("Writes" in docs/CONCEPTS.md). Safe for use by any thread. */
public final class SyncedWrites {

    private static final long LOOK_NANOS = 100_000_000;

    private final NodeDriver driver;
    /** For threads inside of a {@link #call}: what its end waits for. Not static, because such a call may write to another node, too. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Deque<SyncWait>> calls = new ThreadLocal<>();

    public SyncedWrites(NodeDriver driver) {
        this.driver = driver;
    }

    /** Whether this thread is inside of a {@link #call}. */
    public boolean isInCall() {
        return calls.get() != null;
    }

    /** Makes writes and waits for them. Calls inside of this one do not wait: it does, once for all. */
    public <T extends @Nullable Object> T call(Supplier<T> writes) {
        Deque<SyncWait> outer = calls.get();
        if (outer != null) {
            return call(writes, outer);
        }
        Deque<SyncWait> written = new ArrayDeque<>();
        List<T> result = new ArrayList<>(1);
        calls.set(written);
        try {
            driver.syncWait(() -> result.add(call(writes, written)));
        } finally {
            calls.remove();
            written.forEach(this::await);
        }
        return result.get(0);
    }

    /** Each call notes its own writes: a peer that has not acknowledged the first one of many after a while counts as late. */
    private <T extends @Nullable Object> T call(Supplier<T> writes, Deque<SyncWait> written) {
        try {
            return writes.get();
        } finally {
            SyncWait last = driver.takeSyncWait();
            if (last != null) {
                for (SyncWait first = written.peek(); first != null && first.isDone(); first = written.peek()) {
                    written.remove();
                }
                written.add(last);
            }
        }
    }

    /** An interrupted thread does not wait: the writes are made, and go on to spread. */
    private void await(SyncWait written) {
        Thread thread = Thread.currentThread();
        if (written.whenDone(() -> LockSupport.unpark(thread))) {
            while (!written.isDone() && !driver.hasEnded() && !thread.isInterrupted()) {
                LockSupport.parkNanos(this, LOOK_NANOS);
            }
        }
    }
}
