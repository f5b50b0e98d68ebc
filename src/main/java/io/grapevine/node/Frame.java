package io.grapevine.node;

import io.grapevine.protocol.Envelope;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What a stream carries, with or without having been {@linkplain FrameCodec decoded} yet. */
public final class Frame {

    private static final byte[] NO_BYTES = {};

    private byte[] body;
    private int length;
    private FramePool.@Nullable Slot slot;
    private final @Nullable Envelope envelope;

    private Frame(byte[] body, @Nullable Envelope envelope) {
        this.body = body;
        this.length = body.length;
        this.envelope = envelope;
    }

    /** @param body shared, not copied */
    public static Frame of(byte[] body) {
        return new Frame(body, null);
    }

    static Frame of(Envelope envelope) {
        return new Frame(NO_BYTES, envelope);
    }

    static Frame of(FramePool.Slot slot, int length) {
        Frame frame = of(slot.array);
        frame.slot = slot;
        frame.length = length;
        return frame;
    }

    /** The bytes, which the caller may keep; none if they were decoded. Copies them out of a {@link FramePool}. */
    public byte[] body() {
        if (slot != null) {
            replaceBody(Arrays.copyOf(body, length));
        }
        return body;
    }

    /** An array that begins with the bytes. It is valid until the next call of {@link #body} or {@link #release}. */
    public byte[] array() {
        return body;
    }

    public int length() {
        return length;
    }

    /** Frees the bytes. A node refuses what is left as malformed. */
    public void release() {
        replaceBody(NO_BYTES);
    }

    private void replaceBody(byte[] bytes) {
        body = bytes;
        length = bytes.length;
        if (slot != null) {
            slot.isTaken = false;
            slot = null;
        }
    }

    @Nullable Envelope envelope() {
        return envelope;
    }
}
