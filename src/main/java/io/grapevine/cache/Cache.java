package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.cache.keys.KeyText;
import io.grapevine.cache.keys.RecentReads;
import io.grapevine.cache.threads.EventLoopWarning;
import io.grapevine.cache.threads.SyncedWrites;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.driver.NodeDriver;
import io.netty.util.internal.ThreadExecutorMap;
import io.vertx.core.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the entries of one node, for programs in the same process. Safe for use by any thread.
 *
 * <p>A read takes no lock and returns what this node has. A write is done when the method returns, and reaches the other nodes
 * within milliseconds: {@link #synced} waits for that. Writes return up to 250 ms later while other nodes cannot keep up with them, except on event loops.
 */
public final class Cache extends ReleasedCacheMethods {

    /** The longest key, in bytes of UTF-8. */
    public static final int MAX_KEY_BYTES = Key.MAX_BYTES;
    /** How lists of hot keys name the program that the node runs in. */
    private static final String CLIENT = "Java API";

    private final NodeDriver driver;
    private final OrMap map;
    private final RecentReads recentReads = new RecentReads();
    private final SyncedWrites synced;

    public Cache(NodeDriver driver, CacheSettings settings) {
        super(new ByteKeyCache(driver, settings));
        this.driver = driver;
        this.map = driver.map();
        this.synced = new SyncedWrites(driver);
    }

    /**
     * What this node shows under a key; null if there is nothing. It asks no other server: {@link #load} does. Of a strong key it returns a committed value,
     * which may be older than the last one; {@link #getFromMajority} returns the last one.
     */
    public @Nullable CacheEntry get(String key) {
        if (keys.sources() != null) {
            byte[] address = KeyText.encode(key);
            SourceServers servers = keys.sourceOf(address);
            if (servers != null) {
                return servers.copy(ByteKeyCache.keyOf(address));
            }
        }
        Entry entry = map.hasLocalEntries() ? null : recentReads.find(key);
        long nanos = entry != null && entry.expires() ? keys.readNanos() : driver.latestNanos();
        if (entry == null || entry.leftNanos(nanos) == 0) {
            Key resolved = keys.key(KeyText.encode(key));
            entry = map.peekCommitted(resolved, nanos);
            if (entry != null && entry.expires()) {
                nanos = keys.readNanos();
                entry = map.peekCommitted(resolved, nanos);
            }
            if (entry == null) {
                countRead(key, false);
                return null;
            }
            recentReads.add(key, entry);
        }
        countRead(key, true);
        map.countRead(entry);
        return keys.entries().read(entry, nanos);
    }

    private void countRead(String key, boolean found) {
        keys.javaReads().onRead(found);
        int weight = keys.sampling().traffic().sample();
        if (weight > 0) {
            keys.sampling().onSample(KeyText.encode(key), false, weight, CLIENT);
        }
    }

    /** The address of a key that is about to be written. */
    private byte[] countWrite(String key) {
        byte[] address = KeyText.encode(key);
        keys.sampling().onRequest(address, true, CLIENT);
        return address;
    }

    /** Writes a value with the default ttl. */
    public WriteResult put(String key, byte[] value) {
        return put(key, value, WriteOptions.DEFAULT);
    }

    /** Writes a value. */
    public WriteResult put(String key, byte[] value, WriteOptions options) {
        notNull("value", value);
        return slowDown(keys.running().put(countWrite(key), value, notNull("options", options)));
    }

    /** As {@link #patch(String, DocumentPatch, WriteOptions)}, whatever the document is. */
    public WriteResult patch(String key, DocumentPatch patch) {
        return patch(key, patch, WriteOptions.DEFAULT);
    }

    /**
     * Changes a part of a JSON value. If several nodes change different parts at the same moment, all changes stay. {@link TypedCache#update} does this for objects.
     *
     * @param options of which the ttl and the precondition count. Without a ttl, the entry keeps its own
     * @throws PatchException if the value does not allow the patch, so that nothing was changed
     */
    public WriteResult patch(String key, DocumentPatch patch, WriteOptions options) {
        notNull("patch", patch);
        return slowDown(keys.running().patch(countWrite(key), patch, notNull("options", options)));
    }

    /** Removes an entry from all nodes. */
    public WriteResult remove(String key) {
        return remove(key, Precondition.NONE);
    }

    /** Removes an entry from all nodes if the precondition holds. */
    public WriteResult remove(String key, Precondition precondition) {
        return slowDown(keys.running().remove(countWrite(key), notNull("precondition", precondition)));
    }

    /**
     * Gives an entry another ttl: a new write of the same value.
     *
     * @param options of which the ttl and the precondition count
     */
    public WriteResult touch(String key, WriteOptions options) {
        notNull("options", options);
        return slowDown(keys.running().touch(countWrite(key), options.ttlNanos(), options.precondition()));
    }

    // ---- keys whose values other servers have

    /**
     * As {@link #get}, but asks the server that has the value ({@code sources}) if this node has no copy. All nodes together ask once.
     *
     * @return null if there is none; a {@link LoadException} if the server does not answer
     */
    public CompletionStage<@Nullable CacheEntry> load(String key) {
        byte[] address = KeyText.encode(notNull("key", key));
        return keys.hasSource(address) ? keys.load(address) : CompletableFuture.completedStage(get(key));
    }

    /**
     * Writes a value to the server that has the key ({@code sources}). What this node reads afterwards is the new value, or a later one.
     *
     * @param ttl how long the server keeps it; null for ever
     * @return a {@link LoadException} if the server does not answer: the value may have been written then
     */
    public CompletionStage<@Nullable Void> store(String key, byte[] value, @Nullable Duration ttl) {
        notNull("value", value);
        long millis = ttl == null ? 0 : Math.max(1, WriteOptions.ttl(ttl).ttlNanos() / 1_000_000);
        return atSource(key, (servers, bytes) -> servers.store(bytes, value, millis));
    }

    /** As {@link #store}: removes a value from the server, and tells whether there was one. */
    public CompletionStage<Boolean> delete(String key) {
        return atSource(key, SourceServers::delete);
    }

    /** Has all nodes forget their copies of a value, because it has changed at its server ({@code sources}): for services and databases that do not tell of changes. */
    public CompletionStage<@Nullable Void> refresh(String key) {
        return atSource(key, SourceServers::refresh);
    }

    /** As {@link #refresh}, for all keys that begin with {@code prefix}. */
    public CompletionStage<@Nullable Void> refreshAll(String prefix) {
        notNull("prefix", prefix);
        SourceServers servers = keys.sources();
        return servers == null ? CompletableFuture.completedStage(null) : ByteKeyCache.answer(servers.refreshAll(prefix));
    }

    private <T extends @Nullable Object> CompletionStage<T> atSource(String key, BiFunction<SourceServers, byte[], CompletionStage<T>> step) {
        byte[] address = KeyText.encode(notNull("key", key));
        SourceServers servers = keys.sourceOf(address);
        if (servers == null) {
            throw new IllegalArgumentException("the key is " + key + "; allowed: keys that begin with a prefix of sources");
        }
        return ByteKeyCache.answer(step.apply(servers, ByteKeyCache.keyOf(address)));
    }

    // ---- many keys, and guarantees

    /**
     * Makes writes, and returns when the other nodes show them, so that what comes next may happen on any node: {@code cache.synced(() -> cache.remove("a"))}. Waits once for all
     * writes of the call, as the answers to other clients do, and not if {@code cache.syncWrites} is off. Never on event loops, nor inside of {@link ByteKeyCache#atomically}.
     *
     * @return what {@code writes} returned
     */
    public <T extends @Nullable Object> T synced(Supplier<T> writes) {
        notNull("writes", writes);
        return keys.settings().syncWrites() && mayWait() ? synced.call(writes) : writes.get();
    }

    /**
     * A page of entries whose keys begin with {@code prefix}, in the order of the keys' UTF-8 bytes. The first few calls read the
     * whole map, in slices that let others work, and the last of them puts the keys in order. Later ones take time by what they return.
     *
     * @param after the page begins behind this key; null or empty for the first page
     * @param limit the most entries on the page, at least 1
     */
    public KeyPage list(String prefix, @Nullable String after, int limit) {
        PageScan scan = keys.list(KeyText.bytes(notNull("prefix", prefix)), KeyText.bytes(after == null ? "" : after), limit);
        finish(scan, scan::step, "Cache.list");
        return scan.page();
    }

    /**
     * Removes all entries whose keys begin with {@code prefix}, and returns their number. Takes time by that number, except for the first call, as
     * for {@link #list}. It is {@link #synced}.
     */
    public long removeAll(String prefix) {
        if (notNull("prefix", prefix).isEmpty()) {
            throw new IllegalArgumentException("prefix is empty, which means all entries; allowed: a longer prefix, or clear()");
        }
        return removeAllOf(prefix);
    }

    /** Removes all entries from all nodes; how many there were. It is {@link #synced}. */
    public long clear() {
        return removeAllOf("");
    }

    private long removeAllOf(String prefix) {
        byte[] bytes = KeyText.bytes(prefix);
        keys.checkRemoval(0, bytes);
        PrefixRemoval scan = keys.running().removeAll(0, bytes);
        synced(() -> {
            finish(scan, () -> synced(scan::step), "Cache.removeAll");
            return scan;
        });
        slowDown();
        return scan.removedCount();
    }

    /**
     * Calls a listener for each entry that is created, replaced or ends on this node from now on, whichever node wrote it; see
     * {@link EntryListener}.
     *
     * @return closing it ends the calls
     */
    public Subscription listen(EntryListener listener) {
        return keys.listeners().add(listener, false);
    }

    /**
     * Waits until so many members hold a write, or until the time has run out. No thread waits meanwhile.
     *
     * <p>The write was made on this node before, and stands whatever the result is.
     *
     * @param written what {@link #put}, {@link #remove} or {@link #touch} returned on this node
     */
    public CompletionStage<AckResult> acks(WriteResult written, Acks acks, Duration wait) {
        notNull("written", written);
        notNull("acks", acks);
        notNull("wait", wait);
        CompletableFuture<Void> reached = new CompletableFuture<>();
        AckWait running = keys.awaitAcks(written, acks, () -> reached.completeAsync(() -> null, Completer.EXECUTOR));
        return reached.completeOnTimeout(null, TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS)
                .thenApplyAsync(end -> running.end(), Completer.EXECUTOR);
    }

    /** The most bytes of a value: {@code cache.maxValueBytes} of the config. */
    public int maxValueBytes() {
        return keys.maxValueBytes();
    }

    /** How many entries this node holds. */
    public long size() {
        return map.visibleCount();
    }

    /** What this node holds, and what has happened on it since it started. */
    public CacheStats stats() {
        return driver.call((node, now) -> new CacheStats(
                map.visibleCount(),
                map.liveBytes(),
                node.maxBytes(),
                map.putCount(),
                map.removeCount(),
                map.diedCount(RemovalCause.EXPIRED),
                map.diedCount(RemovalCause.EVICTED) + map.shedCount()));
    }

    /**
     * Begins or continues the session of a client that may go to different nodes.
     *
     * @param token what {@link ClientSession#token} gave on this or another node; empty for a new session
     * @param wait how long its requests may wait until this node has caught up
     * @throws IllegalArgumentException if no node of this cluster wrote the token
     */
    public ClientSession session(String token, Duration wait) {
        notNull("token", token);
        notNull("wait", wait);
        return new ClientSession(this, keys.readSession(token), wait);
    }

    /**
     * Reads what a majority of all members agrees on: nothing older than what a majority held when this method was called. No thread waits
     * meanwhile.
     *
     * @return the entry, or null; a {@link java.util.concurrent.TimeoutException} if no majority agrees in time
     */
    public CompletionStage<@Nullable CacheEntry> getFromMajority(String key, Duration wait) {
        return new ClientSession(this, null, notNull("wait", wait)).getFromMajority(key);
    }

    /**
     * As {@link #getFromMajority}, for a majority of the members with the same {@code gossip.region} as this node. It need not know what was written in other
     * regions.
     */
    public CompletionStage<@Nullable CacheEntry> getFromRegionMajority(String key, Duration wait) {
        return new ClientSession(this, null, notNull("wait", wait)).getFromRegionMajority(key);
    }

    /**
     * Explains the state of a key on this node, and what the other members know of it. Waits for their answers for at most
     * {@code gossip.probeTimeout}, so it must not be called on an event loop.
     *
     * @throws IllegalStateException if too many such queries are running
     */
    public Explanation explain(String key) {
        Inspection inspection = keys.explain(KeyText.encode(key));
        if (inspection == null) {
            throw new IllegalStateException("the members are being asked about too many keys already");
        }
        Explanation explanation = inspection.look();
        while (explanation == null) {
            EventLoopWarning.onWait("Cache.explain");
            LockSupport.parkNanos(Inspection.PAUSE_NANOS);
            explanation = inspection.look();
        }
        return explanation;
    }

    /** Whether the config names voters. Only then do loaders and integrations take locks by themselves; {@link #atomic()} and {@link #locks()} work in any case. */
    public boolean hasAtomicKeys() {
        return keys.hasAtomicKeys();
    }

    /** As {@link #atomic(Duration)}: an operation waits for 10 s if the voters are slow, and for 1 s if no majority of them is there. */
    public AtomicMap atomic() {
        return keys.atomic(Completer.EXECUTOR);
    }

    /**
     * The atomic keys of the cluster, for what only one client at a time may change.
     *
     * @param wait how long an operation waits for a majority of the voters, and for their answers
     */
    public AtomicMap atomic(Duration wait) {
        return keys.atomic(notNull("wait", wait), Completer.EXECUTOR);
    }

    /** The locks of the cluster: one client at a time holds a lock, on whichever node. */
    public Locks locks() {
        return keys.locks(Completer.EXECUTOR);
    }

    /** As {@link #typed(String, Codec)}, for all keys. */
    public <V> TypedCache<V> typed(Codec<V> codec) {
        return typed("", codec);
    }

    /**
     * The same entries with values of a type.
     *
     * @param prefix put before each key, so that {@code get("42")} of the prefix {@code user/} reads the entry {@code user/42}
     */
    public <V> TypedCache<V> typed(String prefix, Codec<V> codec) {
        notNull("codec", codec);
        String shown = KeyText.of(KeyText.bytes(notNull("prefix", prefix)));
        return new TypedCache<>(new TypedCacheEntries<>(this, shown, codec, WriteOptions.type(codec.contentType()), 0), null);
    }

    private WriteResult slowDown(WriteResult result) {
        slowDown();
        return result;
    }

    /**
     * Waits while the other nodes cannot keep up with what is written here. Never on event loops, nor inside of {@link ByteKeyCache#atomically}, where all others would wait as
     * well.
     */
    void slowDown() {
        long delayNanos = driver.writeDelayNanos();
        if (delayNanos > 0 && mayWait()) {
            LockSupport.parkNanos(delayNanos);
        }
    }

    private boolean mayWait() {
        return !driver.isInCall() && !Context.isOnEventLoopThread() && ThreadExecutorMap.currentExecutor() == null;
    }

    private void finish(Scan scan, BooleanSupplier step, String method) {
        while (step.getAsBoolean()) {
            EventLoopWarning.onWait(method);
            LockSupport.parkNanos(mayWait() ? scan.pauseNanos() : Scan.PAUSE_NANOS);
        }
    }
}
