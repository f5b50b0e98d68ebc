package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.UncheckedCommandException;
import io.grapevine.redis.values.TypedEntries.Change;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.function.BiFunction;

/** Applies a {@link Change} under the node's lock, and tells its command afterwards what it has found and what it has left. */
final class ValueChange<V extends TypedValue> implements BiFunction<V, Write, V> {

    private final Change<V> change;
    private V before;
    private V after;

    ValueChange(V empty, Change<V> change) {
        this.change = change;
        this.before = empty;
        this.after = empty;
    }

    @Override
    public V apply(V value, Write write) {
        try {
            before = value;
            after = change.apply(value, write);
            return after;
        } catch (CommandException e) {
            throw new UncheckedCommandException(e);
        }
    }

    V before() {
        return before;
    }

    V after() {
        return after;
    }

    boolean isChanged() {
        return after != before;
    }

    /** How many elements the value has more than before. */
    int growth() {
        return after.size() - before.size();
    }
}
