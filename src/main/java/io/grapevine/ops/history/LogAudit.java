package io.grapevine.ops.history;

import io.grapevine.base.merkle.HashTree;
import io.grapevine.base.merkle.TreeHasher;
import io.grapevine.ops.history.AuditReport.Comparison;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the files of a log, and proves what is in them. Also while the node runs. Not thread-safe; blocks. */
public final class LogAudit {

    private final LogFiles files;
    private final TreeHasher hasher = new TreeHasher();
    private final HashTree<IOException> tree;
    private final PublicKey key;
    private final Checkpoint checkpoint;
    /** The number of the first file of records, before the checkpoint was read: that one counts the record which says that earlier files were deleted. */
    private final long firstPart;

    private LogAudit(LogFiles files, PublicKey key, Checkpoint checkpoint, long firstPart) {
        this.files = files;
        this.tree = new LogReader(files).tree(hasher);
        this.key = key;
        this.checkpoint = checkpoint;
        this.firstPart = firstPart;
    }

    /** An audit that can go on, or the damage that prevents it. */
    public record Opening(@Nullable LogAudit audit, @Nullable Damage damage) {}

    /**
     * Reads the checkpoint of a log.
     *
     * @param trusted the public key of the log, from elsewhere; null to use the one beside the log
     * @throws IOException if this is no directory of a log, or it cannot be read; the message is for people
     */
    public static Opening open(Path directory, @Nullable PublicKey trusted) throws IOException {
        LogFiles files = new LogFiles(directory);
        if (!Files.isDirectory(directory) || !Files.exists(files.checkpoint()) && !Files.exists(files.format()) && !Files.exists(files.records())) {
            throw new IOException(directory + " has no audit log");
        }
        String format = text(files.format());
        if (!LogFiles.FORMAT.equals(format)) {
            if (format != null && format.matches("[1-9][0-9]{0,8}\n")) {
                throw new IOException(directory + " has a log in the format " + format.strip() + "; this release knows 1");
            }
            return new Opening(null, missingOr(format, "format", "is not the number of the format"));
        }
        String keyText = text(files.publicKey());
        PublicKey key;
        try {
            key = PublicKey.parse(keyText == null ? "" : keyText.strip());
        } catch (IllegalArgumentException e) {
            key = null;
        }
        if (key == null || !(key + "\n").equals(keyText) || trusted != null && !trusted.toString().equals(key.toString())) {
            return new Opening(null, missingOr(keyText, "key.pub", key != null && trusted != null ? "is another key than the given one" : "is damaged"));
        }
        String privateText = text(files.privateKey());
        if (privateText != null && !isPrivateKey(privateText, key)) {
            return new Opening(null, new Damage("key", 0, "is not the private part of key.pub"));
        }
        long firstPart = files.firstPart();
        String note = text(files.checkpoint());
        try {
            Checkpoint checkpoint = Checkpoint.parse(note == null ? "" : note, key);
            boolean isExact = note != null && note.lines().count() == 5 && note.endsWith("\n");
            return isExact ? new Opening(new LogAudit(files, key, checkpoint, firstPart), null)
                    : new Opening(null, new Damage("checkpoint", 0, "has more than the log has signed"));
        } catch (IllegalArgumentException e) {
            return new Opening(null, missingOr(note, "checkpoint", "is damaged: " + e.getMessage()));
        }
    }

