package io.grapevine.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out whose snapshots and Raft logs are in {@code disk.directory}. It changes nothing, and nodes may be running there. Blocks. */
public final class DiskSurvey {

    private static final Pattern STORED = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*)\\.([1-9][0-9]{0,17}\\.snapshot|strong)");

    private DiskSurvey() {}

    /**
     * Identifies the snapshot and the roster that a node would load. The loaders report damaged files.
     *
     * @throws AccessDeniedException if this user may not read one of the files
     */
    public static List<FileIdentity> identify(Path directory, String node) throws IOException {
        List<FileIdentity> found = new ArrayList<>();
        for (Path file : new SnapshotFiles(directory, node).newestFirst()) {
            if (found.isEmpty()) {
                addUnlessDamaged(found, file, SnapshotReader::identify);
            }
        }
        addUnlessDamaged(found, directory.resolve(node + RosterFile.SUFFIX), RosterFile::identify);
        return found;
    }

    /** Whether a node has files of a Raft log. */
    public static boolean hasLog(Path directory, String node) {
        String[] files = new SnapshotFiles(directory, node).log().toFile().list();
        return files != null && files.length > 0;
    }

    /** Finds a file of a node that has strong keys: its Raft log, a backup that it is restoring, or any snapshot. */
    public static @Nullable Path findStrongKeys(Path directory, String node) throws IOException {
        SnapshotFiles files = new SnapshotFiles(directory, node);
        for (Path file : files.newestFirst()) {
            if (SnapshotReader.hasStrongKeys(file)) {
                return file;
            }
        }
        return hasLog(directory, node) ? files.log() : Files.exists(files.restoring()) ? files.restoring() : null;
    }

    /** The names of the nodes that have a snapshot or a Raft log in a directory, sorted. */
    public static List<String> nodes(Path directory) throws IOException {
        return Directories.list(directory).stream().map(STORED::matcher).filter(Matcher::matches).map(name -> name.group(1))
                .distinct().sorted().toList();
    }

    /** The names of the other nodes that have files in a directory, and do not run there. */
    public static List<String> absentNodes(Path directory, String self) throws IOException {
        return nodes(directory).stream()
                .filter(node -> !node.equals(self) && !ProcessLock.isHeld(new SnapshotFiles(directory, node).lock())).toList();
    }

    /** Those of the {@link #absentNodes} that have a Raft log. */
    public static List<String> absentLogOwners(Path directory, String self) throws IOException {
        List<String> owners = new ArrayList<>();
        for (String node : absentNodes(directory, self)) {
            Path log = new SnapshotFiles(directory, node).log();
            // The node may belong to another user. A log counts only once it has a checkpoint.
            if (Files.isDirectory(log) && Files.isReadable(log) && Directories.list(log).stream().anyMatch(name -> name.endsWith(".state"))) {
                owners.add(node);
            }
        }
        return owners;
    }

    public interface Identifier {
        @Nullable FileIdentity identify(Path file) throws IOException;
    }

    public static void addUnlessDamaged(List<FileIdentity> found, Path file, Identifier identifier) throws AccessDeniedException {
        try {
            Optional.ofNullable(identifier.identify(file)).ifPresent(found::add);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            // The file is damaged, or a running node has just deleted it.
        }
    }
}
