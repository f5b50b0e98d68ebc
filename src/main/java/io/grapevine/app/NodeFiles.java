package io.grapevine.app;

import io.grapevine.access.AccessControl;
import io.grapevine.access.CurrentAccess;
import io.grapevine.access.InvalidAccessException;
import io.grapevine.base.Reason;
import io.grapevine.blobs.ColumnDirectory;
import io.grapevine.blobs.ColumnStore;
import io.grapevine.config.BlobsConfig;
import io.grapevine.config.DiskConfig;
import io.grapevine.config.LogConfig;
import io.grapevine.config.NodeConfig;
import io.grapevine.disk.ProcessLock;
import io.grapevine.disk.Snapshots;
import io.grapevine.ops.history.WriteLog;
import io.grapevine.source.SourceSettings;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node finds in its files before it opens its ports.
 *
 * @param lock keeps other processes from the snapshots; null if the node keeps none
 * @param columns null if the node keeps no blobs
 * @param log null if the node keeps no log of its writes
 * @param sources with the certificates that they name
 */
record NodeFiles(CurrentAccess access, @Nullable ProcessLock lock, @Nullable ColumnStore columns, @Nullable WriteLog log, List<SourceSettings> sources) {

    /** Blocks. If something cannot be opened, nothing stays open. */
    static NodeFiles open(NodeConfig config) throws StartException {
        Collection<String> foreign = ForeignFiles.faults(config).values();
        if (!foreign.isEmpty()) {
            throw StartException.foreignFiles(config.name(), foreign);
        }
        List<SourceSettings> sources = config.sources().isEmpty() ? List.of() : SourceParts.read(config);
        CurrentAccess access = new CurrentAccess(startAccess(config));
        ProcessLock lock = null;
        ColumnStore columns = null;
        try {
            lock = lockDisk(config);
            columns = openColumns(config);
            return new NodeFiles(access, lock, columns, openLog(config), sources);
        } catch (RuntimeException | Error e) {
            new NodeFiles(access, lock, columns, null, sources).close();
            throw e;
        }
    }

    /** Blocks. */
    void close() {
        if (log != null) {
            log.close();
        }
        access.close();
        if (lock != null) {
            lock.close();
        }
        if (columns != null) {
            columns.close();
        }
    }

    private static AccessControl startAccess(NodeConfig config) throws StartException {
        try {
            return AccessControl.start(config.access(), config.limits(), config.name());
        } catch (InvalidAccessException e) {
            throw new StartException(config.name() + ": " + e.getMessage(), e);
        }
    }

    private static @Nullable ProcessLock lockDisk(NodeConfig config) throws StartException {
        DiskConfig disk = config.disk();
        if (disk == null) {
            return null;
        }
        ProcessLock lock;
        try {
            lock = Snapshots.prepare(PartSettings.snapshots(config, disk));
        } catch (IOException | InvalidPathException e) {
            throw new StartException(
                    config.name() + ": disk.directory: cannot write to " + disk.directory() + ": " + Reason.of(e), e);
        }
        if (lock == null) {
            throw new StartException(config.name() + ": disk.directory: found " + disk.directory()
                    + ", where another process keeps the snapshots of " + config.name()
                    + "; allowed: a directory in which no other node of this name runs");
        }
        return lock;
    }

    private static @Nullable ColumnStore openColumns(NodeConfig config) throws StartException {
        BlobsConfig blobs = config.blobs();
        if (blobs == null) {
            return null;
        }
        try {
            ColumnStore columns = ColumnStore.open(Path.of(blobs.directory()), blobs.maxBytes(), System::currentTimeMillis);
            ColumnDirectory.claim(Path.of(blobs.directory()), config.cluster(), config.name());
            return columns;
        } catch (IOException | InvalidPathException e) {
            throw new StartException(config.name() + ": blobs.directory: cannot use " + blobs.directory() + ": " + Reason.of(e), e);
        }
    }

    private static @Nullable WriteLog openLog(NodeConfig config) throws StartException {
        LogConfig log = config.log();
        try {
            return log == null ? null : WriteLog.open(PartSettings.log(config, log));
        } catch (IOException | InvalidPathException e) {
            throw new StartException(config.name() + ": log.directory: cannot use " + log.directory() + ": " + Reason.of(e), e);
        }
    }
}
