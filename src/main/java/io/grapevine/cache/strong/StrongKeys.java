package io.grapevine.cache.strong;

import io.grapevine.crdt.Entry;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.TypedCopies;
import io.grapevine.node.strong.EvictionRule;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.store.order.KeyScan;
import io.grapevine.strong.StrongHealth;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.StrongView;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The strong keys of a node, for network interfaces. Thread-safe. */
public final class StrongKeys {

    /** How many entries one request of a flush looks at. */
    private static final int FLUSHED_PER_STEP = 4_096;

    private final NodeDriver driver;
    private final StrongEntries entries;
    private volatile @Nullable StrongService service;
    private volatile boolean areSparedByWiderPrefixes;
    private volatile CompletableFuture<Void> prefixesKnown = CompletableFuture.completedFuture(null);
    /** Written only under the node's lock. */
    private boolean isFollowerReading;
    private boolean needsLeader;

    /**
     * How far a flush has got.
     *
     * @param after 0 at its beginning and at its end
     * @param last 0 at its beginning. Entries that are written after that stay
     */
    public record FlushCursor(long after, long last) {

        public static final FlushCursor START = new FlushCursor(0, 0);
    }

    public StrongKeys(NodeDriver driver) {
        this.driver = driver;
        this.entries = StrongEntries.of(driver.map());
    }

    /** Connects the cache to the Raft log, before the first client comes. */
    public void setService(StrongService of) {
        service = of;
    }

    /** Null if the node was built without one. It has no strong keys then. */
    public @Nullable StrongService service() {
        return service;
    }

    /** What this node knows of the leader and the voters; null while the Raft log sleeps. Takes the node's lock. */
    public @Nullable StrongView view() {
        StrongService present = service;
        return present == null || reserved().isEmpty() && !present.atomic().isAwake() ? null : present.view();
    }

    /** How the voters are doing; null if there is no {@link #view}. Takes the node's lock. */
    public @Nullable StrongHealth health() {
        return view() == null ? null : presentService().health();
    }

    /** The prefixes in force. */
    public KeyPrefixes active() {
        return entries.active();
    }

    /** Those prefixes, and the ones that are about to be in force. */
    public KeyPrefixes reserved() {
        return entries.reserved();
    }

    /** Whether a key is strong, or about to be. */
    public boolean has(byte[] address) {
        KeyPrefixes reserved = reserved();
        return !reserved.isEmpty() && reserved.find(address) != KeyPrefixes.NONE;
    }

    /** Whether a key has a prefix in force. */
    public boolean isActive(byte[] address) {
        return active().find(address) != KeyPrefixes.NONE;
    }

    /** Whether some of the keys that begin with these bytes are strong, or about to be. */
    public boolean hasAnyWith(int database, byte[] prefix) {
        return reserved().overlaps(database, prefix);
    }

    /** Sets until when a node that starts may not know all strong prefixes. Called before the first client comes. */
    public void setPrefixesKnown(CompletableFuture<Void> known) {
        prefixesKnown = known;
    }

    /**
     * Whether the node can tell merged keys from strong ones. A prefix that its config lacks may still be in force, while a rolling restart removes it. A merged
     * write to such a key would be lost, so writes wait for {@link #whenPrefixesKnown}.
     */
    public boolean knowsPrefixes() {
        return prefixesKnown.isDone();
    }

    /** It may complete under the node's lock. */
    public CompletableFuture<Void> whenPrefixesKnown() {
        return prefixesKnown.copy();
    }

    /** Lets the removal of a prefix that also has merged keys leave the strong ones. The config fields that came before the section {@code strong} promise that. */
    public void spareInWiderRemovals() {
        areSparedByWiderPrefixes = true;
    }

    /** Whether the removal of a prefix has to remove strong keys. */
    public boolean areRemovedWith(int database, byte[] prefix) {
        return areSparedByWiderPrefixes ? has(EscapedKey.address(database, prefix)) : hasAnyWith(database, prefix);
    }

    /** Whether a leader is known. Takes no lock. */
    public boolean hasLeader() {
        StrongService present = service;
        return present != null && present.hasLeader();
    }

