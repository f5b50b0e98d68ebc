package io.grapevine.disk.strong;

import io.grapevine.base.Reason;
import io.grapevine.disk.Directories;
import io.grapevine.disk.SnapshotFileWriter;
import io.grapevine.disk.Snapshots;
import io.grapevine.driver.NodeDriver;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.strong.group.Archive;
import io.grapevine.strong.state.StateScan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the strong keys that a node has given up for another group, as snapshot files without merged keys. They are named {@code <name>.abandoned.<number>}. A node
 * whose disk is missing or failing keeps the last such file in memory. Thread-safe.
 */
public final class AbandonedStates implements Archive {

    /** How many files are kept. */
    static final int KEPT = 3;
    /** The copy in memory does not count towards {@code cache.maxBytes}, so it may have only this part of that size. */
    private static final int MEMORY_DIVISOR = 4;
    private static final long MAX_MEMORY_BYTES = 256 << 20;

    private final NodeDriver driver;
    private final String cluster;
    private final @Nullable Path directory;
    private final Executor thread;
    private final String prefix;
    private volatile byte @Nullable [] copyInMemory;
    /** Spares most callers a look at the directory, which would hang with the disk. */
    private volatile boolean mayHaveFiles = true;

    /** @param directory null on a node without a disk */
    public AbandonedStates(NodeDriver driver, String cluster, @Nullable Path directory) {
        this(driver, cluster, directory, task -> Snapshots.daemon("abandoned-" + driver.name(), task).start());
    }

    /** @param thread runs tasks that block */
    public AbandonedStates(NodeDriver driver, String cluster, @Nullable Path directory, Executor thread) {
        this.driver = driver;
        this.cluster = cluster;
        this.directory = directory;
        this.thread = thread;
        this.prefix = driver.name() + ".abandoned.";
    }

    @Override
    public void keep(List<StateScan.Chunk> chunks, Consumer<String> onEnd) {
        thread.execute(() -> onEnd.accept(store(chunks)));
    }

    @Override
    public byte @Nullable [] copyInMemory() {
        return copyInMemory;
    }

    /** The files that no operator has deleted yet, the oldest first. Blocks. */
    public List<Path> files() {
        if (directory == null || !mayHaveFiles) {
            return List.of();
        }
        synchronized (this) {
            try {
                List<Path> files = numbers(directory).stream()
                        .map(number -> directory.resolve(prefix + number))
                        .toList();
                mayHaveFiles = !files.isEmpty();
                return files;
            } catch (IOException e) {
                // Snapshots report a directory that cannot be listed.
                return List.of();
            }
        }
    }

    private synchronized String store(List<StateScan.Chunk> chunks) {
        String noFile = "it has no disk.directory";
        try {
            if (directory != null) {
                mayHaveFiles = true;
                return "Its former state is set aside in " + writeFile(directory, chunks) + ", which can be restored like a backup";
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            noFile = directory + " cannot be written (" + Reason.of(e) + ")";
        }
        long limitBytes = Math.min(MAX_MEMORY_BYTES, driver.call((node, now) -> node.memoryGuard().maxBytes()) / MEMORY_DIVISOR);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (SnapshotFileWriter out = new SnapshotFileWriter(Channels.newChannel(bytes))) {
            if (!write(chunks, out, () -> out.bytes() > limitBytes)) {
                return "Its former state is lost, because " + noFile + ", and the state exceeds the " + limitBytes + " bytes that may be kept in memory";
            }
            copyInMemory = bytes.toByteArray();
            return "Its former state is set aside in memory, because " + noFile + ". Save it from GET /v1/voters/abandoned before this node restarts;"
                    + " it can be restored like a backup";
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return "Its former state is lost, because " + noFile + ", and the state cannot be kept in memory (" + Reason.of(e) + ")";
        }
    }

    private Path writeFile(Path in, List<StateScan.Chunk> chunks) throws IOException {
        NavigableSet<Long> older = numbers(in);
        Path unfinished = in.resolve(prefix + "tmp");
        Path file = in.resolve(prefix + (older.isEmpty() ? 1 : older.last() + 1));
        Files.deleteIfExists(unfinished);
        try {
            try (SnapshotFileWriter out = new SnapshotFileWriter(unfinished)) {
                write(chunks, out, () -> false);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        StrongLogDirectory.syncDirectory(in);
        for (long number : older.stream().limit(Math.max(0, older.size() + 1 - KEPT)).toList()) {
            Files.deleteIfExists(in.resolve(prefix + number));
        }
        return file;
    }

    private NavigableSet<Long> numbers(Path in) throws IOException {
        Pattern pattern = Pattern.compile(Pattern.quote(prefix) + "([1-9][0-9]{0,17})");
        return Directories.list(in).stream().map(pattern::matcher).filter(Matcher::matches)
                .map(name -> Long.valueOf(name.group(1))).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns false if the file has become too large. */
    private boolean write(List<StateScan.Chunk> chunks, SnapshotFileWriter out, BooleanSupplier isTooLarge) throws IOException {
        out.write(new Head(cluster, Math.max(0, driver.now().wallMillis()), 0, 0));
        for (StateScan.Chunk chunk : chunks) {
            if (!StrongBlocks.write(driver.now(), chunk, out, isTooLarge)) {
                return false;
            }
        }
        out.finish(0, driver.call((node, now) -> node.map().hlc().last()));
        return !isTooLarge.getAsBoolean();
    }
}
