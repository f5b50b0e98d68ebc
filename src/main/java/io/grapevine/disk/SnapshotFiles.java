package io.grapevine.disk;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's snapshot files in a directory. {@code <name>.<generation>.snapshot} are the snapshots; the highest
 * generation is the newest. {@code <name>.<generation>.changes} continues a snapshot, and is removed with it.
 * {@code <name>.snapshot.tmp} is being written. {@code <name>.snapshot.lock} is empty, and
 * locked by the process that uses the files. Other files in the directory are not touched.
 *
 * <p>There are never more than {@link #MOST} snapshots and the one that is being written, whatever fails. Not
 * thread-safe.
 */
public final class SnapshotFiles {

    /** How many snapshots are kept. If the newest is damaged, the one before is loaded. */
    static final int KEPT = 2;
    /** The most files: those that are kept, the {@link #spared} one, and one that could not be removed. */
    static final int MOST = KEPT + 2;

    private static final String SNAPSHOT_SUFFIX = ".snapshot";
    private static final String CHANGES_SUFFIX = ".changes";
    private static final String OWN_SUFFIX = ".snapshot.own";

    private final Path directory;
    private final Path unfinished;
    private final String name;
    private final Set<Path> skipped = new HashSet<>();
    /** Those of the skipped files that are damaged. */
    private final Set<Path> damaged = new HashSet<>();
    private @Nullable Path loaded;
    /** The newest snapshot of this run. */
    private @Nullable Path published;
    private boolean begun;
    /**
     * The newest file from before this run, if it may be valid but could not be loaded. It is kept until the run ends.
     */
    private @Nullable Path spared;
    private Consumer<Path> beforePublish = file -> {};

    public SnapshotFiles(Path directory, String name) {
        this.directory = directory;
        this.name = name;
        this.unfinished = directory.resolve(name + ".snapshot.tmp");
    }

    private record Generation(long number, Path file) {}

    /** Creates the directory if necessary, and checks the rights to it. */
    void prepare() throws IOException {
        NodeDirectory.prepare(directory);
    }

    /** The file that a process must lock before it writes here. */
    Path lock() {
        return directory.resolve(name + ".snapshot.lock");
    }

    /** Another file of this node. */
    public Path withSuffix(String suffix) {
        return directory.resolve(name + suffix);
    }

    /** The directory of the Raft log. */
    public Path log() {
        return withSuffix(".strong");
    }

    /** A backup whose strong keys the cluster has not restored yet. */
    public Path restoring() {
        return withSuffix(".restoring");
    }

    /** Sets a listener that gets each finished snapshot while it still has its temporary name. */
    void beforePublish(Consumer<Path> listener) {
        beforePublish = listener;
    }

    /** The file for the snapshot that is being written. */
    public Path unfinished() {
        return unfinished;
    }

    /** Whether this node has written strong keys to this directory. If not, a snapshot that has some is a backup. */
    public boolean hasOwnStrongKeys() {
        return Files.exists(withSuffix(OWN_SUFFIX));
    }

    /** To be called before a snapshot with strong keys is published, which syncs the directory. */
    void markOwnStrongKeys() throws IOException {
        if (!hasOwnStrongKeys()) {
            Files.createFile(withSuffix(OWN_SUFFIX));
        }
    }

    public List<Path> newestFirst() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Generation generation : generations()) {
            files.add(generation.file);
        }
        return files;
    }

    /** The file with the changes since a snapshot, which may not exist. */
    static Path changesOf(Path snapshot) {
        String file = String.valueOf(snapshot.getFileName());
        return snapshot.resolveSibling(file.substring(0, file.lastIndexOf('.')) + CHANGES_SUFFIX);
    }

    /** The files with the changes of all snapshots. */
    public List<Path> changeFiles() throws IOException {
        return generations(CHANGES_SUFFIX).stream().map(Generation::file).toList();
    }

    /** The name that {@link #publish} will give to the finished file. */
    Path next() throws IOException {
        List<Generation> before = generations();
        return withSuffix("." + (before.isEmpty() ? 1 : before.get(0).number + 1) + SNAPSHOT_SUFFIX);
    }

    /**
     * Notes that this run could not load a file. Other files are kept rather than this one.
     *
     * @param isDamaged whether the file is useless
     */
    void onSkipped(Path file, boolean isDamaged) {
        skipped.add(file);
        if (isDamaged) {
            damaged.add(file);
        }
    }

    /**
     * Renames the snapshots of other clusters that are older than the loaded one, so that they are never deleted. Earlier
     * releases left such files when {@code cluster} changed.
     *
     * @return the new names
     */
    List<Path> setAsideForeign(String cluster) {
        List<Path> renamed = new ArrayList<>();
        try {
            for (Path file : newestFirst().stream().dropWhile(newer -> !newer.equals(loaded)).skip(1).toList()) {
                FileIdentity identity = SnapshotReader.identify(file);
                if (identity != null && !cluster.equals(identity.cluster())) {
                    renamed.add(Files.move(file, file.resolveSibling(file.getFileName() + ".foreign")));
                }
            }
        } catch (IOException e) {
            // The node has its data, so an old file that cannot be read is no reason to stop.
        }
        return renamed;
    }

    /** Notes that this run has loaded a file. Its own snapshots contain everything from it. */
    void onLoaded(Path file) {
        loaded = file;
    }

    /**
     * Removes what another run has left, so that there is room for the next snapshot.
     *
     * @throws IOException if that fails, or there would be too many files
     */
    void makeRoom() throws IOException {
        discard();
        if (!begun) {
            spared = unloaded();
            begun = true;
        }
        try {
            removeOld(KEPT);
        } catch (IOException e) {
            if (newestFirst().size() >= MOST) {
                throw new IOException("old snapshots cannot be removed: " + Reason.of(e), e);
            }
        }
    }

    /** Keeps only the snapshot that this run has last written or loaded, if that is still there, and the spared one. */
    void removePrevious() throws IOException {
        Path current = published != null ? published : loaded;
        if (current != null && Files.exists(current)) {
            makeRoom();
            removeOld(1);
        }
    }

    private @Nullable Path unloaded() throws IOException {
        for (Path file : newestFirst()) {
            if (!damaged.contains(file)) {
                return file.equals(loaded) ? null : file;
            }
        }
        return null;
    }

    /**
     * Makes the finished file the newest snapshot, and removes old ones. The file's content is on the disk already.
     *
     * @return why the file's name may not be on the disk yet; null if it is
     */
    @Nullable IOException publish() throws IOException {
        Path file = next();
        beforePublish.accept(unfinished);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        published = file;
        // If the newest file was skipped and removed, the new one gets the same name.
        skipped.remove(file);
        damaged.remove(file);
        IOException unsynced = Directories.trySync(directory);
        try {
            removeOld(KEPT);
        } catch (IOException e) {
            // If too many files are left, the next snapshot fails and reports it.
        }
        return unsynced;
    }

    /** Whether this run has written a snapshot, and the newest one is still there. People, or whatever tidies up temporary files, may have removed it. */
    boolean hasPublished() {
        return published != null && Files.exists(published);
    }

    /**
     * Removes all files except the spared one and some of the best. Damaged files go first, then skipped ones,
     * then the oldest. If one cannot be removed, the others still are.
     */
    private void removeOld(int keptCount) throws IOException {
        List<Path> bestFirst = newestFirst();
        bestFirst.remove(spared);
        bestFirst.sort(Comparator.<Path, Boolean>comparing(damaged::contains).thenComparing(skipped::contains));
        IOException trouble = null;
        for (Path old : bestFirst.subList(Math.min(bestFirst.size(), keptCount), bestFirst.size())) {
            try {
                Files.deleteIfExists(old);
            } catch (IOException e) {
                trouble = e;
            }
        }
        if (trouble != null) {
            throw trouble;
        }
        removeOrphanedChanges();
    }

    /** Changes are useless without their snapshot. A release that does not know them leaves them behind. */
    private void removeOrphanedChanges() throws IOException {
        for (Generation changes : generations(CHANGES_SUFFIX)) {
            if (Files.notExists(withSuffix("." + changes.number + SNAPSHOT_SUFFIX))) {
                Files.deleteIfExists(changes.file);
            }
        }
    }

    void discard() throws IOException {
        Files.deleteIfExists(unfinished);
    }

    private List<Generation> generations() throws IOException {
        return generations(SNAPSHOT_SUFFIX);
    }

    private List<Generation> generations(String suffix) throws IOException {
        Pattern pattern = Pattern.compile(Pattern.quote(name) + "\\.([1-9][0-9]{0,17})" + Pattern.quote(suffix));
        List<Generation> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher matcher = pattern.matcher(String.valueOf(file.getFileName()));
                if (matcher.matches() && Files.isRegularFile(file)) {
                    found.add(new Generation(Long.parseLong(matcher.group(1)), file));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        found.sort(Comparator.comparingLong(Generation::number).reversed());
        return found;
    }
}
