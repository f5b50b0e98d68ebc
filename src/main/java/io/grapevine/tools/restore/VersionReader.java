package io.grapevine.tools.restore;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Origin;
import io.grapevine.base.Reason;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.disk.SnapshotStream;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Strong;
import io.grapevine.protocol.SnapshotBlock.Touches;
import io.grapevine.strong.state.AtomicEffect;
import io.grapevine.strong.state.SavedChunk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Decodes all entries of a snapshot, in the order of the file. It skips dead dots and touches: the former are of entries that the file lacks, and the entries
 * have the ttls that they had when the backup read them. For one pass.
 */
final class VersionReader {

    interface Visitor {
        void onVersion(SavedVersion version);

        /** The strong entry with this number is gone, if it is in an earlier chunk. */
        default void onGone(long number, int chunk) {}

        void onAtomic(AtomicEffect effect);

        /**
         * All strong and atomic keys were visited. Not called for a file that has no section for them.
         *
         * @param prefixes those that were strong when the file was written
         */
        default void onStrongSectionEnd(List<String> prefixes) {}

        /** The file has the {@link Touches#COMPLETE_MARK}. */
        default void onCompleteMark() {}

        /** The file has the {@link SnapshotBlock.Dead#STALE_MARK}. */
        default void onStaleMark() {}
    }

    private final Visitor visitor;
    private final StrongEntries store = StrongEntries.attachTo(new OrMap(new Origin(0, 1), KeyedHash.derive(new ClusterKey(""), "restore"), new SplittableRandom(0)));
    private final ByteArrayOutputStream pieces = new ByteArrayOutputStream();
    private long wallMillis;
    private int chunkCount;
    private boolean awaitsChunk;

    private VersionReader(Visitor visitor) {
        this.visitor = visitor;
    }

    /** @throws IOException also if a block cannot be decoded */
    static void read(InputStream in, Visitor visitor) throws IOException {
        VersionReader reader = new VersionReader(visitor);
        SnapshotStream.read(in, reader::onBlock);
        if (reader.awaitsChunk) {
            throw new IOException("its strong keys are incomplete");
        }
    }

    private void onBlock(SnapshotBlock block) throws IOException {
        if (block instanceof SnapshotBlock.Head head) {
            wallMillis = head.wallMillis();
        } else if (block instanceof SnapshotBlock.Entries entries) {
            for (VersionedEntry entry : entries.versions()) {
                visitor.onVersion(new SavedVersion(entry, entry.timestamp(), entry.dot(), SavedVersion.MERGED, SavedVersion.deadlineMillis(wallMillis, entry.leftNanos())));
            }
        } else if (block instanceof Strong strong) {
            onPiece(strong);
        } else if (block.equals(Touches.COMPLETE_MARK)) {
            visitor.onCompleteMark();
        } else if (block.equals(SnapshotBlock.Dead.STALE_MARK)) {
            visitor.onStaleMark();
        }
    }

    private void onPiece(Strong block) throws IOException {
        if (block.version() != Strong.VERSION) {
            throw new IOException("its strong keys have version " + block.version() + ", not " + Strong.VERSION + ", so a later release has written it");
        }
        byte[] piece = new byte[block.piece().remaining()];
        block.piece().get(piece);
        pieces.writeBytes(piece);
        awaitsChunk = true;
        if (block.endsChunk()) {
            SavedChunk chunk = decode(pieces.toByteArray());
            pieces.reset();
            List<String> prefixes = chunk.prefixes();
            awaitsChunk = prefixes == null;
            chunk.gone().forEach(number -> visitor.onGone(number, chunkCount));
            for (Entry entry : chunk.entries()) {
                visitor.onVersion(new SavedVersion(entry, entry.timestamp(), entry.dot(), chunkCount, SavedVersion.deadlineMillis(block.wallMillis(), entry.deadlineNanos())));
            }
            chunk.atomic().forEach(visitor::onAtomic);
            chunkCount++;
            if (prefixes != null) {
                visitor.onStrongSectionEnd(prefixes);
            }
        }
    }

    private SavedChunk decode(byte[] bytes) throws IOException {
        try {
            return SavedChunk.decode(bytes, store);
        } catch (RuntimeException e) {
            throw new IOException("its strong keys cannot be read (" + Reason.of(e) + ")", e);
        }
    }
}
