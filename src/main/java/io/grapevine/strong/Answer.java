package io.grapevine.strong;

import org.jspecify.annotations.Nullable;

/**
 * What a leader says to one attempt of a {@link Request}.
 *
 * @param outcome null if the node takes no requests, and this attempt has done nothing
 * @param index the commit index at the time of the answer
 */
record Answer(int slotIndex, long number, int attempt, @Nullable Outcome outcome, long index, Payload replies) {

    static Answer to(Request request, @Nullable Outcome outcome, long index, Payload replies) {
        return new Answer(request.slot().index(), request.number(), request.attempt(), outcome, index, replies);
    }

    static Answer rejecting(Request request) {
        return to(request, null, 0, Payload.EMPTY);
    }

    static Answer read(Input in) {
        return new Answer(in.i32(), in.i64(), in.i32(), in.flag() ? Outcome.values()[in.u8()] : null, in.i64(), Payload.read(in));
    }

    void write(Output out) {
        out.i32(slotIndex).i64(number).i32(attempt).flag(outcome != null);
        if (outcome != null) {
            out.u8(outcome.ordinal());
        }
        out.i64(index).bytes(replies.bytes());
    }
}
