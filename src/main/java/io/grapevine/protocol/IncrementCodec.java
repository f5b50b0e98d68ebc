package io.grapevine.protocol;

import io.grapevine.base.BytePatch;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.SnapshotBlock.Edit;
import io.grapevine.protocol.SnapshotBlock.EntryTtl;
import io.grapevine.protocol.SnapshotBlock.Increment;
import io.grapevine.protocol.SnapshotBlock.Ttls;
import io.grapevine.protocol.SnapshotBlock.Unknown;
import io.grapevine.store.block.LargeDifference;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the blocks that only increments have. Words such as {@code count} are those of
 * docs/contributing/PROTOCOL.md.
 *
 * <ul>
 *   <li>16: increment, the first block. 4 bytes: the checksum that it follows; wall clock, {@code count}, milliseconds
 *       since 1970; {@code count}, nanoseconds since the snapshot; {@code u8}, 1 if it ends a run and otherwise 0
 *   <li>17: edit. {@code dot}; timestamp and touch, a {@code clock} each; time left as in {@code version}; {@code dot}
 *       of the base; varint, the length of the new block, without a large value; 8 bytes of content hash; the patch of
 *       the block and the changes of the large value, each after its length as a varint
 *   <li>18: ttls. ({@code dot}; touch and creation, a {@code clock} each; time left) …, {@code end}
 *   <li>19: unknown dots. {@code list of dots}
 * </ul>
 */
final class IncrementCodec {

    private static final int INCREMENT = 16;
    private static final int EDIT = 17;
    private static final int TTLS = 18;
    private static final int UNKNOWN = 19;

    private IncrementCodec() {}

    static void write(ByteWriter out, SnapshotBlock block) {
        switch (block) {
            case Increment increment -> {
                out.u8(INCREMENT);
                out.fixed32(increment.follows());
                out.count(increment.wallMillis());
                out.count(increment.elapsedNanos());
                out.u8(increment.endsRun() ? 1 : 0);
            }
            case Edit edit -> {
                out.u8(EDIT);
                writeEdit(out, edit);
            }
            case Ttls ttls -> {
                out.u8(TTLS);
                for (EntryTtl ttl : ttls.entries()) {
                    DotsCodec.write(out, ttl.dot());
                    out.clock(ttl.touch());
                    out.clock(ttl.creation());
                    EntryCodec.writeLeft(out, ttl.leftNanos());
                }
                out.end();
            }
            default -> {
                out.u8(UNKNOWN);
                DotsCodec.writeSets(out, ((Unknown) block).dots());
            }
        }
    }

    private static void writeEdit(ByteWriter out, Edit edit) {
        LargeDifference difference = edit.difference();
        DotsCodec.write(out, edit.dot());
        out.clock(edit.timestamp());
        out.clock(edit.touch());
        EntryCodec.writeLeft(out, edit.leftNanos());
        DotsCodec.write(out, edit.base());
        out.varint(difference.headBytes());
        out.fixed64(difference.contentHash());
        for (byte[] bytes : List.of(difference.head().steps(), difference.changes())) {
            out.varint(bytes.length);
            out.bytes(bytes);
        }
    }

    static SnapshotBlock read(ByteReader in, int kind) throws MalformedDatagramException {
        return switch (kind) {
            case INCREMENT -> new Increment(in.fixed32(), in.count(), in.count(), in.u8() != 0);
            case EDIT ->
                new Edit(dot(in), in.timestamp(), in.clock(), EntryCodec.readLeft(in), dot(in), difference(in));
            case TTLS -> ttls(in);
            case UNKNOWN -> new Unknown(DotsCodec.readSets(in));
            default -> throw in.malformed("a block of an unknown kind " + kind);
        };
    }

    private static Dot dot(ByteReader in) throws MalformedDatagramException {
        return new Dot(in.origin(), in.number());
    }

    private static LargeDifference difference(ByteReader in) throws MalformedDatagramException {
        int blockBytes = (int) in.varint(EntryCodec.MIN_BLOCK_BYTES, EntryCodec.MAX_BLOCK_BYTES);
        long contentHash = in.fixed64();
        BytePatch patch = new BytePatch(in.bytes((int) in.varint(0, in.remaining())));
        return new LargeDifference(blockBytes, patch, in.bytes((int) in.varint(0, in.remaining())), contentHash);
    }

    private static Ttls ttls(ByteReader in) throws MalformedDatagramException {
        List<EntryTtl> entries = new ArrayList<>();
        for (Origin origin = in.originOrEnd(); origin != null; origin = in.originOrEnd()) {
            entries.add(new EntryTtl(new Dot(origin, in.number()), in.clock(), in.clock(), EntryCodec.readLeft(in)));
        }
        return new Ttls(entries);
    }
}