    /** As {@link StrongService#probeFailure}. Takes the node's lock. */
    public @Nullable String probeFailure() {
        StrongService present = service;
        return present == null ? null : present.probeFailure();
    }

    /**
     * Begins a barrier for reads of keys that it {@link #has}.
     *
     * @param onEnd called once, under the node's lock and maybe before this method returns, so it must only wake the caller
     */
    public ReadBarrier barrier(Runnable onEnd) {
        return new ReadBarrier(presentService(), onEnd);
    }

    /** Begins to count who holds the writes that were answered so far. For a client that has written a strong key. */
    public StrongCopies copies() {
        return new StrongCopies(presentService());
    }

    private StrongService presentService() {
        return Objects.requireNonNull(service, "only the service reserves prefixes");
    }

    /** What the entries weigh. */
    public long bytes() {
        return entries.bytes();
    }

    /** What they may weigh. */
    public long maxBytes() {
        return entries.maxBytes();
    }

    /** Whether writes that add data are refused, because the memory is full and no key may be evicted. Takes the node's lock if it is full. */
    public boolean isFull() {
        return entries.isFull() && driver.<Boolean>call((node, now) -> entries.eviction().isExhausted());
    }

    /** What this node evicts while it is the leader. */
    public EvictionRule evictionRule() {
        return entries.eviction().rule();
    }

    /** Whether this node is the leader, and may have a lease for reads. */
    public boolean mayHaveLease() {
        return entries.readLease().isGranted();
    }

    /** Whether the calling thread may answer a read of a strong key from this node's copy. Its {@link NodeDriver#readNanos} has to stand still until it has read. */
    public boolean isReadableHere(byte[] address) {
        return entries.readLease().allows(driver.map().keyAt(address), driver.readNanos());
    }

    /** The entry of any key as the calling thread may see it: only a command that the leader is running sees uncommitted writes. */
    public @Nullable Entry peek(Key key, long nowNanos) {
        return entries.isWritable() && driver.isInCall() ? driver.map().peek(key, nowNanos) : driver.map().peekCommitted(key, nowNanos);
    }

    /**
     * How many keys of both kinds the calling thread may see in a database, as for {@link #peek}. Takes the node's lock if there are strong prefixes.
     *
     * @param onlyExpiring whether to count only keys with a ttl
     */
    public long keyCount(int database, boolean onlyExpiring) {
        if (active().isEmpty()) {
            return writtenCount(database, onlyExpiring);
        }
        return driver.call((node, now) ->
                writtenCount(database, onlyExpiring) - (entries.isWritable() ? 0 : entries.uncommitted().addedKeyCount(database, onlyExpiring)));
    }

    private long writtenCount(int database, boolean onlyExpiring) {
        return onlyExpiring ? driver.map().expiringCount(database) : driver.map().visibleCount(database);
    }

    /**
     * Removes some strong keys. For a command that the leader is running.
     *
     * @param database negative for all
     */
    public FlushCursor flush(int database, FlushCursor from) {
        long last = from.last == 0 ? entries.highestNumber() : from.last;
        return new FlushCursor(driver.call((node, now) -> entries.removeSome(now, Math.max(database, KeyScan.ALL_DATABASES), from.after, last, FLUSHED_PER_STEP)), last);
    }

    /**
     * Runs reads on a follower, under the node's lock. Returns false if their results must be discarded, because they have looked at a key for which time matters: only
     * the leader decides when a key or a hash field has expired.
     */
    public boolean readAsFollower(Runnable reads) {
        isFollowerReading = true;
        needsLeader = false;
        try {
            reads.run();
        } finally {
            isFollowerReading = false;
        }
        return !needsLeader;
    }

    /** Called before any command looks at a key: see {@link StrongEntries#expire}. */
    public void beforeAccess(Key key) {
        // Only the thread with the lock can have made the entries writable.
        if (entries.isWritable() && driver.isInCall()) {
            driver.run((node, now) -> entries.expire(now, key));
        } else if (isFollowerReading && driver.isInCall()) {
            long nanos = driver.readNanos();
            needsLeader |= entries.anyWith(key, entry -> !entry.isStrong() || entry.leftNanos(nanos) == 0
                    || entry.kind() == EntryKind.TYPED && TypedCopies.hasDeadlines(entry));
        }
    }
}
