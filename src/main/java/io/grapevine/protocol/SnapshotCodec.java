package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.protocol.SnapshotBlock.Strong;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the blocks of a snapshot. Entries and dots are written as in messages. Nothing depends on
 * {@code gossip.secret}.
 *
 * <p>The decoder checks snapshots as strictly as messages from peers.
 *
 * <h2>The bytes of a file</h2>
 *
 * <p>A snapshot (docs/PERSISTENCE.md) begins with {@code 47 52 41 50 45 56 49 4e} ({@code GRAPEVIN}) and the format in 2 bytes, which is 1. Then
 * blocks follow to the end of the file: the length of the body (4 bytes, 1 to 67,305,472), the CRC-32C of length and body (4 bytes), and the body,
 * which is a {@code u8}, its kind, and its fields. They are written as in Words. Each block has its own table of origins, which begins empty.
 *
 * <p>{@code protocol/SnapshotBlock.java} has the kinds of blocks. Whoever can write to the directory controls the node anyway, so there is no MAC.
 */
public final class SnapshotCodec {

    /** The version of the file format, the only one that is read and written. */
    public static final int FORMAT = 1;
    /** The longest block that is read. Earlier releases have written one with the longest value behind others of 64 KiB, and some 20 bytes for each. */
    public static final int MAX_BLOCK_BYTES = EnvelopeCodec.MAX_FRAME_BYTES + (128 << 10);

    private static final int HEAD = 1;
    private static final int ENTRIES = 2;
    private static final int DEAD = 3;
    private static final int END = 4;
    private static final int TOUCHES = 5;
    private static final int STRONG = 6;
    private static final int MAX_CLUSTER_BYTES = 255;

    private SnapshotCodec() {}

    public static byte[] encode(SnapshotBlock block) {
        ByteWriter measured = ByteWriter.measuring();
        write(measured, block);
        byte[] bytes = new byte[measured.position()];
        write(new ByteWriter(bytes, 0, bytes.length), block);
        return bytes;
    }

    private static void write(ByteWriter out, SnapshotBlock block) {
        out.beginMessage(null);
        switch (block) {
            case Head head -> {
                out.u8(HEAD);
                out.text(head.cluster());
                out.count(head.wallMillis());
                out.count(head.entries());
                out.count(head.liveBytes());
            }
            case Entries entries -> {
                out.u8(ENTRIES);
                EntryCodec.writeList(out, entries.versions());
            }
            case Dead dead -> {
                out.u8(DEAD);
                DotsCodec.writeSets(out, dead.dots());
            }
            case Touches touches -> {
                out.u8(TOUCHES);
                for (TouchedEntry entry : touches.entries()) {
                    DotsCodec.write(out, entry.dot());
                    out.clock(entry.touch());
                    EntryCodec.writeLeft(out, entry.leftNanos());
                }
                out.end();
            }
            case Strong strong -> {
                byte[] piece = new byte[strong.piece().remaining()];
                strong.piece().duplicate().get(piece);
                out.u8(STRONG);
                out.u8(strong.version());
                out.count(strong.wallMillis());
                out.u8(strong.endsChunk() ? 1 : 0);
                out.bytes(piece);
            }
            case End end -> {
                out.u8(END);
                out.count(end.entries());
                out.clock(end.clock());
                out.fixed32(end.checksum());
            }
            default -> IncrementCodec.write(out, block);
        }
    }

    /** Decodes a block, which must fill all bytes. */
    public static SnapshotBlock decode(byte[] bytes) throws MalformedDatagramException {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        SnapshotBlock block = read(in);
        if (in.remaining() > 0) {
            throw in.malformed("bytes after the end of a block");
        }
        return block;
    }

    private static Touches touches(ByteReader in) throws MalformedDatagramException {
        List<TouchedEntry> entries = new ArrayList<>();
        for (Origin origin = in.originOrEnd(); origin != null; origin = in.originOrEnd()) {
            entries.add(new TouchedEntry(new Dot(origin, in.number()), in.clock(), EntryCodec.readLeft(in)));
        }
        return new Touches(entries);
    }

    private static SnapshotBlock read(ByteReader in) throws MalformedDatagramException {
        int kind = in.u8();
        return switch (kind) {
            case HEAD -> new Head(in.text(1, MAX_CLUSTER_BYTES), in.count(), in.count(),
                    in.count());
            case ENTRIES -> new Entries(EntryCodec.readList(in));
            case DEAD -> new Dead(DotsCodec.readSets(in));
            case TOUCHES -> touches(in);
            case STRONG -> new Strong(in.u8(), in.count(), in.u8() != 0, ByteBuffer.wrap(in.bytes(in.remaining())));
            case END -> new End(in.count(), in.clock(), in.fixed32());
            default -> IncrementCodec.read(in, kind);
        };
    }
}
