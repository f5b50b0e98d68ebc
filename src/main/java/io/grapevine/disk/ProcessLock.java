package io.grapevine.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that only one process uses some files, such as the snapshots of a node's name. The kernel releases the lock
 * when the process ends, however it ends. The locked file is never removed, because another process might have locked
 * it by then.
 *
 * <p>Some file systems have no locks, and a full one has no room for the file. The node then goes on without a lock,
 * and reports it.
 */
public final class ProcessLock {

    private static final int MAX_ATTEMPTS = 500;
    private static final long RETRY_NANOS = 10_000_000;
    /** The locks of this process. Their files must not be probed: closing any descriptor of a file releases its POSIX lock. */
    private static final Map<FileChannel, Path> HELD = new ConcurrentHashMap<>();

    private final @Nullable FileChannel channel;
    private final @Nullable IOException trouble;

    private ProcessLock(@Nullable FileChannel channel, @Nullable IOException trouble) {
        this.channel = channel;
        this.trouble = trouble;
    }

    /**
     * @param file the file to lock; created if necessary
     * @return null if another process has the lock
     */
    public static @Nullable ProcessLock take(Path file) {
        synchronized (ProcessLock.class) {
            FileChannel channel = null;
            try {
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                    if (channel.tryLock() != null) {
                        HELD.put(channel, file.toRealPath());
                        return new ProcessLock(channel, null);
                    }
                    if (isLockedExclusively(channel)) {
                        break;
                    }
                    // Another process is in isHeld(), and has a shared lock for a moment.
                    LockSupport.parkNanos(RETRY_NANOS);
                }
                close(channel);
                return null;
            } catch (OverlappingFileLockException e) {
                // Do not close the channel: that would release the lock that this process holds through another channel.
                return null;
            } catch (IOException e) {
                close(channel);
                return new ProcessLock(null, e);
            }
        }
    }

    /** Whether this or another process is known to hold the lock. Creates no file. */
    static boolean isHeld(Path file) {
        synchronized (ProcessLock.class) {
            FileChannel channel = null;
            try {
                if (HELD.containsValue(file.toRealPath())) {
                    return true;
                }
                channel = FileChannel.open(file, StandardOpenOption.READ);
                boolean isLocked = isLockedExclusively(channel);
                close(channel);
                return isLocked;
            } catch (OverlappingFileLockException e) {
                // A node in another class loader holds it. The channel stays open, as in take().
                return true;
            } catch (IOException e) {
                close(channel);
                return false;
            }
        }
    }

    private static boolean isLockedExclusively(FileChannel channel) throws IOException {
        try (FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return shared == null;
        }
    }

    /** Why there is no lock; null if there is one. */
    public @Nullable IOException trouble() {
        return trouble;
    }

    /** Releases the lock. */
    public void close() {
        close(channel);
    }

    private static void close(@Nullable FileChannel channel) {
        try {
            if (channel != null) {
                HELD.remove(channel);
                channel.close();
            }
        } catch (IOException e) {
            // Nothing was written through it, and it is closed when the process ends.
        }
    }
}
