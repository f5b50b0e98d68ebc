package io.grapevine.ops.history;

import io.grapevine.base.Reason;
import io.grapevine.base.Watchdog;
import io.grapevine.driver.LogContext;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes and signs the records of a log, in a thread of its own. If that fails, it tries again every second, and keeps what it has not signed in memory, up to a
 * limit.
 *
 * <p>Methods that are not private are thread-safe.
 */
final class LogLoop {

    private static final long SIGN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PRUNE_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_WRITES = 1 << 17;
    /** So much may wait in the queue, and as much that was taken from it. */
    private static final long MAX_BYTES = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final LogSettings settings;
    private final LogFiles files;
    private final LogCounters counters;
    private final WriteQueue queue;
    private final Thread thread;
    private final ConcurrentLinkedQueue<CompletableFuture<LogState>> waiting = new ConcurrentLinkedQueue<>();
    private volatile SigningKey key;
    private volatile LogState state;
    private volatile boolean ending;
    /** Whether the thread has not begun, or is about to end. */
    private volatile boolean isIdle = true;
    private @Nullable NodeDriver driver;

    // ---- only for the thread of the log
    private @Nullable LogWriter writer;
    private final UnsignedRecords unsigned = new UnsignedRecords();
    private long nextSignNanos = System.nanoTime();
    private long nextPruneNanos = System.nanoTime();
    private long pruneBefore;
    /** All writes before this time are signed. */
    private long signedMillis = System.currentTimeMillis();
    /** Whether the files say that the log cannot be written. */
    private boolean saysOutage;
    private @Nullable String damage;

    /** Opens the log, or begins one. Blocks. */
    LogLoop(LogSettings settings, LogFiles files, LogCounters counters) throws IOException {
        this.settings = settings;
        this.files = files;
        this.counters = counters;
        this.thread = new Thread(() -> LogContext.of(settings.node(), this::run), "write-log");
        thread.setDaemon(true);
        this.queue = new WriteQueue(MAX_WRITES, MAX_BYTES, settings.refuses(), () -> LockSupport.unpark(thread));
        LogWriter opened;
        try {
            key = LogDirectory.open(files, settings.name());
            opened = LogWriter.open(files, key);
        } catch (DamagedLogException e) {
            key = beginAgain(e);
            opened = reopen();
        }
        writer = opened;
        state = opened.state();
    }

    /** Takes the writes of a node from now on. */
    void start(NodeDriver node) {
        driver = node;
        long nowMillis = System.currentTimeMillis();
        long failedMillis = Outage.sinceMillis(files);
        if (failedMillis > 0) {
            saysOutage = true;
            queue.add(LoggedWrite.gap(failedMillis, Gap.clock(failedMillis), Gap.clock(nowMillis), 0));
        }
        queue.add(LoggedWrite.ofLog(LoggedWrite.Kind.START, nowMillis, 0));
        node.run((core, now) -> core.map().setWriteObserver(queue));
        if (damage == null && state.size() == 0) {
            damage = LogDirectory.untold(files);
        }
        if (damage != null) {
            report(NodeEvent.Level.ALARM, "log-damaged", damage);
        }
        isIdle = false;
        thread.start();
    }

