package io.grapevine.tools.bench;

import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** Random requests by the plan's mix. They are due by the schedule, until the measured time ends. */
final class TimedLoad implements ConnectionRequests {

    private final Mix mix;
    private final RandomGenerator random;
    private final IntSupplier keys;
    private final RequestSchedule schedule;
    private final MeasuringWindow window;
    private final long firstCounted;
    private long taken;

    TimedLoad(Mix mix, RandomGenerator random, RequestSchedule timetable, MeasuringWindow window) {
        this.mix = mix;
        this.random = random;
        this.keys = KeyDistribution.choose(mix, random);
        this.schedule = timetable;
        this.window = window;
        this.firstCounted = timetable.countBefore(window.fromNanos());
    }

    @Override
    public long nextDueNanos(long nowNanos) {
        if (taken < firstCounted && nowNanos - window.fromNanos() >= 0) {
            // Skip what a slow start left unsent in the warm-up: it would delay the requests that count.
            taken = firstCounted;
        }
        long due = schedule.dueNanos(taken, nowNanos);
        return window.mayBeSent(due, nowNanos) ? due : NEVER;
    }

    @Override
    public PlannedRequest take(long nowNanos) {
        long due = schedule.dueNanos(taken++, nowNanos);
        RequestKind kind = mix.chooseKind(random);
        int key = keys.getAsInt();
        return new PlannedRequest(kind, key, kind == RequestKind.PUT ? mix.chooseValueBytes(random) : 0, due, window.counts(due));
    }

    @Override
    public boolean surviveReconnects() {
        return true;
    }

    @Override
    public boolean areAbandoned(long nowNanos) {
        return window.isGivenUp(nowNanos);
    }

    @Override
    public long unsentCount() {
        return Math.max(0, schedule.countBefore(window.endNanos()) - Math.max(taken, firstCounted));
    }
}
