package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.store.block.LargeDifference;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The blocks of a snapshot. Words such as {@code count} are those of docs/contributing/PROTOCOL.md.
 *
 * <ul>
 *   <li>1: head, the first block. cluster, {@code text} of 1 to 255 bytes; wall clock, {@code count}, milliseconds since 1970; about how many entries
 *   follow, {@code count}; about what they weigh, {@code count}
 *   <li>2: entries. {@code version} …, {@code end}; some 64 KiB, or one entry
 *   <li>3: dead dots, after all entries. {@code list of dots}
 *   <li>5: touches, after the dead dots. ({@code dot}, timestamp {@code clock}, time left as in {@code version}) …, {@code end}
 *   <li>6: strong keys, after the touches; none if the node has never had any. version, {@code u8}, which is 1; wall clock, {@code count}, milliseconds
 *   since 1970; {@code u8}, 1 if this block ends a chunk and otherwise 0; a piece of the chunk, to the end of the block
 *   <li>4: end, the last block. number of merged entries, {@code count}; the writer's hybrid {@code clock}; 4 bytes: CRC-32C of all bytes of the file before
 *   this block
 *   <li>Time left. An entry has the time that it had left when the file was begun, by the monotonic clock. The head has the wall clock of that
 *   moment. A reader subtracts what has passed since by the wall clock, or nothing if the wall clock is earlier than the head's. An entry without
 *   time left is unknown to the reader, not dead: a wrong clock must not remove entries from other nodes.
 *   <li>Dead dots are those that the writer had seen before it read the first entry, that are not among the entries, and that were dead when it
 *   looked. Entries that it dropped meanwhile for lack of memory are not among them. Entries that were written while the file was being written come
 *   last, so that each key whose old entry is dead has its new one.
 *   <li>Touches are those of the entries in the file, which are written without them, and, with no time left, those of lapsed dots.
 *   A reader of an earlier release stops at such a block and logs
 *   {@code snapshot-skipped}. It has all entries by then, with the right ttls.
 *   <li>A touch with the timestamp 2^62 is the record of a removal. The 16 bytes of its origin are the record, as in
 *   a {@link RemovalsMessage}. Backups have none.
 *   <li>A touch whose number has 2^59 added is the creation of a backdated put, whose own touch follows. Backups have
 *   none.
 *   <li>A block of dead dots without any dot is the {@linkplain Dead#STALE_MARK mark of a stale backup}.
 *   <li>A block of touches without any touch is the {@linkplain Touches#COMPLETE_MARK mark of a complete backup}.
 *   <li>The chunks of strong keys are those of one {@code strong.state.StateScan}, which describes them. Together they are the committed state at one position
 *   of the log. Their ttls count from the wall clock of the block that ends the chunk, as above, but an entry without time left is loaded, and expires. A
 *   reader without strong keys stops at such a block, and logs {@code snapshot-skipped}. It has all merged entries by then.
 *   <li>A reader checks every checksum and the order of the blocks before it uses anything.
 * </ul>
 *
 * <p>An increment begins with an {@link Increment} instead of a head, and may have {@link Edit}, {@link Ttls} and
 * {@link Unknown} blocks too. {@code IncrementCodec} has their bytes.
 */
public sealed interface SnapshotBlock {

    /**
     * The first block.
     *
     * @param cluster the name of the cluster
     * @param wallMillis the writer's wall clock, at least 0, to which the remaining ttls of all entries refer
     * @param entries roughly how many entries there were
     * @param liveBytes roughly what they weighed
     */
    record Head(String cluster, long wallMillis, long entries, long liveBytes) implements SnapshotBlock {}

    record Entries(List<VersionedEntry> versions) implements SnapshotBlock {

        public Entries {
            versions = List.copyOf(versions);
        }
    }

    /** Dead dots. These blocks come after all entries. */
    record Dead(List<Dots> dots) implements SnapshotBlock {

        /** Says that the writer may have lacked keys of its cluster. Earlier releases ignore it. */
        public static final Dead STALE_MARK = new Dead(List.of());


        public Dead {
            dots = List.copyOf(dots);
        }
    }

    /**
     * The entries that were touched, after the dead dots. An earlier release stops reading here. It has all entries by then, and their ttls.
     */
    record Touches(List<TouchedEntry> entries) implements SnapshotBlock {

        /**
         * Says that the file leaves out no kind of keys: if it has no merged keys or no strong keys, the cluster had none. It is a block of touches because
         * earlier releases refuse an unknown kind of block, and ignore this one.
         */
        public static final Touches COMPLETE_MARK = new Touches(List.of());

        public Touches {
            entries = List.copyOf(entries);
        }
    }

    /** @param touch {@link io.grapevine.crdt.Entry#touch} */
    record TouchedEntry(Dot dot, long touch, long leftNanos) {

        /** No entry has this touch. */
        private static final long REMOVAL_MARK = Envelope.MAX_CLOCK;
        /** No entry has a number with this bit. */
        private static final long CREATION_BIT = 1L << 59;

        /** The record of a removal, which snapshots store among the touches. */
        public static TouchedEntry ofRemoval(long id, long stamp) {
            return new TouchedEntry(new Dot(new Origin(id, stamp), 1), REMOVAL_MARK, VersionedEntry.FOREVER);
        }

        /** The creation of a backdated put, in the form of the touch of an entry that cannot exist. */
        public static TouchedEntry ofCreation(Dot dot, long creation) {
            Dot marked = new Dot(dot.origin(), dot.number() | CREATION_BIT);
            return new TouchedEntry(marked, creation, VersionedEntry.FOREVER);
        }

        /** The creation that this record has for an entry; 0 if it is any other record. */
        public long creationOf(Dot entry) {
            return dot.number() == entry.number() + CREATION_BIT && dot.origin().equals(entry.origin()) ? touch : 0;
        }

        public boolean isRemoval() {
            return touch == REMOVAL_MARK;
        }

        public long removalId() {
            return dot.origin().high();
        }

        public long removalStamp() {
            return dot.origin().low();
        }
    }

    /**
     * A piece of a chunk of strong keys. A chunk with a large collection is longer than a block may be.
     *
     * @param version that of the bytes of the chunk
     * @param wallMillis the writer's wall clock, at least 0, from which the ttls in the chunk count
     */
    record Strong(int version, long wallMillis, boolean endsChunk, ByteBuffer piece) implements SnapshotBlock {

        /** The only version that is read and written. */
        public static final int VERSION = 1;
    }

    /**
     * The first block of an increment.
     *
     * @param follows the {@link End#checksum} of the previous increment, or of the snapshot
     * @param wallMillis the writer's wall clock, at least 0, when the increment was begun
     * @param elapsedNanos the time from the snapshot's head to that moment, by the monotonic clock. The remaining ttls
     *     in the increment refer to it
     * @param endsRun whether the node wrote it while it stopped
     */
    record Increment(int follows, long wallMillis, long elapsedNanos, boolean endsRun) implements SnapshotBlock {}

    /** An entry as its difference from the base, an entry in the snapshot or earlier in its increments. */
    record Edit(Dot dot, long timestamp, long touch, long leftNanos, Dot base, LargeDifference difference)
            implements SnapshotBlock {}

    /** The ttls of entries that were written before, which replace the earlier ones. */
    record Ttls(List<EntryTtl> entries) implements SnapshotBlock {

        public Ttls {
            entries = List.copyOf(entries);
        }
    }

    /** The fields are those of {@link VersionedEntry}. */
    record EntryTtl(Dot dot, long touch, long creation, long leftNanos) {}

    /** Dots that the writer does not know, because it has shed their entries or these have lapsed. */
    record Unknown(List<Dots> dots) implements SnapshotBlock {

        public Unknown {
            dots = List.copyOf(dots);
        }
    }

    /**
     * The last block.
     *
     * @param entries how many merged entries the snapshot has
     * @param clock the writer's hybrid clock, at least as high as every entry's timestamp
     * @param checksum CRC-32C of all bytes of the file before this block
     */
    record End(long entries, long clock, int checksum) implements SnapshotBlock {}
}
