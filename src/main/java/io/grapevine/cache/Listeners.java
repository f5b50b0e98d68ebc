package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.base.LargeValue;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryObserver;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.node.Node;
import io.grapevine.store.block.EntryKind;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listeners of one cache. The map reports its changes only while there are listeners. */
public final class Listeners implements EntryObserver {

    /** About what a change of one element copies of a large collection: a leaf, and the path to it. */
    private static final int COPIED_PATH_BYTES = 8 << 10;

    private final ByteKeyCache cache;
    private final List<ListenerQueue> queues = new CopyOnWriteArrayList<>();
    private volatile @Nullable Consumer<byte[]> watcher;
    private volatile @Nullable ChangeLog log;
    /**
     * The last change, until its write has ended the versions that it replaces. Only then is the ETag of a value that
     * merges known. For the writing thread.
     */
    private @Nullable OpenChange open;

    private record OpenChange(Change.Kind kind, CacheEntry entry) {}

    Listeners(ByteKeyCache cache) {
        this.cache = cache;
    }

    /**
     * As {@link Cache#listen}, for all databases, and writes wait while the listener's queue is full. The listener must
     * neither block nor take the node's lock.
     */
    public Subscription addWithBackpressure(EntryListener listener) {
        return add(listener, true, ListenerQueue.Overflow.WAIT);
    }

    /** @param ofAllDatabases whether the listener hears of databases above 0, too */
    public Subscription add(EntryListener listener, boolean ofAllDatabases) {
        return add(listener, ofAllDatabases, ListenerQueue.Overflow.DROP);
    }

    private Subscription add(EntryListener listener, boolean ofAllDatabases, ListenerQueue.Overflow overflow) {
        ListenerQueue queue = new ListenerQueue(notNull("listener", listener), cache.driver(), ofAllDatabases, overflow);
        change(() -> queues.add(queue));
        queue.start();
        return () -> {
            change(() -> queues.remove(queue));
            queue.end();
        };
    }

    /** Whether somebody hears of each change. */
    boolean isAny() {
        return !queues.isEmpty() || log != null;
    }

    /**
     * Sets who hears at once of each value that merges when it has changed, whichever node wrote it; null for nobody.
     *
     * @param onChange gets the address of the key. The writing thread calls it under the node's lock, so it has to be
     *     quick and must neither throw nor call the cache
     */
    public void watch(@Nullable Consumer<byte[]> onChange) {
        change(() -> watcher = onChange);
    }

    private void change(Runnable edit) {
        cache.driver().run((node, now) -> {
            edit.run();
            observe(node);
        });
    }

    /** Sets the log that gets the changes of database 0; null for none. For a thread that holds the node's lock. */
    void record(Node node, @Nullable ChangeLog changes) {
        onFlush();
        log = changes;
        observe(node);
    }

    private void observe(Node node) {
        node.map().observers().set(EntryKind.PLAIN, queues.isEmpty() && watcher == null && log == null ? null : this);
        cache.owners().leader().setCommitObserver(isAny() ? new Commits() : null);
    }

    /**
     * Hears the leader's writes to strong keys when they are committed. Only the watcher hears them at once, because it serves the leader's blocked commands.
     */
    private final class Commits implements EntryObserver {

        @Override
        public void onLive(Entry entry, @Nullable Entry old) {
            publishLive(entry, old);
        }

        @Override
        public void onGone(Entry entry, @Nullable RemovalCause cause) {
            publishGone(entry, cause);
        }
    }

    private boolean isPublishedAtOnce(Entry entry) {
        return isAny() && !cache.owners().leader().isUncommitted(entry);
    }

    @Override
    public void onLive(Entry entry, @Nullable Entry old) {
        Consumer<byte[]> watching = watcher;
        if (watching != null && (entry.kind() == EntryKind.TYPED || old != null && old.kind() == EntryKind.TYPED)) {
            watching.accept(entry.address());
        }
        if (isPublishedAtOnce(entry)) {
            publishLive(entry, old);
        }
    }

