package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Item;
import org.jspecify.annotations.Nullable;

/**
 * Tells how many bytes messages and their elements take on the wire.
 *
 * <p>The size of a message is exact. The size of an element depends on the origins that its message has named before,
 * because each is written in full only once. The sizes here are upper bounds: at most 16 bytes too high for each origin
 * that is the sender or was named before. {@link ByteBudget} counts exactly.
 */
public final class WireSizes {

    /** The bytes of header and trailer in the newest version, which has the most. */
    public static final int ENVELOPE_BYTES = EnvelopeCodec.emptyBytes(EnvelopeHeader.NEWEST);

    private WireSizes() {}

    /** The exact size of the message in a datagram or frame of this sender. */
    public static int of(@Nullable Origin sender, NodeMessage message) {
        ByteWriter out = ByteWriter.measuring();
        MessageCodec.write(out, sender, message);
        return out.position();
    }

    /** The largest size of the message, if it does not name its sender. */
    public static int of(NodeMessage message) {
        return of(null, message);
    }

    /** Whether a receiver accepts the message in a frame of its own. Thousands of small elements may exceed its memory limit. */
    public static boolean fitsFrame(NodeMessage message) {
        ByteWriter out = ByteWriter.measuring();
        MessageCodec.write(out, null, message);
        return out.isAccepted();
    }

    public static int ofVarint(long value) {
        return ByteWriter.varintBytes(value);
    }

    /** The largest size of the element in a list. */
    public static int of(Item item) {
        ByteWriter out = ByteWriter.measuring();
        CreationsCodec.measure(out, item);
        ItemCodec.write(out, item);
        return out.position();
    }

    /** See {@link #of(Item)}. */
    public static int of(VersionedEntry version) {
        ByteWriter out = ByteWriter.measuring();
        CreationsCodec.measure(out, version);
        EntryCodec.write(out, version);
        return out.position();
    }

    /** See {@link #of(Item)}. */
    public static int of(MemberRecord member) {
        ByteWriter out = ByteWriter.measuring();
        MemberCodec.write(out, member);
        return out.position();
    }
}
