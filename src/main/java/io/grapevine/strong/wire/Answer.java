package io.grapevine.strong.wire;

import io.grapevine.base.WireCodes;
import org.jspecify.annotations.Nullable;

/**
 * What a leader says to one attempt of a {@link Request}.
 *
 * @param outcome null if the node takes no requests, and this attempt has done nothing
 * @param index the commit index at the time of the answer
 */
public record Answer(int slotIndex, long number, int attempt, @Nullable Outcome outcome, long index, Payload replies) {

    private static final WireCodes<Outcome> OUTCOMES = new WireCodes<>(Outcome.class).with(0, Outcome.DONE).with(1, Outcome.NOT_RUN).with(2, Outcome.UNKNOWN)
            .with(3, Outcome.MALFORMED);

    public static Answer to(Request request, @Nullable Outcome outcome, long index, Payload replies) {
        return new Answer(request.slot().index(), request.number(), request.attempt(), outcome, index, replies);
    }

    public static Answer rejecting(Request request) {
        return to(request, null, 0, Payload.EMPTY);
    }

    /** The answer to a request of which only the first fields can be read. */
    public static Answer toMalformed(Input request) {
        Slot slot = new Slot(request.i64(), request.i32());
        return new Answer(slot.index(), request.i64(), request.i32(), Outcome.MALFORMED, 0, Payload.EMPTY);
    }

    /** Stands in for an answer of which only the first fields can be read, so that its client does not wait forever. */
    public static Answer readMalformed(Input in) {
        return new Answer(in.i32(), in.i64(), in.i32(), Outcome.UNKNOWN, 0, Payload.EMPTY);
    }

    public static Answer read(Input in) {
        return new Answer(in.i32(), in.i64(), in.i32(), in.flag() ? OUTCOMES.decode(in.u8()) : null, in.i64(), Payload.read(in));
    }

    public void write(Output out) {
        out.i32(slotIndex).i64(number).i32(attempt).flag(outcome != null);
        if (outcome != null) {
            out.u8(OUTCOMES.encode(outcome));
        }
        out.i64(index).sharedBytes(replies.bytes());
    }
}