    private void publishLive(Entry entry, @Nullable Entry old) {
        if (log != null && entry.database() == 0) {
            onFlush();
            Change.Kind kind = old == null ? Change.Kind.CREATED
                    : isTouch(entry, old) ? Change.Kind.TOUCHED : Change.Kind.REPLACED;
            open = new OpenChange(kind, cache.entries().read(entry, cache.nanos()));
            if (entry.kind() != EntryKind.TYPED || entry.isStrong()) {
                onFlush();
            }
        }
        if (queues.isEmpty()) {
            return;
        }
        long nanos = cache.nanos();
        publish(old == null ? EntryEvent.Kind.CREATED : EntryEvent.Kind.REPLACED, cache.entries().read(entry, nanos), old == null ? null : cache.entries().readAlone(old, nanos));
    }

    @Override
    public void onVersionReplaced(Entry remaining) {
        if (log == null || remaining.database() != 0 || remaining.isStrong()) {
            return;
        }
        OpenChange last = open;
        Change.Kind kind = Change.Kind.REPLACED;
        if (last != null && last.entry.stored().hasShownKeyOf(remaining)) {
            kind = last.kind;
        } else {
            onFlush();
        }
        open = new OpenChange(kind, cache.entries().read(remaining, cache.nanos()));
    }

    @Override
    public void onFlush() {
        OpenChange last = open;
        ChangeLog recording = log;
        open = null;
        if (last != null && recording != null) {
            recording.add(last.kind, last.entry);
        }
    }

    /** Whether an entry is the same write as the old one, with another ttl. */
    private static boolean isTouch(Entry entry, Entry old) {
        return (entry.isStrong() ? entry.timestamp() == old.timestamp() : entry.number() == old.number()) && entry.origin().equals(old.origin());
    }

    @Override
    public void onGone(Entry entry, @Nullable RemovalCause cause) {
        Consumer<byte[]> watching = watcher;
        if (watching != null && entry.kind() == EntryKind.TYPED) {
            watching.accept(entry.address());
        }
        if (isPublishedAtOnce(entry)) {
            publishGone(entry, cause);
        }
    }

    private void publishGone(Entry entry, @Nullable RemovalCause cause) {
        ChangeLog recording = log;
        if (recording != null && entry.database() == 0) {
            onFlush();
            recording.add(cause == RemovalCause.EXPIRED ? Change.Kind.EXPIRED
                    : cause == null || cause == RemovalCause.EVICTED ? Change.Kind.EVICTED
                    : Change.Kind.REMOVED, cache.entries().readAlone(entry, cache.nanos()));
        }
        if (queues.isEmpty()) {
            return;
        }
        publish(cause == RemovalCause.EXPIRED ? EntryEvent.Kind.EXPIRED
                : cause == null || cause == RemovalCause.EVICTED ? EntryEvent.Kind.EVICTED
                : EntryEvent.Kind.REMOVED, cache.entries().readAlone(entry, cache.nanos()), null);
    }

    /**
     * The memory that an event retains in a queue without gaps. Versions of a large collection share most of their memory, and the latest one is either in
     * the map or counted by a later event. With the whole weight, each write to such a collection would wait for the listener.
     */
    private static int unsharedBytes(CacheEntry entry, @Nullable CacheEntry old, int wholeBytes) {
        LargeValue value = entry.stored().largeValue();
        long changedBytes = value == null || old == null ? wholeBytes : value.changedBytesSince(old.stored().largeValue());
        if (value == null || changedBytes >= wholeBytes) {
            return wholeBytes;
        }
        long changedParts = 1 + changedBytes * value.partCount() / Math.max(1, value.weightBytes());
        return (int) Math.min(wholeBytes, changedBytes + changedParts * COPIED_PATH_BYTES + value.unsharedBytes());
    }

    private void publish(EntryEvent.Kind kind, CacheEntry entry, @Nullable CacheEntry old) {
        EntryEvent event = new EntryEvent(kind, entry, old);
        int bytes = entry.weightBytes() + (old == null ? 0 : old.weightBytes());
        boolean isCommon = entry.database() == 0;
        // The time stands still during a step.
        long step = cache.readNanos();
        for (ListenerQueue queue : queues) {
            if (isCommon || queue.ofAllDatabases()) {
                queue.offer(event, queue.overflow() == ListenerQueue.Overflow.WAIT ? unsharedBytes(entry, old, bytes) : bytes, step);
            }
        }
    }
}
