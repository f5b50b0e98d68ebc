package io.grapevine.replication.eviction;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.send.ActivePeers;
import io.grapevine.replication.send.Disseminator;
import io.grapevine.replication.send.PendingChange;
import java.util.ArrayDeque;

/**
 * Knows which writes of this node the peers have not acknowledged: all from the lowest number that is still in a queue. To find that number takes a pass over
 * the queues, so it is cached for a time that grows with their length. A cached number is never too high.
 */
final class UndeliveredWrites {

    /** How long the result of a pass is used, for each change in the queues. */
    private static final long CACHED_NANOS_PER_CHANGE = 1_000;
    /** The backlog is measured in steps of this fraction of {@code maxBytes}. */
    private static final int STEPS = 64;
    /** Writers are delayed from this many steps on, and by the longest time at {@link #MAX_BACKLOG_STEPS}. */
    private static final int FREE_BACKLOG_STEPS = 4;
    private static final int MAX_BACKLOG_STEPS = 16;
    private static final long MAX_DELAY_NANOS = 50_000_000L;

    private final OrMap map;
    private final ActivePeers peers;
    private long stepBytes;
    /** The numbers of the writes that completed the latest steps, the oldest first. */
    private final ArrayDeque<Long> steps = new ArrayDeque<>();
    private long bytesInStep;
    /** The lowest number that any peer has not acknowledged, the same for the peers that keep up, and the lowest one that an answer waits for. */
    private long firstUnacknowledged;
    private long firstAwaited;
    private long firstHeldBack;
    private long cachedSinceNanos;
    private long cachedForNanos;
    private long cachedIssued;

    UndeliveredWrites(OrMap map, ActivePeers peers, long maxBytes) {
        this.map = map;
        this.peers = peers;
        setMaxBytes(maxBytes);
    }

    void setMaxBytes(long maxBytes) {
        stepBytes = Math.max(1, maxBytes / STEPS);
        bytesInStep = Math.min(bytesInStep, stepBytes - 1);
    }

    void onWritten(Entry entry) {
        // Of a large value, only the change is sent.
        bytesInStep += entry.largeValue() == null ? entry.weightBytes() : 0;
        for (; bytesInStep >= stepBytes; bytesInStep -= stepBytes) {
            steps.add(entry.number());
            if (steps.size() > MAX_BACKLOG_STEPS) {
                steps.remove();
            }
        }
    }

    /** Looks at the queues again, unless that was done a moment ago. */
    void update(Now now) {
        if (now.nanos() - cachedSinceNanos >= cachedForNanos || map.own().issued() < cachedIssued) {
            refresh(now);
        }
    }

    void refresh(Now now) {
        cachedSinceNanos = now.nanos();
        cachedForNanos = 0;
        cachedIssued = map.own().issued();
        firstAwaited = map.own().issued() + 1;
        firstUnacknowledged = firstAwaited;
        firstHeldBack = firstAwaited;
        peers.forEachQueue(queue -> {
            boolean keepsUp = queue.isInSync() && !queue.isSilent(now);
            queue.forEachUnacknowledged(change -> add(change, keepsUp || change.holdsBack()));
        });
    }

    private void add(PendingChange change, boolean isAwaited) {
        cachedForNanos += CACHED_NANOS_PER_CHANGE;
        Dot dot = change.entry;
        if (dot != null && !change.isTouch && change.hops != Disseminator.NOT_FORWARDED && dot.origin().equals(map.self())) {
            firstUnacknowledged = Math.min(firstUnacknowledged, dot.number());
            firstAwaited = isAwaited ? Math.min(firstAwaited, dot.number()) : firstAwaited;
            firstHeldBack = change.holdsBack() ? Math.min(firstHeldBack, dot.number()) : firstHeldBack;
        }
    }

    /**
     * Whether this node has written the entry, and a peer that is in sync may lack it. Of the writes that no answer waits for, only the latest
     * {@link #MAX_BACKLOG_STEPS} steps count: a writer that ignores its delay must not push all else out of the cache.
     */
    boolean isAwaited(Entry entry) {
        long first = steps.size() < MAX_BACKLOG_STEPS ? firstAwaited : Math.min(firstHeldBack, Math.max(firstAwaited, steps.element()));
        return entry.number() >= first && entry.origin().equals(map.self());
    }

    /** Whether this node has written the entry, and any peer may lack it, even one that is late. */
    boolean isUnacknowledged(Entry entry) {
        return entry.number() >= firstUnacknowledged && entry.origin().equals(map.self());
    }

    /** How long to delay writes, so that the backlog stays a small part of the cache. */
    long writeDelayNanos(Now now) {
        if (steps.size() <= FREE_BACKLOG_STEPS) {
            return 0;
        }
        return MAX_DELAY_NANOS * Math.max(0, backlogSteps(now) - FREE_BACKLOG_STEPS) / (MAX_BACKLOG_STEPS - FREE_BACKLOG_STEPS);
    }

    /** About what the writes weigh that {@link #isAwaited} selects. */
    long backlogBytes(Now now) {
        return backlogSteps(now) * stepBytes;
    }

    private int backlogSteps(Now now) {
        update(now);
        while (!steps.isEmpty() && (steps.element() < firstAwaited || steps.element() > map.own().issued())) {
            steps.remove();
        }
        return steps.size();
    }
}
