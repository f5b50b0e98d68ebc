package io.grapevine.protocol;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Batch;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the {@linkplain VersionedEntry#creation creations} of the backdated puts in a message. They
 * precede it in the form of a message with a length.
 *
 * <p>The bytes: the code 72; the length of the rest, varint; and for each such put, in order, its index among the
 * {@code version}s of the message, {@code u32}, and its creation, {@code clock}.
 */
final class CreationsCodec {

    private static final int CODE = 72;
    private static final int ROW_BYTES = Integer.BYTES + Long.BYTES;

    private final int[] indexes;
    private final long[] creations;
    private int nextRow;
    private int nextIndex;

    private CreationsCodec(int rowCount) {
        indexes = new int[rowCount];
        creations = new long[rowCount];
    }

    /** Writes nothing if the message has no backdated put. */
    static void write(ByteWriter out, NodeMessage message) {
        if (message instanceof Delta delta) {
            writeRows(out, delta.items());
        } else if (message instanceof Batch batch) {
            writeRows(out, batch.items());
        } else if (message instanceof PullAnswer answer) {
            writeRows(out, answer.live());
        } else if (message instanceof StreamEntries entries) {
            writeRows(out, entries.versions());
        }
    }

    /** Counts the most that an item or entry adds before its message. */
    static void measure(ByteWriter out, Object element) {
        if (creationOf(element) != 0) {
            writeRows(out, List.of(element));
        }
    }

    /** Reads the creations that precede the next message; null if there are none. */
    static @Nullable CreationsCodec read(ByteReader in) throws MalformedDatagramException {
        int start = in.skip(1);
        if (in.byteAt(start) != CODE || in.version() <= EnvelopeHeader.PLAIN) {
            in.returnTo(start);
            return null;
        }
        int outerEnd = in.enterBody();
        int rowCount = in.remaining() / ROW_BYTES;
        if (rowCount == 0) {
            throw in.malformed("creations of " + in.remaining() + " bytes");
        }
        in.elements(1, DecodeMemoryLimit.MESSAGE + rowCount * ROW_BYTES);
        CreationsCodec read = new CreationsCodec(rowCount);
        for (int row = 0; row < read.indexes.length; row++) {
            read.indexes[row] = in.fixed32();
            read.creations[row] = in.timestamp();
        }
        in.leaveBody(outerEnd);
        return read;
    }

    /** The creation of the message's next entry; 0 if it has none. */
    long next() {
        return nextRow < indexes.length && indexes[nextRow] == nextIndex++ ? creations[nextRow++] : 0;
    }

    private static void writeRows(ByteWriter out, List<?> elements) {
        int length = 0;
        for (int i = 0; i < elements.size(); i++) {
            length += creationOf(elements.get(i)) == 0 ? 0 : ROW_BYTES;
        }
        if (length == 0 || out.version() <= EnvelopeHeader.PLAIN) {
            return;
        }
        out.elements(1, DecodeMemoryLimit.MESSAGE + length);
        out.u8(CODE);
        out.varint(length);
        int index = 0;
        for (Object element : elements) {
            if (creationOf(element) != 0) {
                out.fixed32(index);
                out.clock(creationOf(element));
            }
            index += element instanceof Write || element instanceof VersionedEntry ? 1 : 0;
        }
    }

    private static long creationOf(Object element) {
        if (element instanceof Write write) {
            return write.version().creation();
        }
        return element instanceof VersionedEntry version ? version.creation() : 0;
    }
}
