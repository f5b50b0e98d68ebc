package io.grapevine.ops.history;

import io.grapevine.base.merkle.HashTree;
import io.grapevine.base.merkle.TreeHasher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Compares the records of a log with their hashes, and the indexes with the records. Not thread-safe; blocks. */
final class RecordCheck {

    /** How the first record of a run begins. */
    private static final List<byte[]> RUN_HEADS = List.of(head("start"), head(Gap.OP));

    private final LogFiles files;
    private final Checkpoint checkpoint;
    private final HashTree<IOException> tree;
    private final TreeHasher hasher;
    private final long firstPart;
    private long firstFile;
    private long prunedBefore;
    private long missing;
    private final List<Gap> gaps = new ArrayList<>();
    private long unsignedBytes;
    private long kills;
    private boolean started;
    private boolean stopped;

    /** @param firstPart the number of the first file of records, before the checkpoint was read */
    RecordCheck(LogFiles files, Checkpoint checkpoint, HashTree<IOException> tree, TreeHasher hasher, long firstPart) {
        this.files = files;
        this.checkpoint = checkpoint;
        this.tree = tree;
        this.hasher = hasher;
        this.firstPart = firstPart;
    }

    private static byte[] head(String operation) {
        return ("{\"op\":\"" + operation + '"').getBytes(StandardCharsets.US_ASCII);
    }

    /** The number of the first file that was not deleted because of its age. */
    long firstFile() {
        return firstFile;
    }

    long missing() {
        return missing;
    }

    /** What else is known about these. */
    List<Gap> gaps() {
        return gaps;
    }

    long unsignedBytes() {
        return unsignedBytes;
    }

    long kills() {
        return kills;
    }

    /** Whether the node has signed all that it wrote, so that nothing may stand behind that. */
    boolean hasStopped() {
        return stopped;
    }

    @Nullable Damage check() throws IOException {
        long size = checkpoint.size();
        long fileCount = (size + LogFiles.PER_FILE - 1) / LogFiles.PER_FILE;
        SortedSet<Long> there = LogFiles.numbers(files.records());
        firstFile = firstPart < fileCount ? firstPart : 0;
        for (long file = firstFile; file < fileCount; file++) {
            Damage damage = there.contains(file) ? checkFile(file, (int) Math.min(LogFiles.PER_FILE, size - file * LogFiles.PER_FILE))
                    : new Damage(name(file), 0, "is missing");
            if (damage != null) {
                return damage;
            }
        }
        if (prunedBefore < firstFile * LogFiles.PER_FILE) {
            return new Damage(name(0), 0, "is missing, and the log does not say that it was deleted because of its age");
        }
        if (hasStopped() && !there.isEmpty() && there.last() >= fileCount) {
            byte[] next = LogFiles.read(LogFiles.numbered(files.records(), there.last()), 0, LogWriter.MAX_RECORD_BYTES);
            stopped = size % LogFiles.PER_FILE != 0 || there.last() > fileCount || !isNextRun(next, 0);
            if (stopped) {
                return new Damage(name(there.last()), 0, "was added");
            }
        }
        return checkIndexes(size / LogFiles.PER_FILE);
    }

    private @Nullable Damage checkIndexes(long complete) throws IOException {
        SortedSet<Long> there = LogFiles.numbers(files.indexes());
        return hasStopped() && !there.isEmpty() && there.last() >= complete ? new Damage("index/" + LogFiles.name(there.last()), 0, "was added") : null;
    }

    private static String name(long file) {
        return "records/" + LogFiles.name(file);
    }

    private @Nullable Damage checkFile(long file, int count) throws IOException {
        byte[] bytes = Files.readAllBytes(LogFiles.numbered(files.records(), file));
        Path hashFile = LogFiles.numbered(files.hashes(0), file);
        byte[] hashes = Files.exists(hashFile) ? Files.readAllBytes(hashFile) : new byte[0];
        RecordReader reader = new RecordReader(bytes);
        RecordIndex index = new RecordIndex();
        byte[] leaves = new byte[count * TreeHasher.BYTES];
        int wrong = -1;
        int wrongOffset = 0;
        for (int i = 0; i < count; i++) {
            boolean isThere = reader.next();
            if (isThere) {
                System.arraycopy(reader.leaf(hasher), 0, leaves, i * TreeHasher.BYTES, TreeHasher.BYTES);
            }
            if (wrong < 0 && (!isThere || !equal(leaves, hashes, i))) {
                wrong = i;
                wrongOffset = reader.offset();
            }
            if (!isThere) {
                return damagedRecord(file, wrong, wrongOffset);
            }
            if (wrong < 0) {
                index.set(i, reader.offset(), reader.keyHash());
                note(file * LogFiles.PER_FILE + i, reader.fields());
            }
        }
        if (wrong >= 0) {
            return isSigned(file, leaves) ? damagedHash(file, leaves, hashes, wrong) : damagedRecord(file, wrong, wrongOffset);
        }
        Damage behind = checkEnd(file, bytes, reader.end(), count == LogFiles.PER_FILE);
        return behind != null || count < LogFiles.PER_FILE ? behind : checkIndex(file, index);
    }

