package io.grapevine.mutants;

import io.grapevine.crdt.SmallScope;
import io.grapevine.strong.sim.StrongSimulation;

/** The stories that catch mutants. Each runs a small cluster for a given seed, and checks what is expected of it. */
enum Stories {
    ROUGH(Simulated::rough),
    TTL(Simulated::ttl),
    LARGE(Simulated::large),
    RESTARTS(Simulated::restarts),
    JOINS(StreamStories::joins),
    MEANWHILE(StreamStories::meanwhile),
    COMPARED(CrashStories::compared),
    ANNOUNCED(CrashStories::announced),
    STREAMED(CrashStories::streamed),
    MANY(RepairStories::many),
    ORIGINS(RepairStories::origins),
    FORGED(RepairStories::forged),
    READY(RepairStories::ready),
    SKEWED(RepairStories::skewed),
    SMALL(EvictionStories::small),
    EXPIRED(EvictionStories::expired),
    FULL(EvictionStories::full),
    CROWDED(EvictionStories::crowded),
    CALM(DeltaStories::calm),
    LOSSY(DeltaStories::lossy),
    FLOOD(DeltaStories::flood),
    IDLE(TrafficStories::idle),
    STRAIGHT(TrafficStories::straight),
    PACED(TrafficStories::paced),
    WIDE(TrafficStories::wide),
    STRANGERS(DeltaStories::strangers),
    HEALED(MemberStories::healed),
    FLAKY(MemberStories::flaky),
    DEAF(MemberStories::deaf),
    PAUSED(MemberStories::paused),
    CRASHED(MemberStories::crashed),
    NAMES(MemberStories::names),
    SLICED(SliceStories::sliced),
    STRONG(seed -> Violated.throwIfAny(StrongSimulation.violation(seed))),
    SCOPE(Stories::scope);

    private interface Story {
        void tell(long seed);
    }

    private final Story story;

    Stories(Story story) {
        this.story = story;
    }

    /**
     * Explores all states of a small system instead of random ones. The seed selects writes to one key, writes with ttls, or
     * writes to two keys.
     */
    private static void scope(long seed) {
        SmallScope.Report report = switch ((int) seed) {
            case 1 -> SmallScope.explore(3, 1, false, false, Long.MAX_VALUE);
            case 2 -> SmallScope.explore(2, 1, true, false, Long.MAX_VALUE);
            default -> SmallScope.explore(3, 2, false, false, Long.MAX_VALUE);
        };
        if (report.violation() != null) {
            throw new Violated("scope", report.violation());
        }
    }

    /** @throws Violated if a check fails */
    void tell(long seed) {
        story.tell(seed);
    }
}
