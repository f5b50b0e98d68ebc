package io.grapevine.cache;

import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryObserver;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.node.Node;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Messages that clients publish to channels, for the clients of all nodes. Each is an entry of the map that lives for seconds, so it reaches the other
 * nodes as every write does.
 *
 * <p>A node passes on each message at most once, and those of one node in the order in which they were published. A message that arrives before an
 * earlier one waits for as long as that can still come; then the earlier one is dropped. Thread-safe.
 *
 * <h2>Decision 30: messages between clients are entries that live for 5 s</h2>
 * {@code PUBLISH} writes an entry under a key that no interface shows. Each node passes it on to its subscribers when it becomes live there ({@code
 * cache/Messages.java}). So deltas, acknowledgements, resends and exchanges carry messages as they carry every write: a lost datagram loses none,
 * above 16 members each crosses the wire once or twice, and a node that joins or was cut off gets those of the last 5 s.
 *
 * <p><b>Order.</b> The map has no order between keys, and a resent datagram comes late. So each message has a number among those of its node. Nodes
 * keep later ones until the next number comes, or the map shows that it has ended, or they expire themselves. What comes after that is dropped: a
 * message in the wrong order would do more harm than none, and Redis promises no more.
 *
 * <p><b>Subscribers are counted by entries, too</b> ({@code cache/SubscriberCounts.java}). So {@code PUBSUB NUMSUB} needs no question to other
 * nodes. To ask all members at each {@code PUBLISH} would take a round trip, and longer than that while one of them is dead.
 *
 * <h3>Instead of</h3>
 *
 * <ul>
 * <li><i>A message kind of its own, sent to each member once</i>, loses what a datagram loses. To resend it needs acknowledgements, queues with
 *     limits and a way through large clusters, which is what deltas have.
 * <li><i>One entry for each channel</i>: two messages in one datagram would become one.
 * </ul>
 *
 * <p><b>Cost.</b> A message costs what a write and an expiry cost, also on nodes without subscribers, and about 200 bytes on every node for 5 s.
 * Each subscription, and its end, is a write.
 */
public final class Messages implements EntryObserver {

    /** How many messages of one node wait for an earlier one. */
    static final int MAX_WAITING = 4_096;
    /** The same in bytes. The map may have evicted them, so it does not count them. */
    static final long MAX_WAITING_BYTES = SmallHeap.limit(24 << 20);
    /** How many origins are remembered that have published something. */
    private static final int MAX_PUBLISHERS = 1_024;

    private final ByteKeyCache cache;
    private final List<ListenerQueue> queues = new CopyOnWriteArrayList<>();

    /** All else is used under the node's lock. */
    private final Map<Origin, Publisher> publishers = new LruMap<>(MAX_PUBLISHERS);
    private long publishedCount;
    private volatile boolean waiting;
    private volatile long lateCount;
    private volatile long missedCount;

    /** What has arrived from one origin. */
    private static final class Publisher {
        /** The number of the message that is passed on next. */
        long next;
        /** The number in the dot of the last one that was passed on. */
        long lastDotNumber;
        /** Messages that arrived before it. */
        final TreeMap<Long, EarlyMessage> early = new TreeMap<>();
        long earlyBytes;
    }

    private record EarlyMessage(Entry entry, EntryEvent event) {}

    Messages(ByteKeyCache cache) {
        this.cache = cache;
        cache.driver().run((node, now) -> node.map().observers().set(EntryKind.MESSAGE, this));
    }

    /**
     * Publishes a message. It has reached the receivers of this node when the method returns, and reaches those of others within milliseconds. A command
     * that {@linkplain io.grapevine.node.strong.WriteStaging stages its writes} publishes it with them.
     *
     * @throws IllegalArgumentException if channel and payload are too long
     */
    public void publish(Message.Kind kind, byte[] channel, byte[] payload) {
        if ((long) channel.length + payload.length > cache.maxValueBytes()) {
            throw new IllegalArgumentException("the message has " + ((long) channel.length + payload.length) + " bytes with its channel; allowed: at most "
                    + cache.maxValueBytes() + " (cache.maxValueBytes)");
        }
        cache.driver().run((node, now) -> node.staging().whenReleased(now, channel.length + payload.length, later -> publish(node, later, kind, channel, payload)));
    }

    private void publish(Node node, Now now, Message.Kind kind, byte[] channel, byte[] payload) {
        OrMap map = node.map();
        long number = ++publishedCount;
        Key key = map.key(EntryKind.MESSAGE.key((map.self() + Long.toString(number, Character.MAX_RADIX)).getBytes(StandardCharsets.US_ASCII)));
        node.writes().put(now, key, "", Message.pack(number, kind, channel, payload), Message.TTL_NANOS);
    }