    /** Writes and signs the last records, within a limited time. Blocks. Returns false if the disk still holds up the thread then. */
    boolean end(long millis) {
        NodeDriver node = driver;
        if (node != null) {
            node.run((core, now) -> core.map().setWriteObserver(null));
            ending = true;
            LockSupport.unpark(thread);
            try {
                thread.join(millis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        } else {
            closeWriter();
        }
        return !thread.isAlive();
    }

    PublicKey publicKey() {
        return key.publicKey();
    }

    /** The last signed state. */
    LogState state() {
        return state;
    }

    /** See {@link WriteLog#signed}. */
    CompletableFuture<?> signed() {
        CompletableFuture<LogState> signed = new CompletableFuture<>();
        waiting.add(signed);
        LockSupport.unpark(thread);
        if (isIdle) {
            signed.complete(state);
        }
        return signed;
    }

    /** See {@link WriteLog#checkProgress}. */
    void checkProgress(long nodeNanos) {
        if (isIdle || !counters.watchdog.onTick(nodeNanos) || counters.failing) {
            return;
        }
        String disk = "the disk of " + settings.directory();
        if (counters.watchdog.isStalled()) {
            report(NodeEvent.Level.ALARM, "log-failed", "the audit log cannot be written, because " + disk
                    + " has not answered for " + Watchdog.STALL_SECONDS + " s");
        } else {
            report(NodeEvent.Level.INFO, "log-again", disk + " answers again");
        }
    }

    // ---- the thread

    private void run() {
        boolean last = false;
        while (!last) {
            counters.watchdog.onProgress();
            last = ending;
            List<CompletableFuture<LogState>> asking = takeWaiting();
            long nanos = System.nanoTime();
            boolean due = last || nanos - nextSignNanos >= 0;
            if (!counters.failing || due) {
                try {
                    long beganMillis = System.currentTimeMillis();
                    write(last, nanos);
                    if (due || !asking.isEmpty()) {
                        sign();
                        signedMillis = beganMillis;
                    }
                    endOutage();
                } catch (IOException | RuntimeException | Error e) {
                    // Whatever it is, nobody would hear of it if the thread ended: no memory, or a class that is gone because the jar was replaced.
                    onFailure(Reason.of(e));
                } catch (DamagedLogException e) {
                    onDamage(e);
                }
            }
            if (due) {
                nextSignNanos = nanos + SIGN_NANOS;
            }
            asking.forEach(one -> one.complete(state));
            if (!last && waiting.isEmpty()) {
                LockSupport.parkNanos(this, Math.max(1, nextSignNanos - System.nanoTime()));
            }
        }
        closeWriter();
        isIdle = true;
        takeWaiting().forEach(one -> one.complete(state));
    }

    private List<CompletableFuture<LogState>> takeWaiting() {
        List<CompletableFuture<LogState>> asking = new ArrayList<>();
        for (CompletableFuture<LogState> next = waiting.poll(); next != null; next = waiting.poll()) {
            asking.add(next);
        }
        return asking;
    }

    /** Writes all that clients have done until now. */
    private void write(boolean last, long nanos) throws IOException, DamagedLogException {
        LogWriter open = writer;
        if (open == null) {
            open = LogWriter.open(files, key);
            writer = open;
        }
        boolean fails = counters.failing;
        if (fails || nanos - nextPruneNanos >= 0) {
            nextPruneNanos = nanos + PRUNE_NANOS;
            prune(fails);
        }
        // What a failure has left comes first.
        writeAll(open);
        if (fails && pruneBefore > 0) {
            // That makes room on a full disk, which all others need.
            sign();
        }
        unsigned.takeFrom(queue);
        writeAll(open);
        if (last) {
            unsigned.add(LoggedWrite.ofLog(LoggedWrite.Kind.STOP, System.currentTimeMillis(), 0));
        }
        writeAll(open);
    }

    private void prune(boolean fails) throws IOException {
        long nowMillis = System.currentTimeMillis();
        long before = Retention.firstToKeep(files, state.size(), nowMillis - settings.keepMillis());
        if (before > pruneBefore) {
            unsigned.add(LoggedWrite.ofLog(LoggedWrite.Kind.PRUNE, nowMillis, before));
            pruneBefore = before;
        }
        if (fails) {
            Retention.makeRoom(files, pruneBefore);
        }
    }

    private void writeAll(LogWriter open) throws IOException, DamagedLogException {
        while (!unsigned.writeTo(open)) {
            sign();
        }
    }

    private void sign() throws IOException {
        LogWriter open = writer;
        if (open != null && !unsigned.isEmpty()) {
            state = open.sign();
            counters.watchdog.onProgress();
            counters.records.add(unsigned.count());
            counters.missing.add(unsigned.missing());
            unsigned.clear();
            if (pruneBefore > 0) {
                Retention.delete(files, pruneBefore);
                pruneBefore = 0;
            }
        }
    }

    private void endOutage() throws IOException {
        if (saysOutage && unsigned.isEmpty()) {
            Outage.end(files);
            saysOutage = false;
        }
        if (counters.failing) {
            counters.failing = false;
            queue.setFailing(false);
            report(NodeEvent.Level.INFO, "log-again", "the log in " + settings.directory() + " is written again");
        }
    }

    private void onFailure(String why) {
        closeWriter();
        if (!counters.failing) {
            counters.failing = true;
            queue.setFailing(true);
            Outage.begin(files, signedMillis);
            saysOutage = true;
            report(NodeEvent.Level.ALARM, "log-failed", "the audit log cannot be written to " + settings.directory() + " (" + why
                    + "); the node tries again every second. " + (settings.refuses() ? "Clients cannot write until then"
                            : "Clients can still write. If the failure lasts, their writes will be missing from the log, which records the gap"));
        }
    }

    private void onDamage(DamagedLogException e) {
        closeWriter();
        // The files that were too old are not those of the next log.
        pruneBefore = 0;
        try {
            key = beginAgain(e);
            state = reopen().state();
            report(NodeEvent.Level.ALARM, "log-damaged", String.valueOf(damage));
        } catch (IOException failure) {
            onFailure(Reason.of(failure));
        }
    }

    /** Moves the damaged files away, and begins a log. */
    private SigningKey beginAgain(DamagedLogException e) throws IOException {
        Path aside = LogDirectory.setAside(files, System.currentTimeMillis());
        damage = "the audit log was damaged outside of this node: " + e.getMessage() + ". It was moved to " + aside
                + "; run 'grapevine audit' on it for details. A new log begins";
        return LogDirectory.create(files, settings.name());
    }

    private LogWriter reopen() throws IOException {
        try {
            LogWriter opened = LogWriter.open(files, key);
            writer = opened;
            return opened;
        } catch (DamagedLogException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void closeWriter() {
        unsigned.rewind();
        LogWriter open = writer;
        writer = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            // All that counts is signed, and on the disk.
        }
    }

    private void report(NodeEvent.Level level, String kind, String text) {
        if (driver != null) {
            driver.report(new NodeEvent(level, kind, text));
        }
    }
}
