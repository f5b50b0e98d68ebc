package io.grapevine.strong.wire;

import io.grapevine.base.WireCodes;
import io.grapevine.base.WriteAttempt.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * What a leader says to one attempt of a {@link Request}.
 *
 * @param outcome null if the node takes no requests, and this attempt has done nothing
 * @param index the commit index at the time of the answer
 * @param verdict what the deadline and the idempotency key of the request have done. A refusal is {@code NOT_RUN}
 */
public record Answer(int slotIndex, long number, int attempt, @Nullable Outcome outcome, long index, Payload replies,
        Verdict verdict) {

    private static final WireCodes<Outcome> OUTCOMES = new WireCodes<>(Outcome.class).with(0, Outcome.DONE).with(1, Outcome.NOT_RUN).with(2, Outcome.UNKNOWN)
            .with(3, Outcome.MALFORMED);
    private static final WireCodes<Verdict> VERDICTS = new WireCodes<>(Verdict.class).with(0, Verdict.NONE)
            .with(1, Verdict.REMEMBERED).with(2, Verdict.REPLAYED).with(3, Verdict.LATE).with(4, Verdict.KEY_REUSED)
            .with(5, Verdict.TOO_MANY_KEYS);

    public Answer(int slotIndex, long number, int attempt, @Nullable Outcome outcome, long index, Payload replies) {
        this(slotIndex, number, attempt, outcome, index, replies, Verdict.NONE);
    }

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
        return new Answer(in.i32(), in.i64(), in.i32(), in.flag() ? OUTCOMES.decode(in.u8()) : null, in.i64(), Payload.read(in),
                VERDICTS.decode(in.optional(Input::u8, 0)));
    }

    public Answer with(Verdict given) {
        return given == verdict ? this : new Answer(slotIndex, number, attempt, outcome, index, replies, given);
    }

    public void write(Output out) {
        out.i32(slotIndex).i64(number).i32(attempt).flag(outcome != null);
        if (outcome != null) {
            out.u8(OUTCOMES.encode(outcome));
        }
        out.i64(index).sharedBytes(replies.bytes());
        if (verdict != Verdict.NONE) {
            out.optional(Output::u8, VERDICTS.encode(verdict));
        }
    }
}
