package io.grapevine.strong.log;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Position;
import java.nio.ByteBuffer;

/**
 * The last bytes of each batch of a log segment. All times in a checkpoint and its segments are on one monotonic clock. The last stamp relates that clock to the
 * wall clock, by which a later run measures its {@link Downtime}. If that run continues the log, it advances the clock of the files by so much, and keeps using it.
 *
 * @param position the end of the node's log
 */
record BatchStamp(long nanos, long wallMillis, Position position) {

    static final int BYTES = 4 * Long.BYTES + Integer.BYTES;

    /** Takes the stamp off the end of a batch. */
    static BatchStamp cut(ByteBuffer batch) {
        Input in = new Input(batch.slice(batch.limit() - BYTES, BYTES));
        batch.limit(batch.limit() - BYTES);
        return new BatchStamp(in.i64(), in.i64(), Position.read(in));
    }

    void write(Output out) {
        position.write(out.i64(nanos).i64(wallMillis));
    }
}
