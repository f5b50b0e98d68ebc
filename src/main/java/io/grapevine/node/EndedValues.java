package io.grapevine.node;

import io.grapevine.base.ContentHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.ValueOrder;
import io.grapevine.crdt.Version;
import io.grapevine.store.block.EntryKind;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The record of values that have ended, by which {@link RemovedValues} recognizes late changes to them. While a key
 * has a value, the rank of that value is enough. So a key needs a row only when it loses its value, or while a member
 * is absent.
 *
 * <p>For each key, the record has the timestamp up to which its values have ended. Removing a collection ends only the
 * elements that its node knew, so the record also has the version vectors of removed values.
 */
public final class EndedValues {

    /** Values that no client has removed get a quarter as much memory, and cannot displace those that one has. */
    private static final int SUPERSEDED_SHARE = 4;
    /** Stands for the first write of each writer that a run has in a value. */
    private static final long WHOLE_RUN = 0;

    private final OrMap map;
    private final BooleanSupplier isAnyMemberAbsent;
    private final RemovalRecords removed;
    private final RemovalRecords superseded;
    /**
     * A lost member may know what began up to this timestamp. At first it is the start of this node, which may find old
     * values in a snapshot or at a peer.
     */
    private long lostTimestamp;

    /** @param maxBytes {@code cache.maxBytes} */
    EndedValues(OrMap map, BooleanSupplier isAnyMemberAbsent, long maxBytes, Now now) {
        this.map = map;
        this.isAnyMemberAbsent = isAnyMemberAbsent;
        removed = new RemovalRecords(maxBytes, now);
        superseded = new RemovalRecords(maxBytes / SUPERSEDED_SHARE, now);
        lostTimestamp = map.hlc().at(now);
    }

    /** As {@link io.grapevine.crdt.CopyObserver#onEnded}. */
    void onEnded(Entry entry, RemovalCause cause, @Nullable Entry successor) {
        boolean changesType = successor != null && successor.typeLetter() != entry.typeLetter();
        boolean isRoutine = successor != null ? !changesType : cause == RemovalCause.EVICTED;
        if (isRoutine && !isAnyMemberAbsent.getAsBoolean() || entry.isStrong() || entry.isLocal()) {
            return;
        }
        ValueId id = map.values().idOf(entry);
        boolean mayBeHeld = id.firstBegan() <= lostTimestamp;
        long until = id.endedUntil();
        if (cause == RemovalCause.REMOVED) {
            until = TypedCopies.typeOf(entry).isCollection() ? until : id.began();
            removed.put(entry.keyHash(), until, mayBeHeld);
            addElements(entry);
            return;
        } else if (successor != null) {
            long successorBegan = map.values().idOf(successor).began();
            if (successor.isStrong()
                    || successorBegan <= id.began()
                    || map.values().compare(successor, entry) == 0) {
                return;
            }
            until = id.began();
            if (changesType) {
                addElements(entry);
            }
        }
        if (mayBeHeld || !isRoutine) {
            superseded.put(entry.keyHash(), until, mayBeHeld && isAnyMemberAbsent.getAsBoolean());
        }
    }

    void onTombstone(Entry tombstone) {
        ValueId id = map.values().idOf(tombstone);
        removed.put(tombstone.keyHash(), id.endedUntil(), id.firstBegan() <= lostTimestamp);
        addElements(tombstone);
    }

    /** As {@link io.grapevine.crdt.CopyObserver#onLapsedRemoved}. */
    void onLapsedRemoved(long keyHash, byte typeLetter, Origin writer, long timestamp) {
        // The version vector of a collection is gone, but it had all that its last writer has added.
        boolean isCollection = TypedCopies.typeOf(typeLetter).isCollection();
        removed.put(
                isCollection ? ContentHash.of(keyHash, WHOLE_RUN, writer.low()) : keyHash,
                timestamp,
                timestamp <= lostTimestamp);
    }

    /** Notes that all elements of a version were removed. */
    void addElements(Entry version) {
        if (version.kind() == EntryKind.TYPED) {
            TypedCopies.visitWriters(
                    version,
                    (since, run, last) ->
                            removed.put(ContentHash.of(version.keyHash(), since, run), last, since <= lostTimestamp));
        }
    }

    /** This node has lost a member, or has disconnected from all. That may have happened some seconds ago. */
    void onMemberLost(Now now) {
        lostTimestamp = map.hlc().at(now);
        removed.retainRecent();
        superseded.retainRecent();
    }

    /** Forgets the rows that are old enough. */
    void onWakeup(Now now) {
        removed.forget(now, false);
        superseded.forget(now, !isAnyMemberAbsent.getAsBoolean());
    }

    boolean isEmpty() {
        return removed.isEmpty() && superseded.isEmpty();
    }

    /** The timestamp up to which the values that began under a key have ended; 0 if none is known to have. */
    public long endedUntil(long keyHash) {
        return Math.max(removed.get(keyHash), superseded.get(keyHash));
    }

    /**
     * Whether a version belongs to a value that has ended. What the map shows counts more than this record: a version
     * that continues or displaces a live value has not.
     *
     * @param present the live entries of its key
     */
    public boolean hasEnded(long keyHash, Version version, List<Entry> present) {
        ValueOrder values = map.values();
        long began = values.idOf(version).began();
        return began <= endedUntil(keyHash)
                && present.stream()
                        .noneMatch(entry -> !entry.isEmptied()
                                && (values.idOf(entry).began() <= began || values.compare(version, entry) > 0));
    }

    /** The timestamp up to which the writes of one writer to a key were removed; 0 if none is known to be. */
    public long removedUntil(long keyHash, long since, long run) {
        long ofRun = removed.get(ContentHash.of(keyHash, WHOLE_RUN, run));
        return Math.max(removed.get(ContentHash.of(keyHash, since, run)), ofRun >= since ? ofRun : 0);
    }
}