    private static Damage damagedRecord(long file, int number, int offset) {
        return new Damage(name(file), offset, "the record " + (file * LogFiles.PER_FILE + number) + " is not what was signed");
    }

    /** Whether the records of a file, with these hashes, are those that were signed. The hashes of the file itself may be damaged, so they are not read. */
    private boolean isSigned(long file, byte[] leaves) {
        HashTree<IOException> computed = new HashTree<>((height, number) -> root(height, number, file * LogFiles.PER_FILE, leaves), hasher);
        try {
            return Arrays.equals(computed.root(checkpoint.size()), checkpoint.root());
        } catch (IOException e) {
            return false;
        }
    }

    /** The root of a subtree, computed from the leaves that are given, and read where it has others. */
    private byte[] root(int height, long number, long first, byte[] leaves) throws IOException {
        long from = (number << height) - first;
        long to = from + (1L << height);
        int count = leaves.length / TreeHasher.BYTES;
        if (from >= 0 && to <= count) {
            return hasher.root(leaves, (int) from, 1 << height);
        } else if (to <= 0 || from >= count) {
            return tree.subtree(height, number);
        }
        return hasher.node(root(height - 1, 2 * number, first, leaves), root(height - 1, 2 * number + 1, first, leaves));
    }

    private static Damage damagedHash(long file, byte[] leaves, byte[] hashes, int wrong) {
        int offset = wrong * TreeHasher.BYTES;
        while (offset < hashes.length && hashes[offset] == leaves[offset]) {
            offset++;
        }
        return new Damage("hashes/0/" + LogFiles.name(file), offset, offset == hashes.length ? "the file ends too early" : "a hash is not that of its record");
    }

    private static boolean equal(byte[] leaves, byte[] hashes, int number) {
        int from = number * TreeHasher.BYTES;
        int to = from + TreeHasher.BYTES;
        return to <= hashes.length && Arrays.equals(leaves, from, to, hashes, from, to);
    }

    private @Nullable Damage checkEnd(long file, byte[] bytes, int end, boolean isComplete) {
        stopped &= !isNextRun(bytes, end);
        if (bytes.length > end && (isComplete || hasStopped())) {
            return new Damage(name(file), end, bytes.length - end + " bytes were added");
        }
        unsignedBytes += bytes.length - end;
        return null;
    }

    /** Whether these bytes are of a node that was started again, and has signed nothing since: its disk is full, or it was killed at once. */
    private static boolean isNextRun(byte[] bytes, int from) {
        int text = from + LogWriter.LENGTH_BYTES;
        return RUN_HEADS.stream().anyMatch(head -> text + head.length <= bytes.length && Arrays.equals(bytes, text, text + head.length, head, 0, head.length));
    }

    private @Nullable Damage checkIndex(long file, RecordIndex index) throws IOException {
        Path path = LogFiles.numbered(files.indexes(), file);
        String name = "index/" + LogFiles.name(file);
        if (!Files.exists(path)) {
            // A node whose disk is full deletes old indexes first.
            return Outage.sinceMillis(files) > 0 ? null : new Damage(name, 0, "is missing");
        }
        int offset = Arrays.mismatch(Files.readAllBytes(path), index.encode());
        return offset < 0 ? null : new Damage(name, offset, "the index is not that of the records");
    }

    private void note(long index, Map<String, String> record) {
        stopped = false;
        switch (record.getOrDefault("op", "")) {
            case "start" -> {
                kills += started ? 1 : 0;
                started = true;
            }
            case "stop" -> {
                started = false;
                stopped = true;
            }
            case Gap.OP -> {
                missing += Long.parseLong(record.getOrDefault("missing", "0"));
                gaps.add(Gap.of(index, record));
            }
            case "prune" -> prunedBefore = Math.max(prunedBefore, Long.parseLong(record.getOrDefault("before", "0")));
            default -> {
                // A write.
            }
        }
    }
}
