package io.grapevine.tools.commands;

import static io.grapevine.tools.commands.Reports.line;
import static io.grapevine.tools.commands.Reports.seconds;

import io.grapevine.tools.sim.Quantiles;
import io.grapevine.tools.sim.RoundsBound;
import io.grapevine.tools.sim.RunStats;
import io.grapevine.tools.sim.Scenario;
import io.grapevine.tools.sim.SimulationResult;
import io.grapevine.tools.sim.Violation;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints the results of a simulation as text. */
final class SimulationReport {

    private SimulationReport() {}

    static void print(PrintWriter out, SimulationRuns runs, String replay) {
        List<SimulationRuns.EndedRun> ended = runs.ended();
        if (ended.size() == 1) {
            one(out, ended.get(0).scenario(), ended.get(0).outcome());
        } else {
            many(out, ended);
        }
        SimulationRuns.EndedRun violated = runs.violated();
        if (violated == null) {
            out.println("All invariants held.");
        } else {
            violation(out, violated.outcome(), replay);
        }
        out.flush();
    }

    private static void one(PrintWriter out, Scenario scenario, SimulationResult outcome) {
        RunStats figures = outcome.figures();
        line(out, "nodes", scenario.nodes() + ", seed " + outcome.seed());
        line(out, "simulated", seconds(figures.simulatedNanos()) + ", " + figures.events() + " events, trace "
                + SimulationJson.hex(outcome.traceHash()));
        line(out, "formed in", seconds(figures.formedNanos()) + " (all ready and known to each other)");
        line(out, "writes", figures.puts() + " puts, " + figures.removes() + " removes");
        if (figures.spread().count() > 0) {
            line(out, "everywhere in", millis(figures.spread().p50()) + " (median), " + millis(figures.spread().p99())
                    + " (p99), " + millis(figures.spread().max()) + " (max)");
            Quantiles hops = figures.hops();
            line(out, "hops", hops.p50() + " (median), " + hops.p99() + " (p99), " + hops.max() + " (max); the bound is "
                    + bound(scenario));
        }
        if (figures.copies() > 0) {
            line(out, "copies", String.format(Locale.ROOT, "%.2f of each write per node that needed it", figures.copies()));
        }
        if (figures.farBytesPerWrite() > 0) {
            line(out, "between regions", String.format(Locale.ROOT, "%.0f bytes in %.1f datagrams for each write",
                    figures.farBytesPerWrite(), figures.farDatagramsPerWrite()));
        }
        members(out, figures);
        if (figures.faults() > 0) {
            line(out, "faults", figures.faults() + "; " + figures.processStarts() + " process starts, "
                    + figures.refusals() + " refused");
        }
        line(out, "settled in", seconds(figures.settledNanos()) + " (all equal and ready, no live node marked dead)");
        double nodeSeconds = scenario.nodes() * figures.simulatedNanos() / 1e9;
        line(out, "sent per node", String.format(Locale.ROOT, "%.0f B/s in %.1f datagrams/s, %.0f B/s by streams",
                figures.datagramBytes() / nodeSeconds, figures.datagramsSent() / nodeSeconds,
                figures.streamBytes() / nodeSeconds));
    }

    /** With regions, a write goes to relays first, which hand it on in their region. */
    private static long bound(Scenario scenario) {
        int regions = scenario.regions().regionLabels() ? scenario.regions().regions() : 1;
        long within = RoundsBound.of((scenario.nodes() + regions - 1) / regions, scenario.tuning().fanout(), scenario.links().loss());
        return regions == 1 ? within : within + 1;
    }

    private static void members(PrintWriter out, RunStats figures) {
        Quantiles idle = figures.idleBytesPerSecond();
        if (idle.count() > 0) {
            line(out, "idle", idle.p50() + " B/s sent per node (median), " + idle.max() + " B/s (max)");
        }
        if (figures.suspectedNanos().count() > 0) {
            line(out, "suspected after", quantiles(figures.suspectedNanos()));
            line(out, "dead after", quantiles(figures.deadNanos()));
        }
        line(out, "false deaths", figures.falseDeaths() + String.format(Locale.ROOT, " in %.2f node hours",
                figures.nodeSeconds() / 3600.0));
    }

    private static String quantiles(Quantiles nanos) {
        return seconds(nanos.p50()) + " (median), " + seconds(nanos.p99()) + " (p99), " + seconds(nanos.max()) + " (max) of "
                + nanos.count();
    }

    private static void many(PrintWriter out, List<SimulationRuns.EndedRun> ended) {
        long events = 0;
        long nanos = 0;
        long writes = 0;
        long faults = 0;
        for (SimulationRuns.EndedRun run : ended) {
            RunStats figures = run.outcome().figures();
            events += figures.events();
            nanos += figures.simulatedNanos();
            writes += figures.puts() + figures.removes();
            faults += figures.faults();
        }
        line(out, "runs", ended.size() + ", seeds " + ended.get(0).outcome().seed() + " to "
                + ended.get(ended.size() - 1).outcome().seed());
        line(out, "simulated", seconds(nanos) + ", " + events + " events");
        line(out, "writes", Long.toString(writes));
        line(out, "faults", Long.toString(faults));
    }

    private static void violation(PrintWriter out, SimulationResult outcome, String replay) {
        Violation violation = outcome.violation();
        if (violation == null) {
            throw new IllegalStateException("no invariant was violated");
        }
        out.println();
        out.println("Violated at " + seconds(violation.atNanos()) + ", seed " + outcome.seed() + ": "
                + InvariantWording.of(violation.invariant()));
        out.println("  " + violation.text());
        out.println();
        out.println("Last events before it:");
        outcome.lastEvents().forEach(event -> out.println("  " + event));
        out.println();
        out.println("Repeat with: " + replay);
    }

    private static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }
}
