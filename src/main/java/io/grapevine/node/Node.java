package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.ResolvedSeed;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.membership.Membership;
import io.grapevine.membership.MembershipEvent;
import io.grapevine.membership.Separation;
import io.grapevine.membership.SyncRequest;
import io.grapevine.node.atomic.AtomicEngine;
import io.grapevine.node.atomic.AtomicView;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage.Refusal;
import io.grapevine.protocol.Session;
import io.grapevine.protocol.SessionCodec;
import io.grapevine.replication.EvictionMode;
import io.grapevine.replication.MajorityRead;
import io.grapevine.replication.MemberQueries;
import io.grapevine.replication.PeerRecord;
import io.grapevine.replication.Replication;
import io.grapevine.replication.ReplicationCounters;
import io.grapevine.replication.ReplicationEvent;
import io.grapevine.replication.SyncWait;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.PlainBlock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node: connects the map, membership and replication. It routes and decides nothing.
 *
 * <p>The {@link OrMap} holds the entries, {@link Membership} knows the other nodes, and {@link Replication} keeps the maps equal. A client's write changes the map and is told to
 * replication; the {@link MessageRouter} does the same with what other nodes send. {@link Lifecycle} says when the node is ready.
 *
 * <p>Inputs are methods that take the time as their first argument. Outputs are polled: datagrams, stream commands,
 * events and {@link #nextWakeupNanos}. Not thread-safe, except that any thread may read {@link #map}.
 */
public final class Node {

    /** A node that has not run for this long is not ready until it has compared its entries with another node. */
    public static final long PAUSE_NANOS = 1_000_000_000L;
    private static final int EXPIRE_PER_SLICE = 2_048;

    private final NodeSettings settings;
    private final RandomGenerator random;
    private final NodeParts parts;
    private final OrMap map;
    private final StrongEntries strong;
    private final Membership membership;
    private final Replication replication;
    private @Nullable AtomicEngine atomicEngine;
    private final NodeStreams streams;
    private final EventBuffer events;
    private final SeedProbes seedProbes;
    private final Lifecycle lifecycle;
    private final ClusterMembers members;
    private final LogGuard log;
    private final MemoryGuard memory;
    private final WriteStaging staging;
    private final TypedWrites typedWrites;
    private final TypedUpkeep upkeep;
    private final MessageRouter router;
    private final StrongStart strongStart = new StrongStart();
    private final ColdStart coldStart = new ColdStart();
    private int unresolvedSeedCount;
    private boolean hadEntries;

    /**
     * @param random draws the origin and makes all other random choices
     */
    public Node(NodeSettings settings, RandomGenerator random, Now now) {
        this(settings, random, UnaryOperator.identity(), now);
    }

    /**
     * Creates one of many nodes in a process.
     *
     * @param sharing returns an equal member record to store instead of the given one, to save memory: {@link
     *     io.grapevine.membership.RecordInterner}
     */
    public Node(NodeSettings settings, RandomGenerator random, UnaryOperator<MemberRecord> sharing, Now now) {
        this.settings = settings;
        this.random = random;
        parts = new NodeParts(settings, random, sharing, now);
        map = parts.map;
        strong = StrongEntries.of(map);
        membership = parts.membership;
        replication = parts.replication;
        streams = parts.streams;
        events = parts.events;
        seedProbes = new SeedProbes(streams);
        lifecycle = new Lifecycle(now, new StartQuorum(settings, membership, seedProbes, now), membership, replication);
        members = new ClusterMembers(map, membership, settings, () -> unresolvedSeedCount);
        log = new LogGuard(map);
        memory = parts.memoryGuard;
        staging = parts.staging;
        typedWrites = new TypedWrites(parts, log);
        upkeep = new TypedUpkeep(parts, parts.removedWriters, typedWrites, settings.maxBytes(), now);
        router = new MessageRouter(this, parts);
        if (settings.connect()) {
            replication.connect(now);
        }
        afterInput(now);
    }

    /** The name in the config. */
    public String name() {
        return settings.name();
    }

    /** Encodes and decodes long frames. */
    public FrameCodec frames() {
        return parts.frames;
    }

    /** The map. Any thread may read it. All changes go through this class and {@link #typedWrites}. */
    public OrMap map() {
        return map;
    }

    // ---- inputs: datagrams

    /** Handles a datagram. A node that has left still answers, until its process ends. */
    public void onDatagram(Now now, Address from, byte[] bytes) {
        if (lifecycle.isListening() && router.onDatagram(now, from, bytes)) {
            afterInput(now);
        }
    }

    // ---- inputs: streams

    /** Another node has opened a stream. Such streams have even numbers. */
    public void onStreamAccepted(Now now, long stream, Address from) {
        if (!membership.connected()) {
            streams.close(stream);
        }
    }

    /**
     * Whether the first bytes of a frame, {@code from} (inclusive) to {@code to} (exclusive), can belong to this
     * cluster. Other frames are refused before they are complete. Thread-safe.
     */
    public boolean isValidStart(byte[] body, int from, int to) {
        return parts.codec.header().matches(body, from, to);
    }

    public void onFrame(Now now, long stream, byte[] body) {
        onFrame(now, stream, Frame.of(body));
    }

    public void onFrame(Now now, long stream, Frame frame) {
        if (membership.connected() && router.onFrame(now, stream, frame)) {
            afterInput(now);
        } else {
            streams.close(stream);
            onStreamClosed(now, stream);
        }
    }

    /** A long frame is arriving over the stream, or is being decoded. To be called about once a second for as long as that takes. */
    public void onStreamProgress(Now now, long stream) {
        replication.onStreamProgress(now, stream);
    }

    /** The stream is connected, or has sent what was queued: there is room for more. */
    public void onStreamWritable(Now now, long stream) {
        if (!streams.onWritable(stream) && !seedProbes.onWritable(stream) && !parts.tunnels.onWritable(now, stream)) {
            replication.onStreamWritable(now, stream);
        }
        afterInput(now);
    }

    public void onStreamClosed(Now now, long stream) {
        if (!streams.onClosed(stream) && !seedProbes.onClosed(now, stream) && !parts.tunnels.onClosed(stream)) {
            replication.onStreamClosed(now, stream);
        }
        afterInput(now);
    }

    // ---- inputs: time, seeds and pauses

    public void onWakeup(Now now) {
        lifecycle.onRun(now);
        if (lifecycle.hasToBeSilent(now)) {
            refuse(now);
        }
        map.expire(now, EXPIRE_PER_SLICE);
        upkeep.onWakeup(now);
        membership.onWakeup(now);
        replication.onWakeup(now);
        parts.paths.onWakeup(now);
        parts.tunnels.onWakeup();
        parts.memoryNotices.check(events::add);
        afterInput(now);
    }

    /** As {@link #onResolvedSeeds}, for numeric seeds. */
    public void onSeeds(Now now, List<Address> seeds, int unresolvedCount) {
        onResolvedSeeds(now, ResolvedSeed.numeric(seeds), unresolvedCount);
    }

    /**
     * Takes the addresses that the seeds resolve to.
     *
     * @param unresolvedCount how many seeds do not resolve; there may be nodes behind them that have not answered yet
     */
    public void onResolvedSeeds(Now now, List<ResolvedSeed> seeds, int unresolvedCount) {
        unresolvedSeedCount = unresolvedCount;
        membership.onSeeds(now, seeds);
        afterInput(now);
    }

    /** The advertised address is not that of the socket, so it may be wrong. The node is not ready until a node that answers has reached it there. */
    public void requireAddressCheck() {
        membership.requireAddressCheck();
    }

    /** The addresses of the members to which the network drops this node's large datagrams. */
    public List<Address> lowMtuPaths() {
        return parts.paths.lowMtuPaths();
    }

    /** See {@link Membership#doubtsAddress}. */
    public boolean doubtsAddress() {
        return membership.doubtsAddress();
    }

    /** The machine has lost the address that this node listens on, or has it again. */
    public void setAddressLost(Now now, boolean isLost) {
        lifecycle.setAddressLost(isLost);
        Address gossip = membership.self().gossip();
        events.add(isLost
                ? new NodeEvent(NodeEvent.Level.ALARM, "address-unreachable", EventMessages.addressLost(gossip))
                : new NodeEvent(NodeEvent.Level.INFO, "address-reached", "this machine has " + gossip + " again"));
        afterInput(now);
    }

    /** Announces new addresses of this node. */
    public void advertise(Now now, Address gossip, String http) {
        membership.advertise(now, gossip, http);
        afterInput(now);
    }

    /** The process or its machine was paused. Comes before any other input that arrived meanwhile. */
    public void onPause(Now now, long pausedNanos) {
        lifecycle.onRun(now);
        if (membership.connected()) {
            events.add(new NodeEvent(NodeEvent.Level.WARN, "paused", "the process did not run for " + pausedNanos / 1_000_000
                    + " ms; not ready until it has compared its entries with the others"));
            replication.onPause(now);
        }
        membership.onPause(now, pausedNanos);
        afterInput(now);
    }

    /** The event loop for gossip ran a timer this late. */
    public void onLoopLag(Now now, long lagNanos) {
        membership.onLoopLag(now, lagNanos);
    }

    // ---- inputs: snapshots

    /** A snapshot is being loaded. The node is not ready until {@link #onRestored}, and should not gossip before. */
    public void onRestoring() {
        lifecycle.onRestoring();
    }

    /** Begins to merge a snapshot, as {@link SnapshotMerge#SnapshotMerge}. Several may follow each other. */
    public SnapshotMerge restore(long writtenWallMillis, long clock) {
        return new SnapshotMerge(map, writtenWallMillis, clock, memory.isOn() ? Long.MAX_VALUE : maxBytes(), replication::shedExcess);
    }

    /** The snapshot is loaded as far as possible. The node starts to compare itself with the others. */
    public void onRestored(Now now) {
        lifecycle.onRestored(now);
        replication.start(now);
        afterInput(now);
    }

    // ---- inputs: clients

    /**
     * Somebody has taken the lock for what follows. Whether clients may write does not change before that ends, so that no command that writes several keys is
     * done by half.
     *
     * @param answer waits until the other nodes have what is written; null if nobody waits for that
     */
    public void onCall(@Nullable SyncWait answer) {
        log.onCall();
        memory.onCommand();
        replication.setSyncWait(answer);
    }

    /** Runs reads and writes, and evicts only after them: {@link Replication#withoutEviction}. */
    public <T extends @Nullable Object> T withoutEviction(Now now, Supplier<T> step) {
        return replication.withoutEviction(now, step);
    }

    /** What {@link #onCall} has announced is over. */
    public void onCallEnd() {
        replication.setSyncWait(null);
    }

    /**
     * @param leftNanos the ttl, at least 1, or {@link VersionedEntry#FOREVER}
     */
    public MapChange put(Now now, Key key, String contentType, byte[] value, long leftNanos) {
        EntryKind kind = EntryKind.of(key.bytes(), 0, key.bytes().length);
        log.check(kind);
        if (kind.isOfClients() && memory.mustShrink()) {
            memory.checkPlain(now, key, value.length);
        }
        strong.checkWrite(key);
        if (staging.takes(key)) {
            long deadlineNanos = VersionedEntry.deadlineNanos(now, leftNanos);
            Entry staged = staging.put(now, key, timestamp -> map.staged().plain(key, contentType, value, timestamp, deadlineNanos));
            return new MapChange(key, staged, List.of(), RemovalCause.OVERWRITTEN, null);
        }
        MapChange change = map.put(now, key, contentType, value, leftNanos);
        typedWrites.onWritten(now, change);
        return change;
    }

    /** As {@link #put(Now, Key, String, byte[], long)}, for a packed entry: {@link OrMap#put(Now, long, byte[], long)}. Returns the new entry. */
    public Entry put(Now now, long keyHash, byte[] block, long leftNanos) {
        log.check(EntryKind.PLAIN);
        if (memory.mustShrink()) {
            memory.checkPlain(now, map.key(PlainBlock.key(block)), PlainBlock.value(block).length);
        }
        strong.checkWrite(block);
        if (staging.takes(block)) {
            return staging.put(now, map.key(PlainBlock.key(block)), block, VersionedEntry.deadlineNanos(now, leftNanos));
        }
        return typedWrites.onWritten(now, map.put(now, keyHash, block, leftNanos));
    }

    /**
     * Gives an entry another ttl: {@link OrMap#touch}.
     *
     * @param entry a live entry that all nodes share
     * @return the entry with the new ttl
     */
    public Entry touch(Now now, Entry entry, long leftNanos) {
        log.check(entry.kind());
        strong.checkWrite(entry.head());
        if (staging.takes(entry.head())) {
            return staging.touch(now, map.keyAt(entry.address()), leftNanos);
        }
        List<Entry> touched = map.touch(now, entry, leftNanos);
        if (!entry.isStrong()) {
            replication.onTouched(now, touched);
        }
        return touched.get(0);
    }

    /**
     * Writes an entry again: {@link OrMap#amend}. If a client has removed it on another node meanwhile, it is removed as soon as this node hears of that.
     *
     * @return the new entry
     */
    public Entry amend(Now now, Entry old, byte[] block, long leftNanos) {
        log.check(old.kind());
        strong.checkWrite(block);
        MapChange change = map.amend(now, old, block, leftNanos);
        if (!old.isStrong()) {
            replication.onAmended(now, change);
        }
        return Objects.requireNonNull(change.entry());
    }

    /** Removes one slice of the hash fields that have expired, without waiting for the next wake-up. */
    public void removeExpiredFields(Now now) {
        upkeep.removeExpiredFields(now);
    }

    /** Holds back the writes of commands that may still be undone. */
    public WriteStaging staging() {
        return staging;
    }

    /** Writes values that merge. */
    public TypedWrites typedWrites() {
        return typedWrites;
    }

    /**
     * Removes a key.
     *
     * @return the entry that was shown, or null
     */
    public @Nullable Entry remove(Now now, Key key) {
        log.check(key);
        strong.checkWrite(key);
        Entry shown = staging.peek(now, key);
        if (staging.takes(key)) {
            staging.remove(now, key);
            return shown;
        }
        MapChange change = map.remove(now, key);
        if (change != null) {
            replication.onOwnWrite(now, change);
        }
        return shown;
    }

    /** Hears of copies of values that merge, when they have arrived from another node. It may write. */
    @FunctionalInterface
    public interface MergedListener {
        void onMerged(Node node, Now now, Entry copy);
    }

    /** Sets who hears of copies that have arrived. */
    public void setMergedListener(MergedListener listener) {
        replication.setMergedListener((now, copy) -> listener.onMerged(this, now, copy));
    }

    /** As {@link Replication#onRemoved}. It also removes older writes that arrive later, so a full audit log refuses it like any write. */
    public void onRemoved(Now now, Key key) {
        log.check(key);
        if (!map.isStrong(key)) {
            long timestamp = lateWriteLimit(now, map.tick(now));
            staging.whenReleased(now, later -> replication.onRemoved(later, key, timestamp));
        }
    }

    /** As {@link Replication#onPrefixRemoved}. */
    public void onPrefixRemoved(Now now, int database, byte[] prefix) {
        log.check(EntryKind.PLAIN);
        replication.onPrefixRemoved(database, prefix, lateWriteLimit(now, map.tick(now)));
    }

    /** As {@link Replication#onPrefixEmptied}. */
    public void onPrefixEmptied(Now now) {
        replication.onPrefixEmptied(now);
    }

    /** As {@link Replication#onTouched(Now, Key, long, long)}. */
    public void onTouched(Now now, Key key, long leftNanos) {
        log.check(key);
        if (!map.isStrong(key)) {
            long timestamp = lateWriteLimit(now, map.tickForTouch(now));
            staging.whenReleased(now, later -> replication.onTouched(now, key, leftNanos, timestamp));
        }
    }

    /**
     * The timestamp below which a removal or touch applies to writes that arrive later: its own, or 0 for none. Nodes
     * of build d1f46f1d do not follow a clock that is far ahead, so even their later writes would be below it.
     */
    public long lateWriteLimit(Now now, long timestamp) {
        boolean isFarAhead = OrMap.clockMillis(timestamp) - now.wallMillis() > OrMap.MAX_CLOCK_AHEAD_MILLIS / 2;
        return isFarAhead && !typedWrites.allMembersCan(MemberTraits.FOLLOWS_CLOCKS) ? 0 : timestamp;
    }

    /** As {@link Replication#shareClock}. */
    public void shareClock(Now now) {
        replication.shareClock(now);
    }

    /** As {@link OrMap#removeExpired}. */
    public void removeExpired(Now now, Key key) {
        if (!staging.takes(key)) {
            endExpired(now, key);
        } else if (!map.isNew(key.hash())) {
            staging.whenReleased(now, later -> endExpired(later, key));
        }
    }

    private void endExpired(Now now, Key key) {
        MapChange change = map.removeExpired(now, key);
        if (change != null) {
            replication.onOwnWrite(now, change);
        }
    }

    /** As {@link OrMap#putLocal}. */
    public @Nullable Entry putLocal(Now now, Key key, String contentType, byte[] value, long leftNanos) {
        if (memory.mustShrink()) {
            memory.checkLocal(now, key, value.length);
        }
        Entry entry = map.putLocal(now, key, contentType, value, leftNanos);
        replication.onPutLocal(now);
        return entry;
    }

    /** As {@link OrMap#removeLocal}. */
    public boolean removeLocal(Now now, Key key) {
        return map.removeLocal(now, key);
    }

    /** Whether entries without a ttl are evicted only when no others are left. Thread-safe. */
    public boolean evictsTtlFirst() {
        return memory.evictsTtlFirst();
    }

    /** What refuses writes in a full cache that evicts nothing. */
    public MemoryGuard memoryGuard() {
        return memory;
    }

    /** Whether this node's config names voters. */
    public boolean hasAtomicKeys() {
        return parts.voters.capabilities() != 0;
    }

    /** Sets the service that runs atomic keys and locks outside of the core. */
    public void setAtomicEngine(AtomicEngine engine) {
        atomicEngine = engine;
    }

    // ---- inputs: the operator

    /** Changes {@code cache.maxBytes} and the eviction mode. The node stays ready while it evicts down to a lower limit. */
    public void setMemoryLimit(Now now, long maxBytes, EvictionMode mode) {
        memory.setLimit(maxBytes, mode);
        upkeep.setMaxBytes(maxBytes);
        replication.setMemoryLimit(now, maxBytes, mode);
        afterInput(now);
    }

    /** As {@link Membership#forget}. What has expired here stays expired, even if that member has renewed it. */
    public void forgetMember(Now now, String name) {
        membership.forget(name);
        afterInput(now);
        replication.expiry().forget(name);
    }

    /** As {@link io.grapevine.replication.ExpiryRounds#isAbsent}. */
    public boolean isAbsent(String name) {
        return replication.expiry().isAbsent(name);
    }

    public void connect(Now now) {
        if (lifecycle.mayConnect()) {
            membership.connect(now);
            replication.connect(now);
            lifecycle.onConnect(now);
            membership.peers().forEach(peer -> updatePeer(now, peer.origin()));
            afterInput(now);
        }
    }

    /** Announces that this node leaves, and stops gossip. The node goes on as a cache of its own. */
    public void disconnect(Now now) {
        if (membership.connected()) {
            membership.disconnect(now);
            replication.disconnect(now);
            upkeep.onMemberLost(now);
            afterInput(now);
        }
    }

    /**
     * Makes the node unready because its process is about to end. {@link #leave} follows when all clients are served.
     */
    public void drain(Now now) {
        lifecycle.onLeaving();
        membership.findDeadMembers(now);
        replication.drain(now);
        if (membership.peers().isEmpty() && !isDrained(now)) {
            events.add(EventMessages.awaitsMembers());
        }
        afterInput(now);
    }

    /**
     * Whether other members have everything that would be lost with this node, as {@link Replication#isDrained}, or there are none. Dead ones may be back at any
     * moment: this node may be the one that is cut off.
     */
    public boolean isDrained(Now now) {
        return replication.isDrained(now) || members.count() == 1;
    }

    /** Announces that this node leaves. */
    public void leave(Now now) {
        long lost = isDrained(now) ? 0 : replication.unsharedCount();
        if (lost > 0) {
            events.add(EventMessages.notHandedOver(lost));
        }
        lifecycle.onLeaving();
        membership.leave(now);
        afterInput(now);
    }

    /** Ends all operations on atomic keys and locks, and answers all writes: the node runs no more, so their callers would wait in vain. */
    public void end(Now now) {
        replication.end();
        if (atomicEngine != null) {
            atomicEngine.close();
        }
    }

    public boolean connected() {
        return membership.connected();
    }

    // ---- after each input

    /** Tells each part what has changed in the others, and the log what has happened. */
    void afterInput(Now now) {
        upkeep.afterInput(now);
        map.flushEvents(now);
        if (map.fenced()) {
            fence(now);
        }
        for (MembershipEvent event = membership.pollEvent(); event != null; event = membership.pollEvent()) {
            if (event instanceof MembershipEvent.OfMember ofMember) {
                updatePeer(now, ofMember.member().origin());
            } else if (event instanceof MembershipEvent.Refused refused) {
                onRefused(now, refused);
            }
            if (event instanceof MembershipEvent.Joined joined) {
                coldStart.onJoined(joined.member());
            }
            events.add(EventMessages.of(event));
        }
        replication.onMembersHash(membership.stateHash());
        boolean resolved = unresolvedSeedCount == 0;
        Separation separation = membership.separation(now);
        replication.onSeeds(resolved && membership.seedsAnswered(), resolved && membership.seedsAreOnlySelf(),
                separation == null ? lifecycle.lacksQuorum(now, unresolvedSeedCount) : EventMessages.apart(separation));
        boolean ready = lifecycle.readiness(now).ready();
        if (ready) {
            coldStart.onEntries();
        }
        NodeEvent late = lifecycle.pollEvent(now);
        if (late != null) {
            events.add(late);
        }
        if (membership.connected() && membership.setReady(now, ready)) {
            parts.salt.onReadiness();
            parts.releases.onReadiness();
            replication.onReadiness(now);
        }
        for (SyncRequest sync = membership.pollSync(); sync != null; sync = membership.pollSync()) {
            streams.exchangeMembers(sync.address());
        }
        for (ReplicationEvent event = replication.pollEvent(); event != null; event = replication.pollEvent()) {
            parts.counters.setAside += event.kind() == ReplicationEvent.Kind.SET_ASIDE ? 1 : 0;
            events.add(EventMessages.of(event));
        }
    }

    private void updatePeer(Now now, Origin origin) {
        MemberRecord peer = membership.peer(origin);
        if (peer == null) {
            MemberRecord gone = membership.member(origin);
            replication.onPeerGone(origin, gone == null || !gone.can(MemberTraits.KEEPS_NOTHING));
            upkeep.onMemberLost(now);
        } else {
            replication.onPeer(now, new PeerRecord(origin, peer.name(), peer.gossip(), peer.ready()));
        }
    }

    private void fence(Now now) {
        Origin old = map.self();
        Origin fresh = Origin.random(random);
        map.changeOrigin(fresh);
        membership.changeOrigin(now, fresh);
        events.add(new NodeEvent(NodeEvent.Level.ALARM, "self-fenced", "found writes of its own origin " + old
                + " that it never made, and continues under the new origin " + fresh));
    }

    /** A node that was cut off while another one got its name may have writes that nobody else has, and its clients may make more before it stops. */
    private void onRefused(Now now, MembershipEvent.Refused refused) {
        if (refused.reason() == Refusal.Reason.NAME_TAKEN) {
            replication.drain(now);
            if (lifecycle.wasReady() || !replication.isDrained(now)) {
                handOver(now);
                return;
            }
        }
        refuse(now);
    }

    private void handOver(Now now) {
        lifecycle.onReplaced(now);
        membership.rename(now, replacedName());
        membership.findDeadMembers(now);
        membership.peers().forEach(peer -> updatePeer(now, peer.origin()));
    }

    /** What the others call this node while it hands over: its name, that it was replaced, and the beginning of its origin. */
    private String replacedName() {
        String end = "-replaced-" + map.self().toString().substring(0, 8);
        String name = settings.name();
        return name.substring(0, Math.min(name.length(), MemberRecord.MAX_NAME_BYTES - end.length())) + end;
    }

    /** The cluster does not take this node in. */
    void refuse(Now now) {
        lifecycle.onRefused();
        replication.disconnect(now);
        membership.disconnect(now);
    }

    // ---- outputs

    /**
     * When {@link #onWakeup} is due, in absolute monotonic nanoseconds. At least twice per {@link #PAUSE_NANOS} while
     * connected, so that long intervals do not look like a pause.
     */
    public long nextWakeupNanos() {
        long next = Deadlines.earlier(map.nextExpiryNanos(),
                Deadlines.earlier(membership.nextWakeupNanos(), replication.nextWakeupNanos()));
        next = Deadlines.earlier(next, parts.paths.nextWakeupNanos());
        next = Deadlines.earlier(next, parts.tunnels.nextWakeupNanos());
        return Deadlines.earlier(next, Deadlines.earlier(upkeep.nextWakeupNanos(), lifecycle.nextRunNanos()));
    }

    public @Nullable Datagram pollDatagram(Now now) {
        Datagram rejection = parts.unreadable.poll();
        return rejection != null ? rejection : parts.paths.poll(now);
    }

    public @Nullable StreamCommand pollStreamCommand(Now now) {
        return streams.poll(replication);
    }

    public @Nullable NodeEvent pollEvent() {
        return events.poll();
    }

    // ---- state

    /**
     * Whether the node is ready for clients at this moment. A node that has just woken from a pause knows that it is
     * not.
     */
    public Readiness readiness(Now now) {
        Readiness entries = lifecycle.readiness(now);
        String reason = strongStart.unreadyReason();
        if (reason == null && entries.ready() && coldStart.holdsNodeBack(map)) {
            return new Readiness(false, ColdStart.REASON);
        }
        return reason == null || !entries.ready() ? entries : new Readiness(false, reason);
    }

    /** Whether the node has once had all merged entries of its cluster, or runs apart from any and has loaded its snapshot. */
    public boolean hasEntries(Now now) {
        hadEntries |= lifecycle.readiness(now).ready() || !membership.connected() && !lifecycle.isLoading(now);
        return hadEntries;
    }

    /** Strong entries have changed. If they have grown, merged ones make room. */
    public void onStrongChange(Now now) {
        replication.onPutLocal(now);
    }

    /** Lets strong keys hold back readiness. */
    public StrongStart strongStart() {
        return strongStart;
    }

    /** Lets a warm-up hold back readiness. */
    public ColdStart coldStart() {
        return coldStart;
    }

    /** Whether the node still fetches what it needs to be ready for the first time: from its snapshot, or from other nodes. */
    public boolean isLoading(Now now) {
        return lifecycle.isLoading(now) || strongStart.isLoading();
    }

    /**
     * Whether the node is not ready because too few of its seeds have answered within {@code joinTimeoutNanos}, or because they cannot reach its advertised
     * address. That may change soon, later or never, so a program that waits for the node had better go on.
     */
    public boolean awaitsSeeds(Now now) {
        return lifecycle.awaitsSeeds(now);
    }

    public ClusterView view(Now now) {
        SortedMap<Origin, Long> seen = new TreeMap<>();
        map.dots().origins().forEach(origin -> seen.put(origin, map.dots().highest(origin)));
        MemberRecord self = membership.member(map.self());
        if (self == null) {
            throw new IllegalStateException("this node's own record is missing");
        }
        return new ClusterView(self, membership.connected(), readiness(now), ClusterSize.lastRuns(membership.members(), map.self()), map.digest(),
                map.visibleCount(), map.liveBytes(), maxBytes(), seen, replication.queues(now));
    }

    /** The members as this node sees them. */
    public ClusterMembers members() {
        return members;
    }

    /** What this node knows about a key. */
    public KeyStatus explain(Now now, Key key) {
        return KeyStatus.of(now, key, map, membership, replication);
    }

    /** As {@link Replication#recentEntry}. */
    public @Nullable Entry recentEntry(Dot dot) {
        return replication.recentEntry(dot);
    }

    /** Questions to other members about single writes. */
    public MemberQueries queries() {
        return replication.queries();
    }

    /**
     * Begins to check whether this node may answer a request of a session.
     *
     * @param key null if the request concerns all keys
     */
    public SessionCheck check(Now now, Session session, @Nullable Key key) {
        return new SessionCheck(map, replication, members::count, session, key, now);
    }

    /** Begins a read that a majority of all members has to confirm: {@link MemberQueries#isConfirmed}. The caller has to pass it to {@link MemberQueries#end(MajorityRead)}. */
    public MajorityRead readFromMajority(Key key) {
        return new MajorityRead(key.hash(), members.count() / 2 + 1, null);
    }

    /** As {@link #readFromMajority}, for a majority of the members with the same region as this one. */
    public MajorityRead readFromRegionMajority(Key key) {
        Set<String> region = members.inRegion();
        return new MajorityRead(key.hash(), region.size() / 2 + 1, region);
    }

    /** Writes and reads sessions for clients. Thread-safe. */
    public SessionCodec sessions() {
        return parts.sessions;
    }

    public AtomicView atomicView() {
        return atomicEngine == null ? AtomicView.NONE : atomicEngine.view();
    }

    /** The size of all entries above which some are evicted. */
    public long maxBytes() {
        return memory.maxBytes();
    }

    /** How long a probe waits for an answer. */
    public long probeTimeoutNanos() {
        return settings.probeTimeoutNanos();
    }

    /** For how long to hold back answers to writes, because queues fill up ("Back-pressure" in docs/CONCEPTS.md). */
    public long writeDelayNanos(Now now) {
        return replication.writeDelayNanos(now);
    }

    /** Messages that were dropped because a queue was full. */
    public long droppedMessages() {
        return replication.counters().messagesDropped() + membership.droppedCount();
    }

    public NodeCounters counters() {
        return parts.counters;
    }

    /** The most bytes that may wait for one peer. */
    public long queueLimitBytes() {
        return replication.queueLimitBytes();
    }

    /** The most bytes that may be in flight to one peer. */
    public long inFlightLimitBytes() {
        return replication.inFlightLimitBytes();
    }

    public ReplicationCounters replicationCounters() {
        return replication.counters();
    }
}
