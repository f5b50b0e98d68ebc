package io.grapevine.caspaxos;

import io.grapevine.atomic.Bytes;
import io.grapevine.base.CheckedBytes;
import io.grapevine.base.Origin;
import io.grapevine.protocol.Envelope;
import java.util.Arrays;

/** Reads the body of a message between voters. Malformed bytes cause an {@link IllegalArgumentException}. */
final class MessageReader extends CheckedBytes<IllegalArgumentException> {

    MessageReader(byte[] body) {
        super(body, 0, body.length);
    }

    long count() {
        return varint(0, Long.MAX_VALUE);
    }

    long clock() {
        long clock = fixed64();
        if (clock < 0 || clock > Envelope.MAX_CLOCK) {
            throw malformed("a clock or timestamp outside 0 to 2^62");
        }
        return clock;
    }

    Origin origin() {
        return new Origin(fixed64(), fixed64());
    }

    /** Reads a length, and that many bytes. */
    Bytes bytes(int min, int max) {
        int length = (int) varint(min, max);
        require(length);
        position += length;
        return Bytes.wrap(Arrays.copyOfRange(bytes, position - length, position));
    }

    @Override
    protected IllegalArgumentException malformed(String what) {
        return new IllegalArgumentException("a message between voters has " + what + ", before byte " + position);
    }
}
