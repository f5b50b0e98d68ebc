package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A received envelope with its decoded messages. Decoding changes no state, so it needs no lock. {@link EnvelopeWriter} is the counterpart.
 *
 * <p>The header has a version, the origins of the sender and the receiver, a flag that a relay sets, the {@link Lane} in one byte, and a sequence number in seven.
 * A message is a frame: the code of its {@link MessageKind} plus 128, a length of four bytes, and its fields. The receiver skips kinds and trailing fields that
 * it does not know. A relay reads only the header.
 */
public final class Envelope {

    static final int VERSION = 1;
    /** The bit in the first byte of a message that says that a length follows. */
    static final int FRAMED = 0x80;
    static final int LANE_SHIFT = 56;

    private static final List<Lane> LANES = List.of(Lane.values());
    private static final int RELAYED_AT = 1 + 2 * Origin.BYTES;

    /** Turns a message into the action that handles it. Only the action runs under the node's lock. */
    public interface Decoder {

        /** Throws a {@link RuntimeException} if the message is malformed. */
        Runnable decode(Origin from, MessageKind kind, Input in);

        /** Reads the start of a malformed message again, to end the request that it belongs to. Returns null if there is none. */
        @Nullable Runnable decodeMalformed(Origin from, MessageKind kind, Input in);
    }

    final Origin from;
    final Origin to;
    final boolean isRelayed;
    final Lane lane;
    final long sequence;

    private final ByteBuffer bytes;
    private final Input body;
    private final List<Runnable> actions = new ArrayList<>();
    private int malformedCount;
    private String problem = "";
    private boolean isComplete;

    /** Reads the header. Throws a {@link RuntimeException} if it is malformed. */
    public Envelope(ByteBuffer bytes) {
        this.bytes = bytes;
        this.body = new Input(bytes.duplicate());
        int version = body.u8();
        if (version != VERSION) {
            throw new IllegalArgumentException("the version of an envelope is " + version + "; allowed: " + VERSION);
        }
        this.from = body.origin();
        this.to = body.origin();
        this.isRelayed = body.flag();
        long position = body.i64();
        this.lane = LANES.get((int) (position >>> LANE_SHIFT));
        this.sequence = position & (1L << LANE_SHIFT) - 1;
    }

    /** Decodes the messages, and drops the malformed ones. */
    public void decodeMessages(Decoder decoder) {
        isComplete = true;
        while (isComplete && body.hasMore()) {
            int first = body.u8();
            Input fields = body;
            try {
                if (first < FRAMED) {
                    throw new IllegalArgumentException("the message is not framed");
                }
                fields = body.frame();
                decodeMessage(decoder, MessageKind.of(first & ~FRAMED), fields);
            } catch (RuntimeException e) {
                malformedCount++;
                problem = "kind " + (first & ~FRAMED) + ": " + e;
                // Without a length, the start of the next message is unknown.
                isComplete = fields != body;
            }
        }
    }

    private void decodeMessage(Decoder decoder, MessageKind kind, Input fields) {
        int start = fields.position();
        try {
            actions.add(decoder.decode(from, kind, fields));
        } catch (RuntimeException e) {
            Runnable ending = decoder.decodeMalformed(from, kind, fields.rewind(start));
            if (ending != null) {
                actions.add(ending);
            }
            throw e;
        }
    }

    /** The actions for the messages, in order. */
    public List<Runnable> actions() {
        return actions;
    }

    public int malformedCount() {
        return malformedCount;
    }

    /** What was wrong with the last malformed message. */
    String problem() {
        return problem;
    }

    /** Whether it was read to its end. Otherwise, valid messages may have been lost. */
    public boolean isComplete() {
        return isComplete;
    }

    /** The copy that a relay forwards. */
    ByteBuffer relayed() {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).put(RELAYED_AT, (byte) 1).flip();
    }
}
