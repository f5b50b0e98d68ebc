package io.grapevine.disk;

import io.grapevine.base.Reason;
import io.grapevine.node.NodeEvent;
import io.grapevine.node.NodeEvent.Level;
import io.grapevine.roster.Roster;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a node's roster file, and makes sure that no start uses an outdated one. Thread-safe; blocks.
 *
 * <p>The file lists the snapshots beside it, and gets each new one <i>before</i> that is published. So a crash never
 * leaves an unlisted snapshot. If there is one, a release without a roster has run here since, or an operator has
 * restored a backup, and the file is outdated.
 */
final class RosterStore {

    private static final String DAMAGED = ".damaged";
    private static final String OUTDATED = ".outdated";
    private static final String FROM_PEERS = "; the node takes the roster from its peers";

    private final SnapshotSettings settings;
    private final Consumer<NodeEvent> events;
    private final SnapshotFiles snapshots;
    private final Path file;
    /** The encoded roster that the file should have; null until there is one. */
    private byte @Nullable [] latest;
    /** The snapshot that was last announced. It may still have its temporary name. */
    private @Nullable Integer announced;

    private volatile boolean isFailing;

    RosterStore(SnapshotSettings settings, Consumer<NodeEvent> events) {
        this.settings = settings;
        this.events = events;
        this.snapshots = new SnapshotFiles(settings.directory(), settings.name());
        this.file = snapshots.withSuffix(RosterFile.SUFFIX);
    }

    /** Returns null if there is no usable file. An unusable one is renamed and reported. */
    synchronized byte @Nullable [] load() {
        try {
            RosterFile content = RosterFile.read(file);
            if (content.cluster.equals(settings.cluster()) && content.snapshots.containsAll(fingerprints())) {
                latest = content.roster;
            } else {
                report(
                        Level.INFO,
                        "roster-outdated",
                        file + " does not belong to the snapshots beside it, as after a" + " downgrade or a restore"
                                + keepAs(OUTDATED) + FROM_PEERS);
            }
        } catch (NoSuchFileException e) {
            // The first start with a roster.
        } catch (IOException e) {
            onDamaged(e);
        }
        return latest;
    }

    synchronized void onDamaged(Exception cause) {
        latest = null;
        report(
                Level.WARN,
                "roster-damaged",
                file + " cannot be read (" + Reason.of(cause) + ")" + keepAs(DAMAGED) + FROM_PEERS
                        + ". If it has none, delete that file and restart the node");
    }

    /** Returns whether a restart is safe: it finds either this roster or none. */
    synchronized boolean save(byte[] roster) {
        latest = roster;
        return rewrite();
    }

    /** Adds a finished snapshot to the file. To be called before the snapshot is published. */
    synchronized void announce(Path unfinished) {
        announced = fingerprint(unfinished);
        rewrite();
    }

    /** Writes the latest roster again. Returns the same as {@link #save}. */
    synchronized boolean rewrite() {
        if (latest == null) {
            return true;
        }
        try {
            List<Integer> listed = fingerprints();
            if (announced != null) {
                listed.add(announced);
            }
            new RosterFile(settings.cluster(), settings.name(), listed, latest).write(file);
        } catch (IOException e) {
            return onFailure(e, latest);
        }
        syncDirectory();
        if (isFailing) {
            isFailing = false;
            report(Level.INFO, "roster-again", "the roster is written to " + file + " again");
        }
        return true;
    }

    /**
     * Whether this run or an earlier one has renamed a file that may have had other seats, and no operator has deleted
     * it. Those seats may still run, so the node must not found a cluster alone.
     */
    boolean hasLostRoster() {
        return Files.exists(renamed(DAMAGED)) || Files.exists(renamed(OUTDATED)) && !wasAlone();
    }

    private boolean wasAlone() {
        try {
            return isAlone(RosterFile.read(renamed(OUTDATED)).roster);
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isAlone(byte[] roster) {
        try {
            return !Roster.decode(roster).hasSeatBeside(settings.name());
        } catch (IOException e) {
            return false;
        }
    }

    /** The node has got peers since it has renamed its file. Emptying that takes no room. */
    private boolean forgetThatItWasAlone() {
        try {
            FileChannel.open(renamed(OUTDATED), StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
                    .close();
        } catch (IOException e) {
            // The result shows it.
        }
        return !wasAlone();
    }

    boolean isFailing() {
        return isFailing;
    }

    private boolean onFailure(IOException cause, byte[] roster) {
        boolean isGone = (Files.notExists(file) || rename(OUTDATED))
                && (isAlone(roster) || !wasAlone() || forgetThatItWasAlone());
        if (!isFailing) {
            isFailing = true;
            report(
                    Level.ALARM,
                    "roster-failed",
                    "the roster cannot be written to " + file + " (" + Reason.of(cause)
                            + "); the node keeps trying. Until then, "
                            + (isGone
                                    ? "a restart takes the roster from the peers"
                                    : "it confirms no change of membership"));
        }
        return isGone;
    }

    private String keepAs(String suffix) {
        return rename(suffix) ? ", and is kept as " + file.getFileName() + suffix : "";
    }

    private boolean rename(String suffix) {
        try {
            Files.move(file, renamed(suffix), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            return false;
        }
        syncDirectory();
        return true;
    }

    private Path renamed(String suffix) {
        return snapshots.withSuffix(RosterFile.SUFFIX + suffix);
    }

    /** Snapshots report a file system that cannot sync directories. */
    private void syncDirectory() {
        Directories.trySync(settings.directory());
    }

    private List<Integer> fingerprints() throws IOException {
        List<Integer> found = new ArrayList<>();
        for (Path snapshot : snapshots.newestFirst()) {
            Integer fingerprint = fingerprint(snapshot);
            if (fingerprint != null) {
                found.add(fingerprint);
            }
        }
        return found;
    }

    private static @Nullable Integer fingerprint(Path snapshot) {
        try {
            return SnapshotReader.fingerprint(snapshot);
        } catch (IOException e) {
            // The snapshot has just been removed, or cannot be loaded either.
            return null;
        }
    }

    private void report(Level level, String kind, String text) {
        events.accept(new NodeEvent(level, kind, text));
    }
}
