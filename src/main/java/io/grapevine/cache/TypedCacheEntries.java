package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.base.Reason;
import io.grapevine.cache.keys.KeyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The entries of a {@link TypedCache}. No method waits. */
final class TypedCacheEntries<V> {

    private final Cache cache;
    private final String prefix;
    private final Codec<V> codec;
    private final WriteOptions options;
    /** For how long before its end an entry has only an old value, for readers whose loader fails. */
    private final long oldNanos;
    private final @Nullable Function<? super V, @Nullable Duration> ttls;

    /** @param prefix as {@link CacheEntry#key} would show it */
    TypedCacheEntries(Cache cache, String prefix, Codec<V> codec, WriteOptions options, long oldNanos) {
        this(cache, prefix, codec, options, oldNanos, null);
    }

    /** @param ttls how long single values live; null, or a result of null, for what the options say */
    private TypedCacheEntries(Cache cache, String prefix, Codec<V> codec, WriteOptions options, long oldNanos, @Nullable Function<? super V, @Nullable Duration> ttls) {
        this.cache = cache;
        this.prefix = prefix;
        this.codec = codec;
        this.options = options;
        this.oldNanos = oldNanos;
        this.ttls = ttls;
    }

    TypedCacheEntries<V> with(WriteOptions changed, long changedOldNanos) {
        return new TypedCacheEntries<>(cache, prefix, codec, changed, changedOldNanos, ttls);
    }

    TypedCacheEntries<V> withTtls(Function<? super V, @Nullable Duration> changed) {
        return new TypedCacheEntries<>(cache, prefix, codec, options, oldNanos, changed);
    }

    Cache cache() {
        return cache;
    }

    String prefix() {
        return prefix;
    }

    WriteOptions options() {
        return options;
    }

    /** With the ttl of this value. One that is over already ends at once. */
    WriteOptions options(V value) {
        Duration own = ttls == null ? null : ttls.apply(notNull("value", value));
        if (own == null) {
            return options;
        }
        long ttlNanos = own.isNegative() || own.isZero() ? 1 : options.withTtl(own).ttlNanos();
        return new WriteOptions(options.contentType(), Loads.longer(ttlNanos, oldNanos), options.precondition(), options.local());
    }

    boolean hasTtls() {
        return ttls != null;
    }

    /** The key as all other clients know it. */
    String fullKey(String key) {
        return prefix + notNull("key", key);
    }

    /** The reverse of {@link #fullKey}; null if the entry is none of these. */
    @Nullable String shortKey(String fullKey) {
        return fullKey.startsWith(prefix) ? fullKey.substring(prefix.length()) : null;
    }

    // ---- values

    V decode(CacheEntry entry) {
        try {
            return Objects.requireNonNull(codec.decode(entry.value()), "it was read as null");
        } catch (Exception e) {
            throw new CodecException(entry.key() + " has no value that can be read as " + codec.type() + ": " + Reason.of(e), e);
        }
    }

    private byte[] encode(String key, V value) {
        try {
            return codec.encode(value);
        } catch (Exception e) {
            throw new CodecException("the value for " + fullKey(key) + " cannot be written as " + codec.type() + ": " + Reason.of(e), e);
        }
    }

    // ---- reads and writes

    /** Also if it is an old one. */
    @Nullable CacheEntry find(String key) {
        return cache.get(fullKey(key));
    }

    /** How long the value of an entry is still good; 0 or less if it is an old one, or there is none. */
    long freshNanos(@Nullable CacheEntry entry) {
        return entry == null ? 0 : entry.expires() ? entry.ttlNanos() - oldNanos : WriteOptions.FOREVER;
    }

    boolean isPresent(@Nullable CacheEntry entry) {
        return entry != null && (oldNanos == 0 || freshNanos(entry) > 0);
    }

    boolean isPresent(KeyPage.Row row) {
        return oldNanos == 0 || row.ttlNanos() > oldNanos;
    }

    /** As {@link #find}, for callers that look at all keys: that says nothing about which are in use. Null for an old value, too. */
    @Nullable V peek(String key) {
        CacheEntry shown = cache.keys.peek(KeyText.encode(fullKey(key)), cache.keys.readNanos());
        return shown != null && isPresent(shown) ? decode(shown) : null;
    }

    WriteResult put(String key, V value, WriteOptions options) {
        return cache.keys.running().put(KeyText.encode(fullKey(key)), encode(key, notNull("value", value)), options);
    }

