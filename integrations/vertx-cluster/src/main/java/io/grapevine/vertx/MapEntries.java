package io.grapevine.vertx;

import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Completer;
import io.grapevine.cache.KeyPage;
import io.grapevine.cache.WriteResult;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one shared map among those of the node. Each has the key of the map beside the value, because the name of an entry has no room for long
 * ones. Two keys are the same if they are written the same.
 */
final class MapEntries<K, V> {

    private static final int PAGE = 1_000;
    private static final int MAX_READABLE = 200;

    private final Cache cache;
    private final SharedEntries entries;
    private final String prefix;
    private final ObjectCodec codec = new ObjectCodec();

    MapEntries(Cache cache, SharedEntries entries, String prefix) {
        this.cache = cache;
        this.entries = entries;
        this.prefix = prefix;
    }

    /** The name of an entry. That of a short text can be read by people. */
    String name(K key) {
        return key instanceof String text && text.length() <= MAX_READABLE ? prefix + "s" + Names.part(text) : prefix + "o" + Names.hash(ObjectCodec.encode(key).getBytes());
    }

    @Nullable V get(K key) {
        CacheEntry entry = entries.get(name(key));
        return entry == null ? null : value(entry);
    }

    /** @param ttlMillis 0 if the entry does not expire */
    CompletionStage<@Nullable Void> put(K key, V value, long ttlMillis) {
        return put(name(key), encode(key, value), ttlMillis);
    }

    private CompletionStage<@Nullable Void> put(String name, byte[] both, long ttlMillis) {
        return entries.put(name, both, ttlMillis).thenCompose(written -> entries.everywhere(written)
                .thenCompose(done -> isOverlooked(name, written) ? put(name, both, ttlMillis) : CompletableFuture.completedFuture(null)));
    }

    /** Whether a call on another node has replaced the old value at the same moment. It did not see this write, which is therefore the later one. */
    private boolean isOverlooked(String name, WriteResult written) {
        CacheEntry own = written.entry();
        CacheEntry shown = entries.get(name);
        return own != null && shown != null && !entries.isStrong(name) && SeenVersions.isMissing(own.version(), shown);
    }

    private static byte[] encode(Object key, Object value) {
        Buffer encoded = ObjectCodec.encode(key);
        return Buffer.buffer().appendInt(encoded.length()).appendBuffer(encoded).appendBuffer(ObjectCodec.encode(value)).getBytes();
    }

    /**
     * Writes a value if the old one is as expected. Only one node at a time may do that for a key, or remove it.
     *
     * @param condition gets null if there is no value
     * @return the old value, written or not
     */
    CompletionStage<@Nullable V> putIf(K key, V value, long ttlMillis, Predicate<@Nullable V> condition) {
        byte[] both = encode(key, value);
        return changeIf(key, condition, (name, seen) -> entries.replace(name, seen, both, ttlMillis));
    }

    /** As {@link #putIf}, to remove a value. */
    CompletionStage<@Nullable V> removeIf(K key, Predicate<@Nullable V> condition) {
        return changeIf(key, condition, entries::remove);
    }

    private interface Change {
        /** Does nothing if the entry is another one by now. */
        CompletionStage<WriteResult> make(String name, @Nullable CacheEntry seen);
    }

    private CompletionStage<@Nullable V> changeIf(K key, Predicate<@Nullable V> condition, Change change) {
        String name = name(key);
        CacheEntry seen = entries.get(name);
        V old = seen == null ? null : value(seen);
        if (!condition.test(old)) {
            return CompletableFuture.completedFuture(old);
        }
        return change.make(name, seen).thenCompose(written -> written.isDone() ? entries.everywhere(written).thenApply(done -> old)
                : CompletableFuture.completedFuture(key).thenComposeAsync(same -> changeIf(key, condition, change), Completer.EXECUTOR));
    }

    /** Completes with the value that was removed. A value that another node writes at the same moment stays: this call has not returned it. */
    CompletionStage<@Nullable V> remove(K key) {
        return removeIf(key, old -> old != null);
    }

    /** Reads all entries. Waits while there are many, so not for event loops. */
    Map<K, V> all() {
        Map<K, V> all = new HashMap<>();
        forEachName(name -> {
            CacheEntry entry = entries.get(name);
            if (entry != null) {
                all.put(key(entry), value(entry));
            }
        });
        return all;
    }

    /** As {@link #all}. */
    int size() {
        int[] count = new int[1];
        forEachName(name -> count[0]++);
        return count[0];
    }

    /** As {@link #all}. Returns when all living members have removed the entries. */
    void clear() {
        List<CompletableFuture<?>> removals = new ArrayList<>();
        forEachName(name -> {
            removals.add(entries.everywhere(entries.remove(name)).toCompletableFuture());
            if (removals.size() == PAGE) {
                await(removals);
            }
        });
        await(removals);
    }

    private static void await(List<CompletableFuture<?>> removals) {
        removals.forEach(CompletableFuture::join);
        removals.clear();
    }

    private interface Visitor {
        void visit(String name);
    }

    private void forEachName(Visitor visitor) {
        String after = null;
        do {
            KeyPage page = cache.list(prefix, after, PAGE);
            page.entries().forEach(row -> visitor.visit(row.key()));
            after = page.next();
        } while (after != null);
    }

    private static Buffer bytes(CacheEntry entry) {
        return Buffer.buffer(entry.value());
    }

    private K key(CacheEntry entry) {
        Buffer both = bytes(entry);
        return codec.decode(both.getBuffer(4, 4 + both.getInt(0)));
    }

    private V value(CacheEntry entry) {
        Buffer both = bytes(entry);
        return codec.decode(both.getBuffer(4 + both.getInt(0), both.length()));
    }
}
