package io.grapevine.redis.values;

import io.grapevine.base.Slice;
import io.grapevine.cache.WriteBatch;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.WrittenEntry;
import io.grapevine.redis.resp.Request;
import java.util.function.Consumer;

/** A write of one element: an HSET of one field, an SADD, a ZADD or an LPUSH. */
final class PendingElement extends PendingFieldWrite {

    private static final byte[] NOTHING = {};
    /** An array that a long value has needed is not kept for the next command. */
    private static final int MAX_KEPT_BYTES = 2_048;

    private final Kind kind;
    private final ObjectPool<PendingElement> all;
    /** Has the element and its value, and may have more bytes behind them. */
    private byte[] arguments = NOTHING;
    private final Slice element = new Slice();
    private final Slice value = new Slice();

    /** What one command does with its element. Only fields and members of sorted sets have a value. */
    interface Kind {

        /** As {@link PendingFieldWrite#tryIn}, for a write that the result stands for then. */
        boolean tryIn(WriteBatch batch, WrittenEntry result, Slice element, Slice value);

        /** As {@link PendingFieldWrite#run}. */
        long run(Consumer<WriteResult> onWrite, byte[] key, byte[] element, byte[] value);
    }

    PendingElement(Kind kind, ObjectPool<PendingElement> all) {
        this.kind = kind;
        this.all = all;
    }

    /** Copies the arguments with the element and its value. */
    PendingElement with(Request request, int elementAt, int valueAt) {
        int valueFrom = reserve(request.length(elementAt), request.length(valueAt));
        request.copy(elementAt, arguments, 0);
        request.copy(valueAt, arguments, valueFrom);
        return this;
    }

    /** Copies the argument with the element. */
    PendingElement with(Request request, int elementAt, byte[] itsValue) {
        int valueFrom = reserve(request.length(elementAt), itsValue.length);
        request.copy(elementAt, arguments, 0);
        System.arraycopy(itsValue, 0, arguments, valueFrom, itsValue.length);
        return this;
    }

    /** As {@link #with(Request, int, byte[])}, for an element without a value. */
    PendingElement with(Request request, int elementAt) {
        return with(request, elementAt, NOTHING);
    }

    private int reserve(int elementLength, int valueLength) {
        int length = elementLength + valueLength;
        if (arguments.length < length) {
            arguments = new byte[length];
        }
        element.set(arguments, 0, elementLength);
        value.set(arguments, elementLength, length);
        return elementLength;
    }

    @Override
    public byte[] element() {
        return element.copy();
    }

    @Override
    boolean tryIn(WriteBatch batch) {
        return kind.tryIn(batch, this, element, value);
    }

    @Override
    long run(Consumer<WriteResult> onWrite) {
        return kind.run(onWrite, key(), element.copy(), value.copy());
    }

    @Override
    public void release() {
        super.release();
        if (arguments.length > MAX_KEPT_BYTES) {
            arguments = NOTHING;
            element.clear();
            value.clear();
        }
        all.putBack(this);
    }
}
