package io.grapevine.replication.eviction;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.ActivePeers;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Knows which entries the {@link Evictor} has to spare for the moment, however seldom they are read: writes of this node that peers have not acknowledged, the
 * latest writes of all nodes, and messages.
 *
 * <p>Only its publisher evicts a message, because no other node knows whether all have received it.
 */
public final class SparedEntries {

    /** What is spared. A node that finds nothing else to evict goes from one level to the next. */
    enum Level {
        /** Unacknowledged writes and the latest ones. */
        NEW_WRITES,
        /** Only the latest small writes: to evict them would make little room. */
        NEW_SMALL_WRITES,
        /** Only messages, as at the levels before. */
        MESSAGES
    }

    /** Where acknowledgements do not tell that all members have a message, it counts as delivered after this time. */
    private static final long MESSAGE_SPREAD_NANOS = 2_000_000_000L;
    private static final int MAX_SMALL_BYTES = 4_096;

    private record Published(Entry message, long nanos) {}

    private final ReplicationSettings settings;
    private final OrMap map;
    private final UndeliveredWrites undelivered;
    private final BooleanSupplier sendsToAll;
    private long smallBytes;
    /** Large writes have a window of their own, so that a flood of them does not push the small ones out. */
    private final WriteWindow small = new WriteWindow(0);
    private final WriteWindow large = new WriteWindow(0);
    /** The messages of this node, the oldest first. All have the same ttl, so those that have ended are at the head. */
    private final ArrayDeque<Published> published = new ArrayDeque<>();

    /** @param sendsToAll whether this node sends its writes to every member itself */
    public SparedEntries(ReplicationSettings settings, OrMap map, ActivePeers peers, BooleanSupplier sendsToAll) {
        this.settings = settings;
        this.map = map;
        this.sendsToAll = sendsToAll;
        undelivered = new UndeliveredWrites(map, peers, settings.maxBytes());
        setMaxBytes(settings.maxBytes());
    }

    // ---- inputs

    void setMaxBytes(long maxBytes) {
        undelivered.setMaxBytes(maxBytes);
        smallBytes = Math.min(MAX_SMALL_BYTES, maxBytes / 256);
        small.resize(maxBytes / 32);
        large.resize(maxBytes / 64);
    }

    /** This node has written an entry. */
    public void onWritten(Now now, Entry entry) {
        undelivered.onWritten(entry);
        if (entry.isMessage()) {
            forgetEndedMessages();
            published.add(new Published(entry, now.nanos()));
        } else {
            onLive(now, entry, entry.timestamp());
        }
    }

    /** An entry was written here, or has arrived. */
    public void onLive(Now now, EntryBlock entry, long timestamp) {
        if (entry.kind().isOfClients()) {
            int weightBytes = entry.wholeBytes() + Entry.OVERHEAD_BYTES;
            (weightBytes <= smallBytes ? small : large).add(now, timestamp, weightBytes);
        }
    }

    /** To be called regularly, so that expired messages do not stay in memory. */
    public void forgetEndedMessages() {
        while (!published.isEmpty() && !published.element().message.isLive()) {
            published.remove();
        }
    }

    // ---- outputs

    /** The entries that have to stay at a level. */
    Predicate<Entry> at(Now now, Level level) {
        undelivered.update(now);
        return entry -> !entry.isLocal() && (entry.isMessage() || isSpared(now, entry, level));
    }

    private boolean isSpared(Now now, Entry entry, Level level) {
        if (level == Level.MESSAGES || entry.isEmptied()) {
            return false;
        }
        boolean isSmall = entry.weightBytes() <= smallBytes;
        if (entry.kind() == EntryKind.SUBSCRIBERS || isSmall && small.contains(now, entry)) {
            return true;
        }
        return level == Level.NEW_WRITES && (undelivered.isAwaited(entry) || !isSmall && large.contains(now, entry));
    }

    /** Looks at the queues of the peers now, however lately that was done. */
    void refresh(Now now) {
        undelivered.refresh(now);
    }

    /** Whether this node has written the entry, and a peer that is in sync may lack it. */
    boolean isUndelivered(Entry entry) {
        return !entry.isLocal() && undelivered.isAwaited(entry);
    }

    /** The oldest message of this node; null if it has none. */
    @Nullable Entry oldestMessage() {
        forgetEndedMessages();
        return published.isEmpty() ? null : published.element().message;
    }

    /**
     * The oldest message of this node, if all peers have it. While messages take little room, they stay anyway: a member that was cut off for a moment
     * still gets them.
     */
    @Nullable Entry deliveredMessage(Now now) {
        Entry oldest = oldestMessage();
        if (oldest == null) {
            return null;
        }
        undelivered.update(now);
        boolean hasSpread = now.nanos() - published.element().nanos >= MESSAGE_SPREAD_NANOS;
        boolean mayGo = map.counts().messageBytes() > settings.slackBytes() && (hasSpread || sendsToAll.getAsBoolean());
        return mayGo && !undelivered.isUnacknowledged(oldest) ? oldest : null;
    }

    /** About how much this node has written that peers in sync have not acknowledged, up to a quarter of {@code maxBytes}. */
    long undeliveredBytes(Now now) {
        return undelivered.backlogBytes(now);
    }

    /** How long to delay writes, because what cannot be evicted yet fills a cache that is nearly full. */
    public long writeDelayNanos(Now now) {
        return map.counts().liveBytes() < settings.nearlyFullBytes() ? 0 : undelivered.writeDelayNanos(now);
    }
}
