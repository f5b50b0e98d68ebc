package io.grapevine.store.block;

import io.grapevine.base.BytePatch;
import io.grapevine.base.ContentHash;
import io.grapevine.base.LargeValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The difference between two entries with large values, of which one has replaced the other. */
public final class LargeDifference {

    /** The longest block without its value. */
    public static final int MAX_HEAD_BYTES = EntryBlock.HEADER_BYTES + Key.MAX_BYTES + EntryBlock.MAX_CONTENT_TYPE_BYTES;

    /** The most bytes of a patch that copies nothing, besides the new block. */
    private static final int PATCH_OVERHEAD_BYTES = 16;

    private final int headBytes;
    private final BytePatch head;
    private final byte[] changes;
    private final long contentHash;
    /** What {@link #applyAhead} has made. */
    private @Nullable AppliedEdit ahead;

    private record AppliedEdit(EntryBlock earlier, LargeContent later) {}

    /**
     * @param headBytes the length of the later entry's block without its value
     * @param head makes that block out of the one before
     * @param changes as for {@link LargeValue#changed}; shared, not copied
     * @param contentHash over the block and the value of the later entry
     */
    public LargeDifference(int headBytes, BytePatch head, byte[] changes, long contentHash) {
        this.headBytes = headBytes;
        this.head = head;
        this.changes = changes;
        this.contentHash = contentHash;
    }

    /** Computes a difference of at most about {@code mostBytes}. Returns null if there is none, or if one of the entries has no large value. */
    public static @Nullable LargeDifference between(EntryBlock earlier, EntryBlock later, int mostBytes) {
        return between(earlier, later, mostBytes, false);
    }

    /** @param mayPatch whether to try the form of {@link LargeValue#patchSince} */
    public static @Nullable LargeDifference between(
            EntryBlock earlier, EntryBlock later, int mostBytes, boolean mayPatch) {
        LargeValue before = earlier.largeValue();
        LargeValue after = later.largeValue();
        int mostHeadBytes = Math.min(mostBytes, later.block().length + PATCH_OVERHEAD_BYTES);
        BytePatch head = before == null || after == null ? null : BytePatch.between(earlier.block(), later.block(), mostHeadBytes);
        if (before == null || after == null || head == null) {
            return null;
        }
        byte[] changes = after.changesSince(before, mostBytes - head.steps().length);
        if (mayPatch && (changes == null || changes.length > mostBytes / 2)) {
            byte[] patch = after.patchSince(before, changes == null ? mostBytes - head.steps().length : changes.length);
            changes = patch == null ? changes : patch;
        }
        return changes == null ? null : new LargeDifference(later.block().length, head, changes, hash(later.block(), after));
    }

    /**
     * Makes the later entry's value before the lock is taken, as {@code TypedEntries.readAhead} does with whole values. {@code VersionedEntry.of} takes it if it is called for the same earlier entry. Thread-safe, as long as nobody else has this difference.
     */
    public void applyAhead(EntryBlock earlier) {
        LargeContent later = apply(earlier);
        if (later != null) {
            later.value().prepare();
            ahead = new AppliedEdit(earlier, later);
        }
    }

    /** Makes the content of the later entry out of the earlier one. Returns null if this is not the difference between the two. */
    public @Nullable LargeContent apply(EntryBlock earlier) {
        AppliedEdit known = ahead;
        if (known != null && known.earlier.equals(earlier)) {
            return known.later;
        }
        LargeValue before = earlier.largeValue();
        byte[] block = before == null ? null : head.apply(earlier.block(), headBytes);
        LargeValue value = before == null || block == null || !EntryBlock.isWellFormed(block) ? null : before.changed(changes);
        return block == null || value == null || hash(block, value) != contentHash ? null : new LargeContent(block, value);
    }

    private static long hash(byte[] block, LargeValue value) {
        return ContentHash.of(ContentHash.of(block), value.contentHash(), 0);
    }

    public int headBytes() {
        return headBytes;
    }

    public BytePatch head() {
        return head;
    }

    /** Not a copy. */
    public byte[] changes() {
        return changes;
    }

    public long contentHash() {
        return contentHash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LargeDifference difference && headBytes == difference.headBytes && head.equals(difference.head)
                && Arrays.equals(changes, difference.changes) && contentHash == difference.contentHash;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(contentHash);
    }
}
