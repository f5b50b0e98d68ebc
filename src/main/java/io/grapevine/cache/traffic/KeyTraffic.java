package io.grapevine.cache.traffic;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which keys the clients of one node have read and written in the last minute, and which were evicted. Times are those of {@link System#nanoTime}. Thread-safe. */
public final class KeyTraffic {

    /** The longest list of most read, or of most written keys. */
    public static final int MAX_HOT_KEYS = 100;
    private static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SLOTS = 6;
    /** The rows of a slot. A key with more than 1 / 256 of the requests always has one. */
    private static final int MAX_ROWS = 512;
    private static final int MAX_SAMPLE_KEYS = 1_024;

    private record Slot(long number, KeySketch sketch) {}

    private final SharedSampler sampler = new SharedSampler();
    private final SplittableRandom random = new SplittableRandom(1);
    private final long startNanos;
    /** The oldest first. */
    private final Deque<Slot> slots = new ArrayDeque<>();

    public KeyTraffic(long startNanos) {
        this.startNanos = startNanos;
    }

    /** As {@link Sampler#next}, for callers that have no sampler of their own. */
    public int sample() {
        return sampler.next();
    }

    /** To be called each second. */
    public void tick(long nanos) {
        sampler.restart();
        synchronized (this) {
            expire(nanos);
        }
    }

    /**
     * Counts a sample.
     *
     * @param weight what the sampler has returned
     * @param client who has sent the request; null if that is not known
     */
    public synchronized void add(long nanos, KeyName key, KeyAccess access, int weight, @Nullable String client) {
        if (slots.isEmpty() || slots.getLast().number() < slotOf(nanos)) {
            expire(nanos);
            slots.add(new Slot(slotOf(nanos), new KeySketch(MAX_ROWS, random)));
        }
        slots.getLast().sketch().add(key, access, weight, client);
    }

    /** How often a key was read and written in the last minute; 0 if that was too rare to tell. */
    public synchronized long requestCount(long nanos, KeyName key) {
        expire(nanos);
        return slots.stream().mapToLong(slot -> slot.sketch().requestCount(key)).sum();
    }

    /** The most read and the most written keys with a prefix, in no order. */
    public List<KeyRate> hotKeys(long nanos, KeyName prefix) {
        List<KeyRate> all = merged(nanos, prefix).ownRates(seconds(nanos));
        return Stream.concat(top(all, KeyRate::reads, MAX_HOT_KEYS).stream(), top(all, KeyRate::writes, MAX_HOT_KEYS).stream()).distinct().toList();
    }

    /** Keys with a prefix whose rates add up to those of all such keys, also for any longer prefix. */
    public List<KeyRate> keySample(long nanos, KeyName prefix) {
        KeySketch merged = merged(nanos, prefix);
        merged.shrinkTo(MAX_SAMPLE_KEYS);
        return merged.representativeRates(seconds(nanos));
    }

    /** The keys with the highest rates above 0, the highest first. */
    static List<KeyRate> top(List<KeyRate> keys, ToDoubleFunction<KeyRate> rate, int limit) {
        return keys.stream()
                .filter(key -> rate.applyAsDouble(key) > 0)
                .sorted(Comparator.comparingDouble(rate).reversed().thenComparing(KeyRate::key))
                .limit(limit)
                .toList();
    }

    private synchronized KeySketch merged(long nanos, KeyName prefix) {
        expire(nanos);
        KeySketch merged = new KeySketch(Integer.MAX_VALUE, random.split());
        slots.forEach(slot -> merged.addAll(slot.sketch(), prefix));
        return merged;
    }

    private void expire(long nanos) {
        while (!slots.isEmpty() && slots.getFirst().number() <= slotOf(nanos) - SLOTS) {
            slots.remove();
        }
    }

    private long slotOf(long nanos) {
        return (nanos - startNanos) / SLOT_NANOS;
    }

    /** The time that the slots cover: 50 to 60 seconds, or less on a node that has just started. */
    private double seconds(long nanos) {
        long firstSlot = Math.max(0, slotOf(nanos) - SLOTS + 1);
        return Math.max(1, (nanos - startNanos - firstSlot * SLOT_NANOS) / 1e9);
    }
}
