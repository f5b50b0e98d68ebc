package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.store.block.EntryKind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Who hears of the entries that come and go. The writing thread calls the observers, so they have to be quick. */
public final class MapObservers {

    /** By {@link EntryKind}. Values that merge and those with escaped keys have the observer of plain ones. */
    private final @Nullable EntryObserver[] byKind = new EntryObserver[EntryKind.values().length];

    final SiblingEvents siblingEvents;
    volatile Consumer<Entry> ofEvictions = entry -> {};

    MapObservers(SiblingEvents siblingEvents) {
        this.siblingEvents = siblingEvents;
    }

    /**
     * Sets the observer of one kind of entries; null for none. For the writing thread.
     *
     * @param kind {@link EntryKind#PLAIN} includes values that merge, and those with escaped keys
     */
    public void set(EntryKind kind, @Nullable EntryObserver observer) {
        byKind[kind.ordinal()] = observer;
    }

    /** Sets who hears of each entry that is evicted or shed. Thread-safe. */
    public void setOfEvictions(Consumer<Entry> observer) {
        ofEvictions = observer;
    }

    /** Reports the values that have changed because one of their versions has ended. For the writing thread. */
    public void flush(Now now) {
        EntryObserver listening = of(EntryKind.TYPED);
        siblingEvents.flush(listening, now.nanos());
        if (listening != null) {
            listening.onFlush();
        }
    }

    /** The observer of one kind of entries; null if there is none. */
    public @Nullable EntryObserver of(EntryKind kind) {
        return byKind[(kind == EntryKind.TYPED || kind == EntryKind.ESCAPED ? EntryKind.PLAIN : kind).ordinal()];
    }
}
