package io.grapevine.crdt;

import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells subscribers which dots have changed their state or their TTL. It keeps only numbers and no entries: a
 * subscriber reads the present state of those dots later, with a {@link ChangeScan}. For the writing thread.
 */
public final class ChangeTracker {

    /** Collects the changes from its creation until it is closed or interrupted. */
    public final class Subscription {

        private ChangedDots dots = new ChangedDots();
        private boolean isInterruptible = true;

        /** While the node loads a snapshot, strong keys get their prefixes without moving any key. */
        public void setInterruptible(boolean interruptible) {
            isInterruptible = interruptible;
        }

        /** Returns the changes since the previous call; null if the subscription has ended. */
        public @Nullable ChangedDots take() {
            if (!isOpen()) {
                return null;
            }
            ChangedDots taken = dots;
            dots = new ChangedDots();
            return taken;
        }

        public boolean isOpen() {
            return subscriptions.contains(this);
        }

        public boolean hasChanges() {
            return !dots.isEmpty();
        }

        public void close() {
            subscriptions.remove(this);
            dots = new ChangedDots();
        }
    }

    private final List<Subscription> subscriptions = new ArrayList<>();
    /** This node's origin while it loads entries; otherwise null. */
    private @Nullable Origin loader;
    /** The entry that has died last. If it is live again in the same step, only its TTL has changed. */
    private @Nullable Origin deadOrigin;

    private long deadNumber;
    private long deadContentHash;

    ChangeTracker() {}

    public Subscription subscribe() {
        Subscription subscription = new Subscription();
        subscriptions.add(subscription);
        return subscription;
    }

    /** Ends all subscriptions, because keys move between the map and the strong entries, which no dot describes. */
    public void interrupt() {
        subscriptions.removeIf(subscription -> subscription.isInterruptible);
        deadOrigin = null;
    }

    /**
     * Runs a step that loads entries from the disk. Their dots count as changed, but not their contents and TTLs.
     *
     * @param self the origin of this run, whose entries are never on the disk yet
     */
    public void load(Origin self, Runnable step) {
        loader = self;
        try {
            step.run();
        } finally {
            loader = null;
        }
    }

    /** The numbers from {@code first} to {@code last}, both included, may have another state. */
    public void onSeen(Origin origin, long first, long last) {
        for (int i = 0; i < subscriptions.size(); i++) {
            subscriptions.get(i).dots.of(origin).changed.add(first, last);
        }
    }

    void onLive(Entry entry) {
        long number = entry.number();
        boolean isTouch =
                number == deadNumber && entry.origin().equals(deadOrigin) && entry.contentHash() == deadContentHash;
        for (int i = 0; i < subscriptions.size(); i++) {
            ChangedDots.OfOrigin dots = subscriptions.get(i).dots.of(entry.origin());
            dots.changed.add(number, number);
            if (!isLoaded(entry.origin())) {
                (isTouch ? dots.retimed : dots.added).add(number, number);
            }
        }
        deadOrigin = null;
    }

    void onDead(Entry entry) {
        if (!subscriptions.isEmpty()) {
            deadOrigin = entry.origin();
            deadNumber = entry.number();
            deadContentHash = entry.contentHash();
            onSeen(entry.origin(), deadNumber, deadNumber);
        }
    }

    /** The dot has another deadline, or is unknown now and may have a last touch on record. */
    void onTtlChanged(Dot dot) {
        onSeen(dot.origin(), dot.number(), dot.number());
        for (int i = 0; i < subscriptions.size() && !isLoaded(dot.origin()); i++) {
            subscriptions.get(i).dots.of(dot.origin()).retimed.add(dot.number(), dot.number());
        }
    }

    private boolean isLoaded(Origin origin) {
        return loader != null && !loader.equals(origin);
    }
}
