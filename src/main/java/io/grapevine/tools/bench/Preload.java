package io.grapevine.tools.bench;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Puts the connection's share of the keys, each once, as fast as the node answers. */
final class Preload implements ConnectionRequests {

    private final Mix mix;
    private final RandomGenerator random;
    private final int step;
    private final BooleanSupplier ended;
    private long nextKey;

    /**
     * @param first number of this connection among those that preload
     * @param step how many connections preload
     * @param ended whether the benchmark was ended early
     */
    Preload(Mix mix, RandomGenerator random, int first, int step, BooleanSupplier ended) {
        this.mix = mix;
        this.random = random;
        this.nextKey = first;
        this.step = step;
        this.ended = ended;
    }

    @Override
    public long nextDueNanos(long nowNanos) {
        return nextKey < mix.keys() && !ended.getAsBoolean() ? nowNanos : NEVER;
    }

    @Override
    public PlannedRequest take(long nowNanos) {
        int key = (int) nextKey;
        nextKey += step;
        return new PlannedRequest(RequestKind.PUT, key, mix.chooseValueBytes(random), nowNanos, true);
    }

    @Override
    public boolean surviveReconnects() {
        return false;
    }

    @Override
    public boolean areAbandoned(long nowNanos) {
        return ended.getAsBoolean();
    }

    @Override
    public long unsentCount() {
        return 0;
    }
}
