package io.grapevine.strong.wire;

import io.grapevine.base.IdempotencyKey;
import io.grapevine.base.WriteAttempt;
import org.jspecify.annotations.Nullable;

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
 * @param needsQuorum whether the leader has to commit a record before it answers, instead of relying on its lease
 * @param deadlineMillis as in {@link WriteAttempt}
 */
public record Request(Slot slot, long number, int attempt, int term, boolean mayRun, long sinceNumber,
        long waitedMillis, Payload commands, boolean needsQuorum, long deadlineMillis,
        @Nullable IdempotencyKey idempotencyKey) {

    /** The first byte of the commands of a request that writes one entry for HTTP or Java. Redis commands begin with a lower one, and so do atomic operations. */
    public static final int ENTRY_WRITE = 255;

    /** A request without a deadline and an idempotency key. */
    public Request(Slot slot, long number, int attempt, int term, boolean mayRun, long sinceNumber, long waitedMillis,
            Payload commands, boolean needsQuorum) {
        this(slot, number, attempt, term, mayRun, sinceNumber, waitedMillis, commands, needsQuorum,
                WriteAttempt.NO_DEADLINE, null);
    }

    public static boolean isEntryWrite(byte[] commands) {
        return commands.length > 0 && Byte.toUnsignedInt(commands[0]) == ENTRY_WRITE;
    }

    public static Request read(Input in) {
        return new Request(new Slot(in.i64(), in.i32()), in.i64(), in.i32(), in.i32(), in.flag(), in.i64(), in.i64(),
                Payload.read(in), in.optional(Input::flag, false), in.optional(Input::i64, WriteAttempt.NO_DEADLINE),
                in.optional(Input::flag, false) ? readKey(in) : null);
    }

    private static IdempotencyKey readKey(Input in) {
        return new IdempotencyKey(in.i64(), in.i64(), in.i64(),
                in.optional(Input::i64, IdempotencyKey.UNKNOWN_IDENTITY), in.optional(Input::flag, false));
    }

    /** Whether it asks only for the commit index. */
    public boolean isBarrier() {
        return mayRun && commands.size() == 0;
    }

    public void write(Output out) {
        out.i64(slot.run()).i32(slot.index()).i64(number).i32(attempt).i32(term).flag(mayRun).i64(sinceNumber).i64(waitedMillis)
                .sharedBytes(commands.bytes());
        if (deadlineMillis != WriteAttempt.NO_DEADLINE || idempotencyKey != null) {
            out.optional(Output::flag, needsQuorum).optional(Output::i64, deadlineMillis);
        } else if (needsQuorum) {
            out.optional(Output::flag, true);
        }
        if (idempotencyKey != null) {
            out.optional((Output to, IdempotencyKey key) ->
                    to.flag(true).i64(key.high()).i64(key.low()).i64(key.fingerprint()), idempotencyKey);
            if (idempotencyKey.identity() != IdempotencyKey.UNKNOWN_IDENTITY) {
                out.optional(Output::i64, idempotencyKey.identity()).optional(Output::flag, idempotencyKey.isOfBatch());
            }
        }
    }
}
