package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.cache.threads.EventLoopWarning;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a {@link Cache} under one prefix, with values of a type. Safe for use by any thread.
 *
 * <p>Reads and writes do what those of {@link Cache} do. Conditions such as that of {@link #putIfAbsent} are judged on this node: two nodes can both create a
 * key at the same moment, and then all keep the same one of the two values. Only a read with a loader waits for more than this node: {@link #async} has
 * futures instead.
 *
 * <p>A value that cannot be read as this type is a {@link CodecException}, and stays where it is.
 *
 * @param <V> the type of the values
 */
public final class TypedCache<V> {

    private final TypedCacheEntries<V> entries;
    private final @Nullable Loads<V> loads;
    /** The loads of {@link #get(String, Loader)}. */
    private final Loads<V> callLoads;

    TypedCache(TypedCacheEntries<V> entries, @Nullable Loads<V> loads) {
        this.entries = entries;
        this.loads = loads;
        this.callLoads = loads != null ? loads
                : new Loads<>(entries, key -> CompletableFuture.completedFuture(null), LoadOptions.DEFAULT.withRefreshAhead(0));
    }

    // ---- settings

    /** The same cache, whose writes have this ttl if they name none. Not after {@link #withLoader}: its options have the ttl. */
    public TypedCache<V> withTtl(Duration ttl) {
        if (loads != null) {
            throw new IllegalStateException("a cache with a loader has the ttl of its LoadOptions; allowed: withTtl before withLoader, or LoadOptions.ttl");
        }
        return new TypedCache<>(entries.with(entries.options().withTtl(ttl), 0), null);
    }

    /**
     * The same cache, whose values say themselves how long they live, also those that a loader gives: {@code tokens.withTtl(token -> Duration.between(Instant.now(),
     * token.expiry()))}. Where the function gives null, the ttl is that of this cache. A value whose time is over is not kept. Not after {@link #withLoader}.
     */
    public TypedCache<V> withTtl(Function<? super V, @Nullable Duration> ttl) {
        notNull("ttl", ttl);
        if (loads != null) {
            throw new IllegalStateException("a cache with a loader keeps its ttl; allowed: withTtl before withLoader");
        }
        return new TypedCache<>(entries.withTtls(ttl), null);
    }

    /** As {@link #withLoader(Loader, LoadOptions)}, with the ttl of this cache and {@link LoadOptions#DEFAULT}. */
    public TypedCache<V> withLoader(Loader<V> loader) {
        return withLoader(loader, options());
    }

    /**
     * The same cache, which loads a value when somebody reads a key that has none. All readers wait for the same load: those of the whole cluster if it has
     * voters ({@code atomic.voters}), and else those of each node.
     */
    public TypedCache<V> withLoader(Loader<V> loader, LoadOptions options) {
        return loading(Loads.ofBlocking(loader), options);
    }

    /** As {@link #withLoader(Loader, LoadOptions)}, with a loader that blocks no thread. */
    public TypedCache<V> withAsyncLoader(AsyncLoader<V> loader, LoadOptions options) {
        return loading(Loads.ofAsync(loader), options);
    }

    /** As {@link #withLoader(Loader, LoadOptions)}, with a loader that gets the values of several keys at once, for {@link #getAll}. */
    public TypedCache<V> withBulkLoader(BulkLoader<V> loader, LoadOptions options) {
        return loading(new BulkLoads<>(notNull("loader", loader), Thread.currentThread().getContextClassLoader()), options);
    }

    private LoadOptions options() {
        long ttlNanos = entries.options().ttlNanos();
        return ttlNanos == WriteOptions.DEFAULT_TTL ? LoadOptions.DEFAULT : LoadOptions.ttl(Duration.ofNanos(ttlNanos));
    }

    private TypedCache<V> loading(AsyncLoader<V> loader, LoadOptions options) {
        WriteOptions plain = entries.options();
        WriteOptions written = new WriteOptions(plain.contentType(), Loads.entryNanos(entries.cache(), notNull("options", options)), plain.precondition(), false);
        TypedCacheEntries<V> loaded = entries.with(written, options.oldValues().toNanos());
        return new TypedCache<>(loaded, new Loads<>(loaded, loader, options));
    }

    /** The same cache with futures, for event loops and other threads that must not wait. */
    public AsyncCache<V> async() {
        return new AsyncCache<>(this, entries, loads);
    }

    // ---- reads

    /**
     * The value of a key. With a loader, this waits until there is one.
     *
     * @return null if there is none, or the loader found none
     * @throws LoadException if the loader failed, and there is no old value
     */
    public @Nullable V get(String key) {
        CacheEntry entry = entries.find(key);
        CompletableFuture<@Nullable V> load = loads == null ? null : loads.beforeRead(key, entry);
        return load != null ? await(load) : entry == null ? null : entries.decode(entry);
    }

    /**
     * The value of a key; if it has none, that which the loader gives, which is then written. All who ask this object for the key meanwhile get the same one.
     * With voters ({@code atomic.voters}) one node loads it for all; without them, each node that is asked runs its own loader.
     *
     * @param loader runs on a thread of its own, for 10 s at most
     * @return null if the loader found none
     * @throws LoadException if the loader failed
     */
    public @Nullable V get(String key, Loader<V> loader) {
        AsyncLoader<V> called = Loads.ofBlocking(loader);
        CacheEntry entry = entries.find(key);
        CompletableFuture<@Nullable V> load = callLoads.beforeRead(key, entry, called);
        return load != null ? await(load) : entry == null ? null : entries.decode(entry);
    }

    /** As {@link #get(String, Loader)}, under its name in {@link Map}. */
    public @Nullable V computeIfAbsent(String key, Function<? super String, ? extends @Nullable V> loader) {
        notNull("loader", loader);
        return get(key, (Loader<V>) loader::apply);
    }

    /** The value of a key if this node has one. Never loads it. */
    public @Nullable V getIfPresent(String key) {
        CacheEntry entry = entries.find(key);
        return entry == null || loads != null && entries.freshNanos(entry) <= 0 ? null : entries.decode(entry);
    }

    /** Whether this node has a value for a key. Never loads it. */
    public boolean containsKey(String key) {
        return entries.isPresent(entries.find(key));
    }

    /** The values of some keys, in their order, without those that have none. With a loader, missing ones are loaded at the same time. */
    public Map<String, V> getAll(Collection<String> keys) {
        return await(async().getAll(keys).toCompletableFuture());
    }

    /**
     * Has the loader load a value again, whether there is one or not. Readers get the old one meanwhile.
     *
     * @return the loaded value; a {@link LoadException} if the loader failed, and then readers go on getting the old one until it ends
     * @throws IllegalStateException if there is no loader
     */
    public CompletionStage<@Nullable V> refresh(String key) {
        notNull("key", key);
        if (loads == null) {
            throw new IllegalStateException("there is no loader; allowed: after withLoader");
        }
        return loads.refresh(key).minimalCompletionStage();
    }

    /** What loaders did on this node; all 0 without one. */
    public LoadStats loadStats() {
        return callLoads.stats();
    }

    /** The keys of {@link #asMap}, without the prefix. */
    public Set<String> keys() {
        return asMap().keySet();
    }

    /**
     * These entries as a map, which reads and writes the cache and never calls the loader of {@link #withLoader}. It shows what this node has, and its methods are
     * atomic on this node only: of two nodes that change a key at the same moment, one wins.
     *
     * <p>Iterators go through the keys in order and see most changes that are made meanwhile. {@code size()} counts the keys, which takes time by their number.
     */
    public ConcurrentMap<String, V> asMap() {
        return new TypedCacheMap<>(this, entries);
    }

    /**
     * Calls a listener with the key and the value whenever one is written on this node or comes from another one, and with null when it has ended. A listener that
     * is too slow misses some: {@link Cache#listen} says how many.
     *
     * @return closing it ends the calls
     */
    public Subscription listen(BiConsumer<? super String, ? super @Nullable V> listener) {
        notNull("listener", listener);
        return entries.cache().listen(event -> {
            String key = entries.shortKey(event.entry().key());
            if (key != null) {
                boolean isThere = event.kind() == EntryEvent.Kind.CREATED || event.kind() == EntryEvent.Kind.REPLACED;
                listener.accept(key, isThere ? entries.decode(event.entry()) : null);
            }
        });
    }

    // ---- writes

    /** Writes a value. */
    public WriteResult put(String key, V value) {
        return slowDown(entries.put(key, value, entries.options(value)));
    }

    /** Writes a value with a ttl of its own. */
    public WriteResult put(String key, V value, Duration ttl) {
        return slowDown(entries.put(key, value, options(ttl)));
    }

    /** Writes values together. If one of them cannot be encoded, nothing is written. */
    public void putAll(Map<String, ? extends V> values) {
        putAll(values, (WriteOptions) null);
    }

    /** As {@link #putAll(Map)}, with a ttl of their own. */
    public void putAll(Map<String, ? extends V> values, Duration ttl) {
        putAll(values, options(ttl));
    }

    private void putAll(Map<String, ? extends V> values, @Nullable WriteOptions options) {
        for (List<Put> part : entries.encodeAll(values, options)) {
            entries.write(part);
            entries.cache().slowDown();
        }
    }

    /**
     * Writes a value if the key has none.
     *
     * @return the value that it has; null if this one was written
     */
    public @Nullable V putIfAbsent(String key, V value) {
        V present = entries.putIfAbsent(key, value);
        entries.cache().slowDown();
        return present;
    }

    /** Writes a value if the key has one. Returns whether it was written. */
    public boolean replace(String key, V value) {
        return slowDown(entries.replace(key, value));
    }

    /** Writes a value if the key has a certain other one. Returns whether it was written. */
    public boolean replace(String key, V expected, V value) {
        return slowDown(entries.replace(key, expected, value));
    }

    /**
     * Writes what a function makes of the value that is there; null stands for no value, in both. If somebody else changes the key meanwhile, the function is
     * called again. Of two nodes that do this at the same moment, one loses its change: {@link Cache#atomic} loses none.
     *
     * @return what was written
     */
    public @Nullable V compute(String key, BiFunction<? super String, ? super @Nullable V, ? extends @Nullable V> change) {
        notNull("change", change);
        V written = entries.compute(key, value -> change.apply(key, value));
        entries.cache().slowDown();
        return written;
    }

    /**
     * As {@link #compute}, for values that are written as JSON, and writes only the fields that the function has changed: if several nodes change different ones at the
     * same moment, all changes stay, and so do fields that the type does not have. The function may change the object that it gets.
     *
     * <p>A new value has no fields that are null. The ttl stays, unless this cache has one.
     *
     * @return what the function returned
     * @throws IllegalStateException if the codec does not write JSON; a {@link PatchException} if the key has a hash or the like
     */
    public @Nullable V update(String key, Function<? super @Nullable V, ? extends @Nullable V> change) {
        notNull("key", key);
        notNull("change", change);
        V written = entries.update(key, change);
        entries.cache().slowDown();
        return written;
    }

    /** Removes a key. */
    public WriteResult remove(String key) {
        return slowDown(entries.remove(key));
    }

    /** Removes a key if it has a certain value. Returns whether it was removed. */
    public boolean remove(String key, V expected) {
        return slowDown(entries.remove(key, expected));
    }

    /** Removes a key from all nodes. A load that runs meanwhile on any of them can bring the old value back: {@link #refresh} loads a new one instead. */
    public void invalidate(String key) {
        remove(key);
    }

    /** As {@link #invalidate}, for several keys. */
    public void invalidateAll(Collection<String> keys) {
        notNull("keys", keys).forEach(entries::remove);
        entries.cache().slowDown();
    }

    /** As {@link #clear}. */
    public void invalidateAll() {
        clear();
    }

    /**
     * Removes all entries under the prefix from all nodes, and returns when those show it. What another node writes at the same moment stays.
     *
     * @return how many there were
     */
    public long clear() {
        return entries.prefix().isEmpty() ? entries.cache().clear() : entries.cache().removeAll(entries.prefix());
    }

    // ---- helpers

    Loads<V> callLoads() {
        return callLoads;
    }

    /** The options of a write with this ttl. */
    WriteOptions options(Duration ttl) {
        WriteOptions wanted = entries.options().withTtl(ttl);
        return loads == null ? wanted
                : new WriteOptions(wanted.contentType(), Loads.longer(wanted.ttlNanos(), loads.options().oldValues().toNanos()), wanted.precondition(), false);
    }

    private <T> T slowDown(T result) {
        entries.cache().slowDown();
        return result;
    }

    private static <T extends @Nullable Object> T await(CompletableFuture<T> result) {
        if (!result.isDone()) {
            EventLoopWarning.onWait("TypedCache.get", "TypedCache.async");
        }
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadException("interrupted while a value was being loaded", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw cause instanceof LoadException failed ? new LoadException(String.valueOf(failed.getMessage()), failed.getCause() == null ? failed : failed.getCause())
                    : cause instanceof RuntimeException thrown ? thrown
                    : new LoadException(String.valueOf(cause), e);
        }
    }
}
