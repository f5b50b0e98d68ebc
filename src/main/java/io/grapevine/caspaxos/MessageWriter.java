package io.grapevine.caspaxos;

import io.grapevine.atomic.Bytes;
import io.grapevine.base.Origin;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Writes what {@link MessageReader} reads. */
final class MessageWriter {

    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    void u8(int value) {
        body.write(value);
    }

    void fixed64(long value) {
        body.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    void varint(long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            body.write((int) rest & 0x7f | 0x80);
        }
        body.write((int) rest);
    }

    void origin(Origin origin) {
        fixed64(origin.high());
        fixed64(origin.low());
    }

    void bytes(Bytes bytes) {
        varint(bytes.length());
        body.writeBytes(bytes.toArray());
    }

    Bytes toBytes() {
        return Bytes.wrap(body.toByteArray());
    }
}
