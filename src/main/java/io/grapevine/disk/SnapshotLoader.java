package io.grapevine.disk;

import com.google.common.collect.Lists;
import io.grapevine.base.Reason;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.Strong;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Merges the newest valid snapshot into a node's map, and loads its strong keys. It reads each file twice: first to check all
 * checksums, then to merge it. Not thread-safe; blocks.
 */
final class SnapshotLoader {

    /** The most entries that are merged under one lock: less than a millisecond's work. */
    private static final int ENTRIES_PER_SLICE = 256;

    private final NodeDriver driver;
    private final SnapshotSection section;
    private final String cluster;
    private final SnapshotCounters counters;

    SnapshotLoader(NodeDriver driver, SnapshotSection section, String cluster, SnapshotCounters counters) {
        this.driver = driver;
        this.section = section;
        this.cluster = cluster;
        this.counters = counters;
    }

    /**
     * Loads the newest valid snapshot. Checks {@code givenUp} after each block.
     *
     * @param generations hears which files were loaded or skipped
     * @return false if it was given up; part of a file may have been merged then
     * @throws IOException if the directory cannot be read
     */
    boolean load(SnapshotFiles generations, BooleanSupplier givenUp) throws IOException {
        for (Path file : generations.newestFirst()) {
            try {
                SnapshotReader.Outline outline = SnapshotReader.verify(file, cluster, givenUp);
                if (outline == null || !load(file, outline, givenUp)) {
                    return false;
                }
                generations.onLoaded(file);
                section.onLoaded(generations, file);
                return true;
            } catch (InvalidSnapshotException e) {
                generations.onSkipped(file, e.isDamaged());
                skipped(file, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                generations.onSkipped(file, false);
                skipped(file, "it cannot be read (" + Reason.of(e) + ")");
            }
        }
        section.onLoaded(generations, null);
        return true;
    }

    private void skipped(Path file, String why) {
        counters.skipped.increment();
        report(NodeEvent.Level.WARN, "snapshot-skipped", file + " was skipped: " + why);
    }

    private boolean load(Path file, SnapshotReader.Outline outline, BooleanSupplier givenUp)
            throws IOException, InvalidSnapshotException {
        long wallMillis = outline.head().wallMillis();
        SnapshotMerge restoration =
                driver.call((node, now) -> node.restore(wallMillis, outline.end().clock()));
        SnapshotSection.Loader strongKeys = section.loader(restoration);
        try (SnapshotReader input = new SnapshotReader(file)) {
            for (SnapshotBlock block = input.next(); block != null; block = input.next()) {
                if (givenUp.getAsBoolean()) {
                    return false;
                }
                if (block instanceof Entries entries) {
                    merge(restoration, entries.versions());
                } else if (block instanceof Dead dead) {
                    merge(restoration, dead);
                } else if (block instanceof Touches touches) {
                    merge(restoration, touches);
                } else if (block instanceof Strong piece) {
                    strongKeys.add(piece);
                }
            }
        }
        long strongCount = strongKeys.finish();
        long count = restoration.loadedCount() + strongCount;
        counters.loaded.add(count);
        long ageSeconds = Math.max(0, driver.now().wallMillis() - wallMillis) / 1_000;
        counters.onCurrent(System.nanoTime() - TimeUnit.SECONDS.toNanos(ageSeconds));
        report(NodeEvent.Level.INFO, "snapshot-loaded", count + " entries from " + file + ", written "
                + ageSeconds + " s ago; " + restoration.expiredCount() + " others have reached their ttl"
                + (strongCount == 0 ? "" : "; " + strongCount + " of the entries are strong keys"));
        if (outline.trailingBytes() > 0) {
            report(NodeEvent.Level.WARN, "snapshot-has-text", file + " is complete, but is followed by "
                    + outline.trailingBytes() + " bytes of text, which were ignored");
        }
        if (restoration.overLimitCount() > 0) {
            report(NodeEvent.Level.WARN, "snapshot-roomless", restoration.overLimitCount() + " entries of " + file
                    + " were not loaded: they do not fit into cache.maxBytes");
        }
        return true;
    }

    private void merge(SnapshotMerge restoration, List<VersionedEntry> versions) {
        for (List<VersionedEntry> slice : Lists.partition(versions, ENTRIES_PER_SLICE)) {
            slice.forEach(version -> driver.map().typed().readAhead(driver.now(), version));
            driver.run((node, now) -> slice.forEach(version -> restoration.mergeEntry(now, version)));
        }
    }

    private void merge(SnapshotMerge restoration, Dead dead) {
        for (Dots dots : dead.dots()) {
            driver.run((node, now) -> restoration.mergeDead(now, dots.origin(), dots.numbers()));
        }
    }

    private void merge(SnapshotMerge restoration, Touches touches) {
        List<TouchedEntry> all = touches.entries();
        for (int first = 0; first < all.size(); first += ENTRIES_PER_SLICE) {
            IntStream slice = IntStream.range(first, Math.min(all.size(), first + ENTRIES_PER_SLICE));
            driver.run((node, now) -> slice.forEach(index -> {
                TouchedEntry entry = all.get(index);
                if (entry.isRemoval()) {
                    node.retainedRemovals().merge(entry.removalId(), entry.removalStamp());
                } else {
                    long creation = index == 0 ? 0 : all.get(index - 1).creationOf(entry.dot());
                    restoration.mergeTouch(now, entry.dot(), entry.touch(), creation, entry.leftNanos());
                }
            }));
        }
    }

    private void report(NodeEvent.Level level, String kind, String text) {
        driver.report(new NodeEvent(level, kind, text));
    }
}