    /** The time now, to tell which messages are older. */
    public Message.Moment now() {
        return cache.driver().call((node, now) -> new Message.Moment(cache.nanos(), node.map().hlc().at(now)));
    }

    /**
     * Calls a receiver for each message that arrives from now on.
     *
     * @return closing it ends the calls
     */
    public Subscription receive(MessageReceiver receiver) {
        ListenerQueue queue = new ListenerQueue(new EntryListener() {
            @Override
            public void onEvent(EntryEvent event) {
                receiver.onMessage(new Message(event.entry()));
            }

            @Override
            public void onLost(long count) {
                receiver.onLost(count);
            }
        }, cache.driver(), false, ListenerQueue.Overflow.DROP);
        cache.atomically(() -> queues.add(queue));
        queue.start();
        return () -> {
            cache.atomically(() -> queues.remove(queue));
            queue.end();
        };
    }

    /** How many messages arrived too late: after a later one of the same node had been passed on. */
    public long lateCount() {
        return lateCount;
    }

    /** How many messages of other nodes did not arrive in time, so that later ones were passed on without them. */
    public long missedCount() {
        return missedCount;
    }

    /** Passes on the messages whose missing predecessors cannot come any more. To be called about once a second; it does nothing if none wait. */
    public void releaseWaiting() {
        if (waiting) {
            cache.driver().run((node, now) -> {
                waiting = false;
                for (Publisher publisher : publishers.values()) {
                    while (!publisher.early.isEmpty() && !canFillGap(node.map(), publisher, now.nanos())) {
                        skipMissing(publisher);
                    }
                    waiting |= !publisher.early.isEmpty();
                }
            });
        }
    }

    // ---- under the node's lock

    @Override
    public void onLive(Entry entry, @Nullable Entry old) {
        long number = Message.number(entry.block(), entry.valueOffset());
        if (number < 0) {
            return;
        }
        Publisher publisher = publishers.get(entry.origin());
        if (publisher == null) {
            publisher = new Publisher();
            publisher.next = number;
            publishers.put(entry.origin(), publisher);
        }
        if (number < publisher.next) {
            lateCount++;
        } else if (queues.isEmpty()) {
            publisher.next = number + 1;
            publisher.lastDotNumber = entry.number();
            publisher.early.clear();
            publisher.earlyBytes = 0;
        } else {
            EntryEvent event = new EntryEvent(EntryEvent.Kind.CREATED, cache.entries().read(entry, cache.nanos()), null);
            if (number == publisher.next) {
                passOn(publisher, entry, event);
                passOnFollowing(publisher);
            } else {
                waiting = true;
                if (publisher.early.put(number, new EarlyMessage(entry, event)) == null) {
                    publisher.earlyBytes += event.entry().weightBytes();
                }
                while (publisher.early.size() > MAX_WAITING || publisher.early.size() > 1 && publisher.earlyBytes > MAX_WAITING_BYTES) {
                    skipMissing(publisher);
                }
            }
        }
    }

    @Override
    public void onGone(Entry entry, @Nullable RemovalCause cause) {
        // It was passed on when it arrived.
    }

    /** Whether a message before the first early one can still arrive: it would not have expired, and this node has not heard of all writes of the publisher in between. */
    private static boolean canFillGap(OrMap map, Publisher publisher, long nanos) {
        Entry later = publisher.early.firstEntry().getValue().entry;
        long first = publisher.lastDotNumber + 1;
        long last = later.number() - 1;
        return later.leftNanos(nanos) > 0 && first <= last && map.dots().seen(later.origin(), first, last).size() <= last - first;
    }

    private void skipMissing(Publisher publisher) {
        missedCount += publisher.early.firstKey() - publisher.next;
        publisher.next = publisher.early.firstKey();
        passOnFollowing(publisher);
    }

    private void passOnFollowing(Publisher publisher) {
        for (EarlyMessage next = publisher.early.remove(publisher.next); next != null; next = publisher.early.remove(publisher.next)) {
            publisher.earlyBytes -= next.event.entry().weightBytes();
            passOn(publisher, next.entry, next.event);
        }
    }

    private void passOn(Publisher publisher, Entry entry, EntryEvent event) {
        publisher.next++;
        publisher.lastDotNumber = entry.number();
        for (ListenerQueue queue : queues) {
            queue.offer(event, event.entry().weightBytes(), 0);
        }
    }
}
