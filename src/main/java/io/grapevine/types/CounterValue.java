package io.grapevine.types;

import io.grapevine.base.Origin;
import io.grapevine.types.RefusedWriteException.Why;
import java.math.BigDecimal;
import java.util.Objects;

/** A number to which several nodes can add at the same time. */
public final class CounterValue extends TypedValue {

    /** A counter that starts from 0. */
    public static final CounterValue ZERO = new CounterValue(Fields.NONE);

    /** A counter is a hash whose only field has this name. */
    public static final byte[] NAME = {};

    /** Compaction keeps the additions of a node that was cut off for at most this long: two days, in timestamps. */
    public static final long TOLERATED_ABSENCE = 2 * EndedRuns.DAY;

    CounterValue(Fields fields) {
        super(fields);
    }

    /**
     * Makes a counter of a plain value. Two nodes that do this with the same write at the same time count from one number, not
     * from two.
     *
     * @param origin the origin that wrote the plain value
     * @param timestamp of that write
     */
    public static CounterValue of(Origin origin, long timestamp, byte[] text) {
        if (Decimals.decimal(text) == null) {
            throw new RefusedWriteException(Why.NOT_A_NUMBER, "the value is not a number");
        }
        return new CounterValue(Fields.NONE.set(new Write(origin, timestamp, false), NAME, text.clone()));
    }

    @Override
    public Type type() {
        return Type.COUNTER;
    }

    /** The number as text, in decimal notation without an exponent. A text that nobody has added to is returned as it was written. */
    public byte[] text() {
        return Objects.requireNonNullElse(Increments.text(fields().content(NAME)), Decimals.text(BigDecimal.ZERO));
    }

    /** Whether a write with this timestamp would compact the counter, if it {@linkplain Write#addsUp may}. */
    public boolean hasManyOldWriters(long timestamp) {
        return EndedRuns.areMany(fields(), timestamp);
    }

    /** Adds to an integer. Refuses a sum that does not fit into 64 bits. */
    public CounterValue add(Write write, long amount) {
        Write next = EndedRuns.next(fields(), write);
        return new CounterValue(Increments.addInteger(EndedRuns.addUp(fields(), next), next, NAME, amount));
    }

    /** Adds a number such as {@code -0.5} or {@code 3e2}, exactly. */
    public CounterValue add(Write write, String amount) {
        Write next = EndedRuns.next(fields(), write);
        return new CounterValue(Increments.addDecimal(EndedRuns.addUp(fields(), next), next, NAME, Increments.parse(amount)));
    }
}
