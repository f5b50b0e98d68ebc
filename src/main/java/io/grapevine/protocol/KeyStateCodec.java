package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.KeyState;

/**
 * Encodes {@link KeyState}, whose length comes first, as that of all newer messages. All fields have a fixed length.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>64: {@code KEY_STATE}: length; {@code u8}: 1 answer, 2 a dot follows, 4 ended; request {@code u32}; the key's hash {@code u64}; the dot of the
 *     entry that the sender shows under this key: its origin's 16 bytes and its number, {@code u64}
 * </ul>
 *
 * <p>The node that asks says what it shows itself. <i>Ended</i> in the answer means that this entry is dead at the node that answers. A node that is
 * not ready does not answer.
 */
final class KeyStateCodec {

    private static final int ANSWER = 1;
    private static final int SHOWN = 2;
    private static final int ENDED = 4;
    private static final int BYTES = 1 + Integer.BYTES + Long.BYTES;
    private static final int DOT_BYTES = Origin.BYTES + Long.BYTES;

    private KeyStateCodec() {}

    static void write(ByteWriter out, KeyState state) {
        Dot dot = state.shown();
        out.varint(dot == null ? BYTES : BYTES + DOT_BYTES);
        out.u8((state.answer() ? ANSWER : 0) | (dot == null ? 0 : SHOWN) | (state.ended() ? ENDED : 0));
        out.fixed32(state.request());
        out.fixed64(state.keyHash());
        if (dot != null) {
            out.fixed64(dot.origin().high());
            out.fixed64(dot.origin().low());
            out.fixed64(dot.number());
        }
    }

    static KeyState read(ByteReader in) throws MalformedDatagramException {
        int flags = in.u8();
        boolean shown = (flags & SHOWN) != 0;
        if (flags > (ANSWER | SHOWN | ENDED)) {
            throw in.malformed("the state of a key with flags " + flags);
        }
        int request = in.fixed32();
        long keyHash = in.fixed64();
        Dot dot = null;
        if (shown) {
            Origin origin = in.rawOrigin();
            long number = in.fixed64();
            if (number < 1 || number > EnvelopeCodec.MAX_NUMBER) {
                throw in.malformed("a dot with number " + number);
            }
            dot = new Dot(origin, number);
        }
        return new KeyState(request, (flags & ANSWER) != 0, keyHash, dot, (flags & ENDED) != 0);
    }
}
