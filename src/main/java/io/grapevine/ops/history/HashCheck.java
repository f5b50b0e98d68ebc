package io.grapevine.ops.history;

import io.grapevine.base.merkle.HashTree;
import io.grapevine.base.merkle.TreeHasher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Compares the hashes of a log with each other and with its checkpoint, once the records are known to fit the lowest ones. Not thread-safe; blocks. */
final class HashCheck {

    private final LogFiles files;
    private final Checkpoint checkpoint;
    private final HashTree<IOException> tree;
    private final TreeHasher hasher;
    private final long firstFile;
    private final boolean hasStopped;

    /**
     * @param firstFile the first file of the lowest level that is there
     * @param hasStopped whether nothing may stand behind what was signed
     */
    HashCheck(LogFiles files, Checkpoint checkpoint, HashTree<IOException> tree, TreeHasher hasher, long firstFile, boolean hasStopped) {
        this.files = files;
        this.checkpoint = checkpoint;
        this.tree = tree;
        this.hasher = hasher;
        this.firstFile = firstFile;
        this.hasStopped = hasStopped;
    }

    @Nullable Damage check() throws IOException {
        for (int level = 0; level < LogFiles.LEVELS; level++) {
            Damage damage = checkLevel(level, checkpoint.size() >>> 8 * level);
            if (damage != null) {
                return damage;
            }
        }
        return Arrays.equals(tree.root(checkpoint.size()), checkpoint.root()) ? null
                : new Damage("checkpoint", 0, "is that of other records: the log was rewritten");
    }

    private @Nullable Damage checkLevel(int level, long count) throws IOException {
        long fileCount = (count + LogFiles.PER_FILE - 1) / LogFiles.PER_FILE;
        SortedSet<Long> there = LogFiles.numbers(files.hashes(level));
        if (hasStopped && !there.isEmpty() && there.last() >= fileCount) {
            return new Damage(name(level, there.last()), 0, "was added");
        }
        for (long file = level == 0 ? firstFile : 0; file < fileCount; file++) {
            Path path = LogFiles.numbered(files.hashes(level), file);
            if (!there.contains(file)) {
                return new Damage(name(level, file), 0, "is missing");
            }
            int expected = (int) Math.min(LogFiles.PER_FILE, count - file * LogFiles.PER_FILE) * TreeHasher.BYTES;
            byte[] hashes = Files.readAllBytes(path);
            Damage wrong = level == 0 ? null : compareWithLower(level, file, hashes, expected / TreeHasher.BYTES);
            if (wrong != null) {
                return wrong;
            }
            if (hashes.length < expected) {
                return new Damage(name(level, file), hashes.length, "the file ends too early");
            }
            if (hashes.length > expected && (hasStopped || expected == LogFiles.PER_FILE * TreeHasher.BYTES)) {
                return new Damage(name(level, file), expected, hashes.length - expected + " bytes were added");
            }
        }
        return null;
    }

    private @Nullable Damage compareWithLower(int level, long file, byte[] hashes, int count) throws IOException {
        long firstKnown = level == 1 ? firstFile * LogFiles.TILE : 0;
        for (int i = (int) Math.max(0, Math.min(count, firstKnown - file * LogFiles.PER_FILE)); i < count; i++) {
            long number = file * LogFiles.PER_FILE + i;
            byte[] tile = LogFiles.read(LogFiles.numbered(files.hashes(level - 1), number / LogFiles.TILE),
                    number % LogFiles.TILE * LogFiles.TILE * TreeHasher.BYTES, LogFiles.TILE * TreeHasher.BYTES);
            byte[] root = hasher.root(tile, 0, LogFiles.TILE);
            int different = Arrays.mismatch(root, 0, TreeHasher.BYTES, hashes, Math.min(hashes.length, i * TreeHasher.BYTES),
                    Math.min(hashes.length, (i + 1) * TreeHasher.BYTES));
            if (different >= 0) {
                // Where the records are deleted, nothing but the checkpoint tells which of the two is right.
                boolean isLower = level == 2 && number < firstFile && Arrays.equals(tree.root(checkpoint.size()), checkpoint.root());
                return isLower ? new Damage(name(1, number / LogFiles.TILE), number % LogFiles.TILE * LogFiles.TILE * TreeHasher.BYTES,
                        "one of the 256 hashes from here on is not what was signed")
                        : new Damage(name(level, file), (long) i * TreeHasher.BYTES + different, "a hash is not that of the tile below");
            }
        }
        return null;
    }

    private static String name(int level, long file) {
        return "hashes/" + level + '/' + LogFiles.name(file);
    }
}
