package io.grapevine.strong.wire;

/**
 * Commands of one client on their way to the leader.
 *
 * @param number rises within the slot
 * @param attempt counts how often it was sent. The sender accepts only the answer to the last attempt: one that changed nothing is not remembered, and so may run
 *     again with another result
 * @param term of the leader that it is meant for
 * @param mayRun false to cancel it, and to ask only whether it has run
 * @param sinceNumber 0 unless an earlier attempt may have run; then as for {@code ReplyTable.mayHaveForgotten}
 * @param waitedMillis how long ago the client sent it
 * @param commands empty for a read barrier
 */
public record Request(Slot slot, long number, int attempt, int term, boolean mayRun, long sinceNumber, long waitedMillis, Payload commands) {

    public static Request read(Input in) {
        return new Request(new Slot(in.i64(), in.i32()), in.i64(), in.i32(), in.i32(), in.flag(), in.i64(), in.i64(), Payload.read(in));
    }

    public void write(Output out) {
        out.i64(slot.run()).i32(slot.index()).i64(number).i32(attempt).i32(term).flag(mayRun).i64(sinceNumber).i64(waitedMillis).bytes(commands.bytes());
    }
}
