package io.grapevine.ops.history;

import io.grapevine.base.Reason;
import io.grapevine.base.Watchdog;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.crdt.Dot;
import io.grapevine.disk.FileIdentity;
import io.grapevine.disk.ProcessLock;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The log of all writes that a node makes to the entries of clients. A thread of its own writes and signs it once a second ({@link LogLoop}); the threads of clients
 * only hand over what they have written. Errors never stop the node.
 *
 * <p>Thread-safe.
 */
public final class WriteLog {

    /** How long a stopping node waits for the last records. */
    private static final long CLOSE_MILLIS = 5_000;

    private final LogSettings settings;
    private final LogReader reader;
    private final ProcessLock lock;
    private final LogCounters counters = new LogCounters();
    private final LogLoop loop;

    private WriteLog(LogSettings settings, LogFiles files, ProcessLock lock) throws IOException {
        this.settings = settings;
        this.lock = lock;
        this.reader = new LogReader(files);
        this.loop = new LogLoop(settings, files, counters);
    }

    /**
     * Opens the log in a directory, or begins one there. Blocks.
     *
     * @throws IOException if the directory cannot be used; the message is for people
     */
    public static WriteLog open(LogSettings settings) throws IOException {
        LogFiles files = new LogFiles(settings.directory());
        ProcessLock lock = LogDirectory.lock(files);
        try {
            return new WriteLog(settings, files, lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Checks without changing anything whether a node can log there. Blocks. */
    public static void check(LogSettings settings) throws IOException {
        LogDirectory.check(new LogFiles(settings.directory()), settings.name());
    }

    /** Says who wrote the log in a directory, if there is one. Changes nothing. Blocks. */
    public static List<FileIdentity> identify(Path directory) throws IOException {
        return LogDirectory.identify(new LogFiles(directory));
    }

    /** Begins to log the writes of a node. */
    public void start(NodeDriver node) {
        CallerName.want();
        IOException unlocked = lock.trouble();
        if (unlocked != null) {
            node.report(new NodeEvent(NodeEvent.Level.WARN, "log-unlocked", "files in " + settings.directory() + " cannot be locked (" + Reason.of(unlocked)
                    + "): another process could write there"));
        }
        node.report(new NodeEvent(NodeEvent.Level.INFO, "log-opened", "the writes of this node are logged in " + settings.directory() + ", which has "
                + loop.state().size() + " records; its public key is " + loop.publicKey()));
        loop.start(node);
    }

    /** Writes and signs the last records, within a limited time. Blocks. */
    public void close() {
        // A thread that the disk holds up may still write later, so nobody else may use the directory before this process ends.
        if (loop.end(CLOSE_MILLIS)) {
            lock.close();
        }
    }

    /** Reports a disk that hangs. To be called every {@link Watchdog#TICK_MILLIS}. */
    public void checkProgress(long nodeNanos) {
        loop.checkProgress(nodeNanos);
    }

    public LogCounters counters() {
        return counters;
    }

    // ---- reads

    /** The key that signs the log. */
    public PublicKey publicKey() {
        return loop.publicKey();
    }

    /** The last signed state. */
    public Checkpoint checkpoint() {
        return loop.state().checkpoint();
    }

    /**
     * A part of the log, with the name that c2sp.org/tlog-tiles gives it behind {@code tile/}. Blocks.
     *
     * @return null if the log does not have it
     */
    public byte @Nullable [] tile(String path) throws IOException {
        TilePath tile = TilePath.parse(path);
        return tile == null ? null : reader.tile(loop.state(), tile);
    }

    /** Completes when all writes are signed that were made before. If the log cannot be written, it completes all the same. */
    public CompletableFuture<?> signed() {
        return loop.signed();
    }

    /**
     * What this node did to a key of database 0, the newest first. Blocks.
     *
     * @param key its text
     * @param beforeClock only records with a lower clock
     */
    public List<HistoryRecord> history(String key, long beforeClock, int limit) throws IOException {
        return reader.history(loop.state(), key, beforeClock, limit);
    }

    /** A value that was put. */
    public record LoggedValue(Dot dot, String sha256) {}

    /** The last part of the log before this one; -1 if there is none. Each part has up to 65,536 records. Blocks. */
    public long partBefore(long part) throws IOException {
        return reader.partBefore(loop.state(), part);
    }

    /** The hashes of all values that a part of the log has. None if it was just deleted because of its age. Blocks. */
    public List<LoggedValue> values(long part) throws IOException {
        return reader.values(loop.state(), part);
    }

    /** The records about writes that are missing in the log, the newest first. Their clock is that of the last write that is missing. Blocks. */
    public List<HistoryRecord> gaps(long beforeClock, int limit) throws IOException {
        return reader.gaps(loop.state(), beforeClock, limit);
    }
}