    /** The value that is there already; null if this one was written. */
    @Nullable V putIfAbsent(String key, V value) {
        WriteResult result = put(key, value, options(value).withPrecondition(shown -> !isPresent(shown)));
        return result.isDone() || result.entry() == null ? null : decode(result.entry());
    }

    boolean replace(String key, V value) {
        return put(key, value, options(value).withPrecondition(this::isPresent)).isDone();
    }

    boolean replace(String key, V expected, V value) {
        notNull("expected", expected);
        notNull("value", value);
        return writeIf(key, expected, unchanged -> put(key, value, options(value).withPrecondition(unchanged)));
    }

    WriteResult remove(String key) {
        return remove(key, Precondition.NONE);
    }

    WriteResult remove(String key, Precondition precondition) {
        return cache.keys.running().remove(KeyText.encode(fullKey(key)), precondition);
    }

    boolean remove(String key, Object expected) {
        notNull("expected", expected);
        return writeIf(key, expected, unchanged -> remove(key, unchanged));
    }

    /** Makes a write if the key has this value. If the entry changes meanwhile, it looks again. */
    private boolean writeIf(String key, Object expected, Function<Precondition, WriteResult> write) {
        while (true) {
            CacheEntry shown = find(key);
            if (shown == null || !isPresent(shown) || !Objects.deepEquals(expected, decode(shown))) {
                return false;
            }
            if (write.apply(Precondition.version(shown.version())).isDone()) {
                return true;
            }
        }
    }

    /**
     * Writes what a function makes of the value that is there. Null stands for no value, in both. If the entry changes meanwhile, the function is called again.
     *
     * @return what was written
     */
    @Nullable V compute(String key, Function<@Nullable V, @Nullable V> change) {
        while (true) {
            CacheEntry shown = find(key);
            V value = shown != null && isPresent(shown) ? decode(shown) : null;
            V next = change.apply(value);
            if (value == null && next == null) {
                return null;
            }
            Precondition unchanged = shown == null ? Precondition.ABSENT : Precondition.version(shown.version());
            if ((next == null ? remove(key, unchanged) : put(key, next, options(next).withPrecondition(unchanged))).isDone()) {
                return next;
            }
        }
    }

    /** As {@link TypedCache#update}. */
    @Nullable V update(String key, Function<? super @Nullable V, ? extends @Nullable V> change) {
        if (!PlainJson.isJson(codec.contentType())) {
            throw new IllegalStateException("the values are written as " + codec.contentType() + ", which has no parts; allowed: Codec.json, or compute");
        }
        while (true) {
            CacheEntry shown = find(key);
            V value = shown != null && isPresent(shown) ? decode(shown) : null;
            // The function may change this very object.
            byte[] before = value == null ? null : encode(key, value);
            V next = change.apply(value);
            if (value == null && next == null) {
                return null;
            }
            Precondition unchanged = shown == null ? Precondition.ABSENT : Precondition.version(shown.version());
            if ((next == null ? remove(key, unchanged) : update(key, shown, before, next, options(next).withPrecondition(unchanged))).isDone()) {
                return next;
            }
        }
    }

    private WriteResult update(String key, @Nullable CacheEntry shown, byte @Nullable [] before, V next, WriteOptions changed) {
        if (shown != null && (before == null || !PlainJson.isJson(shown.contentType()))) {
            return put(key, next, changed);
        }
        byte[] after = encode(key, next);
        return cache.keys.running().patch(KeyText.encode(fullKey(key)), before == null ? DocumentPatch.merge(after) : DocumentPatch.difference(before, after), changed);
    }

    /**
     * Encodes the values for {@link #write}, in parts that are short enough for one step. If one cannot be encoded, nothing is written.
     *
     * @param options null for those of each value
     */
    List<List<Put>> encodeAll(Map<String, ? extends V> values, @Nullable WriteOptions options) {
        List<List<Put>> parts = new ArrayList<>();
        List<Put> part = new ArrayList<>();
        for (Map.Entry<String, ? extends V> each : notNull("values", values).entrySet()) {
            String key = each.getKey();
            byte[] value = encode(key, notNull("the value of " + key, each.getValue()));
            cache.keys.settings().checkLength(value.length);
            part.add(new Put(KeyText.encode(fullKey(key)), value, options == null ? options(each.getValue()) : options) {});
            if (part.size() == ByteKeyCache.BATCH_SIZE) {
                parts.add(part);
                part = new ArrayList<>();
            }
        }
        if (!part.isEmpty()) {
            parts.add(part);
        }
        return parts;
    }

    void write(List<Put> part) {
        cache.keys.running().putAll(part);
    }
}
