package io.grapevine.disk;

import io.grapevine.disk.FailingDisk.Step;
import io.grapevine.roster.Roster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Keeps a node's roster in a file as {@link RosterSaver} does, but on the calling thread, for simulations. */
public final class BlockingRoster {

    private final Path disk;
    private final SnapshotSettings settings;
    private RosterStore store;
    private boolean isFull;

    public BlockingRoster(String cluster, String name, Path directory) {
        this.disk = FailingDisk.at(directory);
        this.settings = new SnapshotSettings(disk, name, cluster, 1, false);
        this.store = new RosterStore(settings, event -> {});
    }

    /** While the volume is full, files can only be renamed and deleted. */
    public void setFull(boolean full) {
        isFull = full;
        if (full) {
            FailingDisk.failing(disk).add(Step.WRITE);
        } else {
            FailingDisk.failing(disk).clear();
        }
    }

    public boolean isFull() {
        return isFull;
    }

    /** Begins the next run of the node. Returns null if there is no usable file. */
    public @Nullable Roster load() {
        store = new RosterStore(settings, event -> {});
        byte[] bytes = store.load();
        try {
            return bytes == null ? null : Roster.decode(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link RosterStore#hasLostRoster}. */
    public boolean hasLostRoster() {
        return store.hasLostRoster();
    }

    /** As {@link RosterStore#save}. */
    public boolean save(Roster roster) {
        return store.save(roster.encode());
    }

    /** Adds the node's new snapshot to the file. */
    public void onSnapshot() {
        store.rewrite();
    }
}
