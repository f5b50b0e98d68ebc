package io.grapevine.atomic;

import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An operation of a client, and how it ended. Any thread may read it. */
public final class Call {

    private final Operation operation;
    private final Runnable onEnd;
    private volatile @Nullable Outcome outcome;
    private volatile Map<Bytes, AtomicEntry> entries = Collections.emptySortedMap();

    Call(Operation operation, Runnable onEnd) {
        this.operation = operation;
        this.onEnd = onEnd;
    }

    public Operation operation() {
        return operation;
    }

    /** How the operation ended; null as long as it runs. */
    public @Nullable Outcome outcome() {
        return outcome;
    }

    /** The keys that an {@link Operation.GetAll} has read, once it is done; otherwise empty. */
    public Map<Bytes, AtomicEntry> entries() {
        return entries;
    }

    /** Wakes the caller. To be called once, when the operation has ended. */
    public void wake() {
        onEnd.run();
    }

    void setEntries(Map<Bytes, AtomicEntry> read) {
        entries = read;
    }

    void end(Outcome how) {
        outcome = how;
    }
}
