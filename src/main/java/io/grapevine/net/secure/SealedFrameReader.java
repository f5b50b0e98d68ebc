package io.grapevine.net.secure;

import io.vertx.core.buffer.Buffer;
import java.util.function.ToIntFunction;

/** Cuts a stream of bytes into records. The length of each one is known before it begins, so its bytes are copied only once. */
final class SealedFrameReader {

    private final ToIntFunction<byte[]> receiver;
    private byte[] record;
    private int filled;

    /**
     * @param length the length of the first record, at least 1
     * @param receiver takes each record, and returns the length of the next one
     */
    SealedFrameReader(int length, ToIntFunction<byte[]> receiver) {
        this.receiver = receiver;
        this.record = new byte[length];
    }

    void read(Buffer chunk) {
        int at = 0;
        while (at < chunk.length()) {
            int count = Math.min(record.length - filled, chunk.length() - at);
            chunk.getBytes(at, at + count, record, filled);
            at += count;
            filled += count;
            if (filled == record.length) {
                record = new byte[receiver.applyAsInt(record)];
                filled = 0;
            }
        }
    }
}
