package io.grapevine.tools.restore;

import io.grapevine.cache.redis.SharedLibraries;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.ValueOrder;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.TypedCopies;
import io.grapevine.ops.admin.redis.RestoreItem;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.types.TypedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a backup. A key has several if it changed during the backup, or if several nodes had written to its value at the same time.
 *
 * @param chunk the number of the chunk that has a strong entry; {@link #MERGED} for a merged one
 * @param deadlineMillis as in {@link RestoreItem}
 */
record SavedVersion(EntryBlock entry, long timestamp, Dot dot, int chunk, long deadlineMillis) {

    static final int MERGED = -1;

    /** The deadline of an entry that had expired before the backup. It may lie beside an older value that had not. */
    private static final long EXPIRED = 1;

    private static final ValueOrder VALUES = new ValueOrder(TypedCopies.READER);

    /** The order of the map: a strong entry ends the merged ones of its key, and strong entries follow their numbers. */
    private static final Comparator<SavedVersion> RANK = Comparator.comparing(SavedVersion::isStrong)
            .thenComparingLong(version -> version.isStrong() ? version.dot.number() : version.timestamp).thenComparing(SavedVersion::dot);

    /** The deadline of an entry that had so much time left at a moment. */
    static long deadlineMillis(long wallMillis, long leftNanos) {
        if (leftNanos == 0) {
            return EXPIRED;
        }
        return leftNanos == VersionedEntry.FOREVER ? RestoreItem.NEVER : Math.max(1, wallMillis + leftNanos / 1_000_000);
    }

    boolean isStrong() {
        return chunk != MERGED;
    }

    /**
     * What clients saw of a key with these versions, of which there is at least one; null if it had no value.
     *
     * @param nowMillis in Unix time
     */
    static @Nullable RestoreItem resolve(List<SavedVersion> versions, long nowMillis) {
        List<SavedVersion> copies = versions.size() == 1 ? versions : survivors(versions, nowMillis);
        SavedVersion newest = copies.stream().filter(copy -> !copy.entry.isEmptied()).findFirst().orElse(null);
        if (newest == null) {
            return null;
        }
        TypedValue merged = copies.size() == 1 ? null : TypedCopies.mergeIfReadable(copies.stream().map(SavedVersion::entry).toList());
        if (merged != null) {
            return merged.isEmpty() ? null : newest.toItem(merged.encode());
        }
        // If the copies cannot be read, the node says so.
        return newest.toItem(copies.size() == 1 ? newest.entry.value() : new byte[0]);
    }

    /** The versions that win as they would in the map, newest first: a strong one, or the newest one of each writer. */
    private static List<SavedVersion> survivors(List<SavedVersion> versions, long nowMillis) {
        List<SavedVersion> ranked = versions.stream().sorted(RANK.reversed()).toList();
        if (ranked.get(0).isStrong()) {
            return List.of(ranked.get(0));
        }
        Set<ByteBuffer> writers = new HashSet<>();
        List<SavedVersion> newest =
                ranked.stream().filter(version -> writers.add(ByteBuffer.wrap(version.entry.keyBytes()))).toList();
        List<SavedVersion> winners =
                newest.stream().filter(version -> newest.stream().noneMatch(version::losesTo)).toList();
        return winners.stream()
                .filter(version -> version.entry.isEmptied()
                        || winners.stream().noneMatch(other -> version.hasExpiredBefore(other, nowMillis)))
                .toList();
    }

    private boolean losesTo(SavedVersion other) {
        return other != this && other.deadlineMillis != EXPIRED
                && VALUES.compare(other.toVersion(), toVersion()) > 0;
    }

    private VersionedEntry toVersion() {
        return new VersionedEntry(dot, timestamp, 0, entry.block());
    }

    /** The copies of one value share their deadline. A copy that has expired while another has not, belongs to an earlier value of the key. */
    private boolean hasExpiredBefore(SavedVersion other, long nowMillis) {
        return deadlineMillis != RestoreItem.NEVER && deadlineMillis <= nowMillis && (other.deadlineMillis == RestoreItem.NEVER || other.deadlineMillis > nowMillis);
    }

    private RestoreItem toItem(byte[] value) {
        if (SharedLibraries.isLibrary(entry.keyBytes())) {
            byte[] name = SharedLibraries.nameOf(entry).getBytes(StandardCharsets.UTF_8);
            return new RestoreItem(RestoreItem.Kind.LIBRARY, 0, name, "", SharedLibraries.sourceOf(entry), RestoreItem.NEVER);
        }
        boolean isTyped = entry.kind() == EntryKind.TYPED;
        return new RestoreItem(isTyped ? RestoreItem.Kind.TYPED : RestoreItem.Kind.STRING, entry.database(), entry.shownKeyBytes(),
                isTyped ? TypedCopies.typeOf(entry).name() : entry.contentType(), value, deadlineMillis);
    }
}
