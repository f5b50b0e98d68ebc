package io.grapevine.tools.sim;

import io.grapevine.base.Origin;
import io.grapevine.node.NodeEvent;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long members take to detect a crash, and counts live members that were marked dead. It reads member records,
 * not log texts.
 */
final class DetectionTimes {

    private final SimulatedHosts cluster;
    private final List<Crash> open = new ArrayList<>();
    private final List<Long> suspectedNanos = new ArrayList<>();
    private final List<Long> deadNanos = new ArrayList<>();
    /** Live members that were marked dead, with the incarnation that was. */
    private final Map<Origin, Long> falselyDead = new LinkedHashMap<>();
    private long falseDeaths;

    /** A process that has ended, and the members that have not marked it dead yet. */
    private static final class Crash {
        final ProcessRun run;
        final Origin origin;
        final long atNanos;
        final Set<ProcessRun> waiting;
        boolean suspected;

        Crash(ProcessRun run, long atNanos, List<ProcessRun> others) {
            this.run = run;
            this.origin = run.node.map().self();
            this.atNanos = atNanos;
            this.waiting = new LinkedHashSet<>(others);
        }
    }

    DetectionTimes(SimulatedHosts cluster) {
        this.cluster = cluster;
    }

    void onStarted(ProcessRun run) {
        // The host has a process again. The others learn from it that the previous run has ended, so this crash measures
        // nothing.
        open.removeIf(crash -> crash.run.host == run.host);
    }

    void onEnded(ProcessRun run) {
        for (Crash crash : List.copyOf(open)) {
            crash.waiting.remove(run);
            settle(crash);
        }
        if (!run.leaving) {
            List<ProcessRun> others = new ArrayList<>();
            for (ProcessRun other : cluster.running()) {
                MemberRecord record = other.node.members().get(run.node.map().self());
                if (record != null && record.state() == MemberState.ALIVE) {
                    others.add(other);
                }
            }
            open.add(new Crash(run, cluster.nanos(), others));
        }
    }

    void onEvent(ProcessRun run, NodeEvent event) {
        switch (event.kind()) {
            case "member-suspect" -> onSuspect(run);
            case "member-dead" -> {
                onDead(run);
                findFalselyDead(run);
            }
            default -> {
                // not about failure detection
            }
        }
    }

    private void onSuspect(ProcessRun run) {
        for (Crash crash : open) {
            if (!crash.suspected && state(run, crash.origin) != MemberState.ALIVE) {
                crash.suspected = true;
                suspectedNanos.add(cluster.nanos() - crash.atNanos);
            }
        }
    }

    private void onDead(ProcessRun run) {
        for (Crash crash : List.copyOf(open)) {
            if (state(run, crash.origin) == MemberState.DEAD) {
                crash.waiting.remove(run);
                settle(crash);
            }
        }
    }

    private void settle(Crash crash) {
        if (crash.waiting.isEmpty() && open.remove(crash)) {
            deadNanos.add(cluster.nanos() - crash.atNanos);
        }
    }

    private void findFalselyDead(ProcessRun by) {
        for (ProcessRun run : cluster.running()) {
            MemberRecord record = by.node.members().get(run.node.map().self());
            if (record != null && record.state() == MemberState.DEAD) {
                Long before = falselyDead.put(record.origin(), record.incarnation());
                if (before == null || before != record.incarnation()) {
                    falseDeaths++;
                }
            }
        }
    }

    private static @Nullable MemberState state(ProcessRun run, Origin origin) {
        MemberRecord record = run.node.members().get(origin);
        return record == null ? null : record.state();
    }

    /** Nanoseconds from each crash until the first member suspected it. */
    Quantiles suspected() {
        return Quantiles.of(suspectedNanos);
    }

    /** Nanoseconds from each crash until all other members had marked it dead. */
    Quantiles dead() {
        return Quantiles.of(deadNanos);
    }

    /** How often a live member was marked dead. Several members that mark the same incarnation count once. */
    long falseDeaths() {
        return falseDeaths;
    }
}
