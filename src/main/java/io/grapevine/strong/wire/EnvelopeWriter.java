package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import java.nio.ByteBuffer;
import java.util.List;

/** Collects the messages for one node in the format of an {@link Envelope}. */
public final class EnvelopeWriter {

    private final Output out = new Output(512);

    public EnvelopeWriter(Origin from, Origin to, Lane lane, long sequence) {
        out.u8(Envelope.VERSION).origin(from).origin(to).flag(false).i64((long) lane.ordinal() << Envelope.LANE_SHIFT | sequence);
    }

    /** Begins a message. Its fields are all that the caller writes until the next call. */
    public Output begin(MessageKind kind) {
        out.endFrame();
        return out.u8(Envelope.FRAMED | kind.code()).beginFrame();
    }

    int size() {
        return out.size();
    }

    /** As {@link #finish}, without copying long content. */
    List<ByteBuffer> finishParts() {
        out.endFrame();
        return out.toParts();
    }

    public ByteBuffer finish() {
        out.endFrame();
        return out.toBuffer();
    }
}
