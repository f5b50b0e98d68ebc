package io.grapevine.protocol;

import io.grapevine.atomic.Bytes;

/**
 * A message of the engine on which the previous release has kept atomic keys: its length as a varint, and a body that the package {@code caspaxos} reads. It is sent
 * only to members with {@link MemberTraits#ATOMIC_KEYS} and the same voters.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>65: {@code ATOMIC}: length; body
 * </ul>
 */
public record VoterMessage(Bytes body) implements NodeMessage {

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