    private static boolean isPrivateKey(String text, PublicKey key) {
        try {
            return (SigningKey.parse(text.strip(), key).text() + "\n").equals(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Damage missingOr(@Nullable String text, String file, String what) {
        return new Damage(file, 0, text == null ? "is missing" : what);
    }

    /** The bytes of a small file, one character for each that is not UTF-8; null if there is none. */
    private static @Nullable String text(Path file) throws IOException {
        try {
            return new String(LogFiles.read(file, 0, Checkpoint.MAX_BYTES), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** The name of the log. */
    public String name() {
        return key.name();
    }

    public PublicKey publicKey() {
        return key;
    }

    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Compares all files with what was signed. */
    public AuditReport check() throws IOException {
        RecordCheck records = new RecordCheck(files, checkpoint, tree, hasher, firstPart);
        Damage damage = unlessMissing(records::check);
        if (damage == null) {
            damage = checkHashes(records);
        } else if (files.firstPart() > firstPart) {
            // The node has just deleted old records. Its newest checkpoint counts the one that says so.
            Opening newer = open(files.directory(), key);
            if (newer.audit != null) {
                return newer.audit.check();
            }
            damage = newer.damage;
        }
        List<Gap> gaps = new ArrayList<>(records.gaps());
        long failedMillis = Outage.sinceMillis(files);
        if (failedMillis > 0) {
            gaps.add(Gap.open(checkpoint.size(), failedMillis));
        }
        return new AuditReport(key.name(), key.toString(), checkpoint.size(), checkpoint.rootHash(), records.firstFile() * LogFiles.PER_FILE,
                records.missing(), gaps, records.unsignedBytes(), records.kills(), damage);
    }

    /** The node may delete old files meanwhile, which {@link RecordCheck} has compared with their hashes already. */
    private @Nullable Damage checkHashes(RecordCheck records) throws IOException {
        long first;
        Damage damage;
        do {
            first = Math.max(records.firstFile(), files.firstPart());
            HashCheck hashes = new HashCheck(files, checkpoint, tree, hasher, first, records.hasStopped());
            damage = unlessMissing(hashes::check);
        } while (damage != null && files.firstPart() > first);
        return damage;
    }

    private interface Check {
        @Nullable Damage run() throws IOException;
    }

    /** A file that is gone when it is opened is damage, too. */
    private @Nullable Damage unlessMissing(Check check) throws IOException {
        try {
            return check.run();
        } catch (NoSuchFileException e) {
            return new Damage(files.directory().relativize(Path.of(e.getFile())).toString(), 0, "is missing");
        }
    }

    /** Finds out whether the log still begins with what an earlier checkpoint has signed. */
    public Comparison compare(Checkpoint earlier) throws IOException {
        if (earlier.size() > checkpoint.size()) {
            return Comparison.DIFFERENT;
        }
        try {
            return Arrays.equals(tree.root(earlier.size()), earlier.root()) ? Comparison.CONTAINED : Comparison.DIFFERENT;
        } catch (NoSuchFileException e) {
            return Comparison.TOO_OLD;
        }
    }

    /**
     * Proves that a record is in the log, in the format of c2sp.org/tlog-proof. Its extra data is the record itself.
     *
     * @throws IOException if the log does not have it; the message is for people
     */
    public String prove(long index) throws IOException {
        if (index < 0 || index >= checkpoint.size()) {
            throw new IOException("the log has no record " + index + "; " + (checkpoint.size() == 0 ? "it is empty" : "allowed: 0 to " + (checkpoint.size() - 1)));
        }
        Path file = LogFiles.numbered(files.records(), index / LogFiles.PER_FILE);
        if (!Files.exists(file)) {
            throw new IOException("the record " + index + " was deleted because of its age");
        }
        RecordReader reader = new RecordReader(Files.readAllBytes(file));
        for (long i = 0; i <= index % LogFiles.PER_FILE; i++) {
            if (!reader.next()) {
                throw new IOException(file + " is damaged");
            }
        }
        List<byte[]> proof = tree.proof(index, checkpoint.size());
        if (!HashTree.isProven(index, checkpoint.size(), reader.leaf(hasher), proof, checkpoint.root(), hasher)) {
            throw new IOException("the record " + index + " is not what was signed");
        }
        Base64.Encoder base64 = Base64.getEncoder();
        StringBuilder text = new StringBuilder("c2sp.org/tlog-proof@v1\nextra ")
                .append(base64.encodeToString(reader.json().getBytes(StandardCharsets.UTF_8))).append("\nindex ").append(index).append('\n');
        proof.forEach(hash -> text.append(base64.encodeToString(hash)).append('\n'));
        return text.append('\n').append(checkpoint.note()).toString();
    }
}
