package io.grapevine.node;

import io.grapevine.protocol.Envelope;
import org.jspecify.annotations.Nullable;

/** What a stream has brought, with or without having been {@linkplain FrameCodec decoded} yet. */
public final class Frame {

    private static final byte[] NO_BYTES = {};

    private byte[] body;
    private final @Nullable Envelope envelope;

    private Frame(byte[] body, @Nullable Envelope envelope) {
        this.body = body;
        this.envelope = envelope;
    }

    /** @param body shared, not copied */
    public static Frame of(byte[] body) {
        return new Frame(body, null);
    }

    static Frame of(Envelope envelope) {
        return new Frame(NO_BYTES, envelope);
    }

    /** The bytes; none if they were decoded. */
    public byte[] body() {
        return body;
    }

    /** Frees the bytes, which were copied. A node refuses what is left as malformed. */
    void discardBody() {
        body = NO_BYTES;
    }

    @Nullable Envelope envelope() {
        return envelope;
    }
}
