package io.grapevine.protocol;

import io.grapevine.base.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A message about the registers in which builds without the Raft log kept atomic keys. Before a leader of build 3aaaa3df serves the first atomic key or lock of
 * its cluster, it asks the named voters whether they hold such registers, and waits for a majority. This release only replies that it holds none.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>65: {@code ATOMIC}: length; body
 * </ul>
 */
public record VoterMessage(Bytes body) implements NodeMessage {

    private static final byte QUERY = 1;
    private static final byte REPLY = 10;
    /** The type and a request id. A reply repeats the id, and adds a zero byte. */
    private static final int QUERY_BYTES = 1 + Long.BYTES;

    /** The reply if this is that query, and null otherwise. */
    public @Nullable VoterMessage reply() {
        byte[] reply = Arrays.copyOf(body.toArray(), QUERY_BYTES + 1);
        if (body.length() != QUERY_BYTES || reply[0] != QUERY) {
            return null;
        }
        reply[0] = REPLY;
        return new VoterMessage(Bytes.wrap(reply));
    }

    static VoterMessage read(ByteReader in) throws MalformedDatagramException {
        return new VoterMessage(Bytes.wrap(in.bytes((int) in.varint(1, in.remaining()))));
    }

    void write(ByteWriter out) {
        out.u8(MessageKind.ATOMIC.code());
        out.varint(body.length());
        out.countMemory(DecodeMemoryLimit.bytes(body.length()));
        out.bytes(body.toArray());
    }
}
