package io.grapevine.node.increments;

import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.Node;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.Edit;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.EntryTtl;
import io.grapevine.protocol.SnapshotBlock.Increment;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import io.grapevine.protocol.SnapshotBlock.Ttls;
import io.grapevine.protocol.SnapshotBlock.Unknown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges a snapshot and its increments into a node, as one snapshot of the moment of the last increment. The caller
 * passes the blocks of all whole increments to {@link #survey}, calls {@link #begin}, and then passes the blocks of
 * the snapshot and of the same increments to {@link #merge}. Not thread-safe.
 */
public final class SnapshotReplay {

    /** The most entries that are merged under one lock: less than a millisecond's work. */
    private static final int ENTRIES_PER_SLICE = 256;
    /** Applying an edit takes about as long as merging entries of so many bytes, and of this part of its block. */
    private static final int EDIT_BYTES = 1 << 10;

    private static final int EDITED_BLOCK_SHARE = 256;

    /** An entry that later edits need, even if it is dead. */
    private static final class Base {
        int editCount;

        @Nullable
        VersionedEntry version;
    }

    private final NodeLock lock;
    private final OrMap map;
    private final LastStates states = new LastStates();
    private final Map<Dot, Base> bases = new TreeMap<>();
    private long wallMillis;
    private long clock;
    /** The times of the last increment and of the one that is being merged, counted from the snapshot. */
    private long lastNanos;

    private long mergedNanos;
    private boolean isInSnapshot = true;
    private @Nullable SnapshotMerge merge;
    private Now latest;
    private long failedEditCount;

    /** The arguments are those of the snapshot's head and end. */
    public SnapshotReplay(NodeLock lock, long wallMillis, long clock) {
        this.lock = lock;
        this.map = lock.call((node, now) -> node.map());
        this.latest = lock.call((node, now) -> now);
        this.wallMillis = wallMillis;
        this.clock = clock;
    }

    /** What a block costs a start beyond its length, in time or in memory, as a number of bytes. */
    public static long surchargeBytes(SnapshotBlock block) {
        if (block instanceof Ttls ttls) {
            return (long) ttls.entries().size() * LastStates.TTL_BYTES;
        }
        return block instanceof Edit edit ? EDIT_BYTES + edit.difference().headBytes() / EDITED_BLOCK_SHARE : 0;
    }

    // ---- the survey

    /** Notes what a block says about earlier entries. Dead dots stay dead, so they are merged at once. */
    public void survey(SnapshotBlock block) {
        if (block instanceof Increment increment) {
            wallMillis = increment.wallMillis();
            lastNanos = increment.elapsedNanos();
        } else if (block instanceof Entries entries) {
            entries.versions().forEach(version -> states.onEntry(version.dot()));
        } else if (block instanceof Edit edit) {
            states.onEntry(edit.dot());
            bases.computeIfAbsent(edit.base(), dot -> new Base()).editCount++;
        } else if (block instanceof Ttls ttls) {
            ttls.entries().forEach(this::surveyTtl);
        } else if (block instanceof Unknown unknown) {
            unknown.dots().forEach(dots -> states.onUnknown(dots.origin(), dots.numbers()));
        } else if (block instanceof Dead dead) {
            dead.dots().forEach(dots -> states.onDead(dots.origin(), dots.numbers()));
            mergeDead(dead);
        } else if (block instanceof End end) {
            clock = Math.max(clock, end.clock());
        }
    }

    private void surveyTtl(EntryTtl ttl) {
        long left = ttl.leftNanos();
        long fromSnapshot = left == VersionedEntry.FOREVER
                ? left
                : Math.min(VersionedEntry.FOREVER - 1, LongMath.saturatedAdd(left, lastNanos));
        states.onTtl(new EntryTtl(ttl.dot(), ttl.touch(), ttl.creation(), fromSnapshot));
    }

    /** Ends the survey. The result has the counts of the merge. */
    public SnapshotMerge begin() {
        SnapshotMerge begun = lock.call((node, now) -> node.restore(wallMillis, clock));
        merge = begun;
        return begun;
    }

    // ---- the merge

    public void merge(SnapshotBlock block) {
        if (block instanceof Increment increment) {
            mergedNanos = increment.elapsedNanos();
            isInSnapshot = false;
        } else if (block instanceof Entries entries) {
            Lists.partition(entries.versions(), ENTRIES_PER_SLICE).forEach(this::mergeEntries);
        } else if (block instanceof Edit edit) {
            mergeEdit(edit);
        } else if (block instanceof Dead dead && isInSnapshot) {
            mergeDead(dead);
        } else if (block instanceof Touches touches) {
            mergeTouches(touches.entries());
        }
    }

    /** How many edits did not fit their bases. Their entries stay unknown. */
    public long failedEditCount() {
        return failedEditCount;
    }

    private void mergeEntries(List<VersionedEntry> versions) {
        for (VersionedEntry version : versions) {
            map.typed().readAhead(latest, version);
            Base base = bases.isEmpty() ? null : bases.get(version.dot());
            if (base != null) {
                base.version = version;
            }
        }
        load((node, now) -> versions.forEach(version -> mergeEntry(now, version)));
    }

    private void mergeEdit(Edit edit) {
        Base base = Objects.requireNonNull(bases.get(edit.base()), "the survey has missed an edit");
        VersionedEntry version = base.version == null ? null : SavedValues.apply(edit, base.version);
        if (--base.editCount == 0) {
            bases.remove(edit.base());
        }
        if (version == null) {
            failedEditCount++;
            return;
        }
        LargeValue large = version.largeValue();
        if (large != null) {
            large.prepare();
        }
        mergeEntries(List.of(version));
    }

    private void mergeEntry(Now now, VersionedEntry written) {
        Dot dot = written.dot();
        OrMap.State state = map.dots().state(dot);
        if (state == OrMap.State.DEAD || states.isUnknown(dot)) {
            return;
        }
        // The next increment says whether the entry was loaded.
        map.changes().onSeen(dot.origin(), dot.number(), dot.number());
        VersionedEntry version = withLastTtl(written);
        if (state != OrMap.State.LIVE || isInSnapshot) {
            started().mergeEntry(now, version);
        } else if (version.touch() != 0) {
            started().mergeTouch(now, dot, version.touch(), version.creation(), version.leftNanos());
        }
    }

    private VersionedEntry withLastTtl(VersionedEntry version) {
        EntryTtl ttl = states.ttlOf(version.dot());
        if (ttl != null) {
            return version.withTouch(ttl.touch(), VersionedEntry.leftAfter(ttl.leftNanos(), lastNanos))
                    .createdAt(ttl.creation());
        }
        long left = leftAtLast(version.leftNanos());
        return left == version.leftNanos() ? version : version.withTouch(version.touch(), left);
    }

    private long leftAtLast(long leftNanos) {
        return VersionedEntry.leftAfter(leftNanos, lastNanos - mergedNanos);
    }

    private void mergeDead(Dead dead) {
        for (Dots dots : dead.dots()) {
            load((node, now) -> map.mergeDead(now, dots.origin(), dots.numbers(), RemovalCause.UNKNOWN));
        }
    }

    private void mergeTouches(List<TouchedEntry> all) {
        for (int from = 0; from < all.size(); from += ENTRIES_PER_SLICE) {
            int first = from;
            load((node, now) -> {
                for (int i = first; i < Math.min(all.size(), first + ENTRIES_PER_SLICE); i++) {
                    TouchedEntry entry = all.get(i);
                    mergeTouch(node, now, entry, i == 0 ? 0 : all.get(i - 1).creationOf(entry.dot()));
                }
            });
        }
    }

    private void mergeTouch(Node node, Now now, TouchedEntry entry, long creation) {
        if (entry.isRemoval()) {
            node.retainedRemovals().merge(entry.removalId(), entry.removalStamp());
        } else if (entry.leftNanos() == 0 || states.ttlOf(entry.dot()) == null) {
            started().mergeTouch(now, entry.dot(), entry.touch(), creation, leftAtLast(entry.leftNanos()));
        }
    }

    private SnapshotMerge started() {
        return Objects.requireNonNull(merge, "the survey has not ended");
    }

    private void load(BiConsumer<Node, Now> step) {
        latest = lock.call((node, now) -> {
            map.changes().load(map.self(), () -> step.accept(node, now));
            return now;
        });
    }
}
