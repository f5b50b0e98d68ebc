package io.grapevine.crdt;

import io.grapevine.base.ContentHash;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.LargeValue;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.Pages;
import io.grapevine.store.StoredOrigin;
import io.grapevine.store.block.EntryBlock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of one origin in a replica: the numbers seen, as ranges, and the live entries.
 *
 * <p>A number that was not seen is unknown. One that was seen is live if it has an entry, and otherwise dead.
 *
 * <p>The digest is a sum of hashes: one per maximal range seen, over (origin, first, last), one per live entry,
 * over all its content, and one per touched entry, over the time of the touch. So a change costs a few additions. The digest of a part of the numbers cuts the ranges off at
 * its ends. Therefore two replicas with equal states in that part have equal digests of it, whatever the rest looks
 * like.
 */
final class OriginState extends StoredOrigin {

    /** Separates the hashes of live entries from those of ranges. */
    private static final long LIVE = 0x6c697665;

    private final KeyedHash hash;
    private final long originHash;
    private final SeenNumbers seen;
    private final EntrySlots<Entry> slots;

    OriginState(Origin origin, KeyedHash hash, EntrySlots<Entry> slots) {
        this(origin, hash, slots, false);
    }

    /** @param isStrong whether it holds the entries of strong keys, which are in no digest */
    OriginState(Origin origin, KeyedHash hash, EntrySlots<Entry> slots, boolean isStrong) {
        super(origin, slots, isStrong);
        this.hash = hash;
        this.slots = slots;
        originHash = hash.hash(origin.high(), origin.low(), 0);
        seen = new SeenNumbers((first, last) -> hash.hash(originHash, first, last));
    }

    /** The numbers seen. Callers must not change them. */
    SeenNumbers seen() {
        return seen;
    }

    OrMap.State state(long number) {
        int slot = live().get(number);
        if (slot != Pages.NONE) {
            return slots.hasEnded(slot) ? OrMap.State.EXPIRED : OrMap.State.LIVE;
        }
        return seen.contains(number, number) ? OrMap.State.DEAD : OrMap.State.UNKNOWN;
    }

    /** The live or expired entry of the number. */
    @Nullable Entry entry(long number) {
        return slots.readOrNull(live().get(number));
    }

    /** The digest of all numbers; 0 if none were seen. */
    long digest() {
        return seen.sum() + live().sum();
    }

    long digest(long first, long last) {
        return seen.sum(first, last) + live().sum(first, last);
    }

    boolean hasLive(long first, long last) {
        return !live().visit(first, last, (number, slot) -> false);
    }

    LongRangeSet live(long first, long last) {
        return live(first, last, Long.MAX_VALUE);
    }

    /** The lowest live numbers of a range, at most {@code limit}. */
    LongRangeSet live(long first, long last, long limit) {
        LongRangeSet numbers = new LongRangeSet();
        long[] left = {limit};
        live().visit(first, last, (number, slot) -> {
            numbers.add(number);
            return --left[0] > 0;
        });
        return numbers;
    }

    /** The slots of these numbers, in order; {@link Pages#NONE} for a number without an entry. */
    int[] slotsOf(LongRangeSet numbers) {
        int[] found = new int[Math.toIntExact(numbers.size())];
        slots.countVisits(found.length);
        int index = 0;
        for (int run = 0; run < numbers.rangeCount(); run++) {
            for (long number = numbers.first(run); number <= numbers.last(run); number++) {
                found[index++] = live().get(number);
            }
        }
        return found;
    }

    /** See {@link DotView#fingerprints}. */
    long[] fingerprints(long nowNanos, LongRangeSet numbers) {
        int[] found = slotsOf(numbers);
        long[] prints = new long[found.length];
        // In a loop of its own, no read has to wait for that of another slot.
        for (int i = 0; i < found.length; i++) {
            prints[i] = found[i] == Pages.NONE ? 0 : slots.contentHash(found[i]);
        }
        for (int i = 0; i < found.length; i++) {
            if (found[i] != Pages.NONE) {
                boolean isExpired = Deadlines.isDue(nowNanos, slots.deadlineNanos(found[i]));
                prints[i] = ContentHash.of(prints[i], slots.touch(found[i]), isExpired ? 1 : 0) | 1;
            }
        }
        return prints;
    }

    /** See {@link DotView#expired}. */
    LongRangeSet expired(LongRangeSet numbers) {
        LongRangeSet expired = new LongRangeSet();
        numbers.forEach(number -> {
            if (state(number) == OrMap.State.EXPIRED) {
                expired.add(number);
            }
        });
        return expired;
    }

    /** See {@link DotView#rangeDigestAs}. */
    long digestAs(long first, long last, LongRangeSet otherSeen, LongRangeSet leftOut) {
        long digest = live().sum(first, last);
        for (int slot : slotsOf(leftOut)) {
            digest -= slots.digest(slot);
        }
        return digest + seen.sumOf(otherSeen);
    }

    @Override
    protected long contentHash(long number, long timestamp, EntryBlock content) {
        LargeValue large = content.largeValue();
        return contentHash(number, timestamp, content, large == null ? LIVE : large.contentHash());
    }

    /** The {@link #contentHash(long, long, EntryBlock) content hash}, computed from all that the content has in memory now. */
    long computedHash(long number, long timestamp, EntryBlock content) {
        LargeValue large = content.largeValue();
        return contentHash(number, timestamp, content, large == null ? LIVE : large.computedHash());
    }

    private long contentHash(long number, long timestamp, EntryBlock content, long largeHash) {
        return hash.hash(hash.hash(originHash, number, timestamp), hash.hashStored(content.storedBlock()), largeHash);
    }

    /** The hash of a touch of an entry with this content hash. */
    long touchHash(long contentHash, long touch) {
        return hash.hash(contentHash, touch, LIVE);
    }

    /** Marks numbers as seen: unknown ones become dead. Returns how many were unknown. */
    long markSeen(long first, long last) {
        return seen.add(first, last);
    }

    /** Like {@link #markSeen(long, long)}, for a set of numbers. */
    long markSeen(LongRangeSet numbers) {
        long news = 0;
        for (int i = 0; i < numbers.rangeCount(); i++) {
            news += markSeen(numbers.first(i), numbers.last(i));
        }
        return news;
    }

    /** Makes a seen number live, and adds its content hash to the digest. */
    void markLive(Entry entry) {
        live().add(entry);
    }

    /** Makes a live number dead, and subtracts its content hash from the digest. */
    void markDead(Entry entry) {
        live().remove(entry);
    }

    /** Makes a live number unknown. */
    void markUnknown(Entry entry) {
        live().remove(entry);
        seen.remove(entry.number());
    }

    /** Makes a dead number unknown. */
    void markUnseen(long number) {
        seen.remove(number);
    }

    /** Loads the first entries of a range into the processor's cache, as {@link Prefetch} does for keys. */
    long prefetch(long first, long last, int limit) {
        int[] found = new int[(int) Math.min(limit, live().count())];
        int[] count = {0};
        live().visit(first, last, (number, slot) -> {
            found[count[0]++] = slot;
            return count[0] < found.length;
        });
        long read = 0;
        for (int i = 0; i < count[0]; i++) {
            read += slots.look(found[i]);
        }
        return read;
    }

    /** Passes the live entries from {@code first} to {@code last} to the visitor, in order, until it returns false. */
    boolean visit(long first, long last, Predicate<Entry> visitor) {
        return live().visit(first, last, (number, slot) -> visitor.test(slots.read(slot)));
    }
}
