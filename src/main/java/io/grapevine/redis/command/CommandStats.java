package io.grapevine.redis.command;

import io.grapevine.base.LogThrottle;
import io.grapevine.cache.traffic.CommandTotals;
import io.grapevine.cache.traffic.LatencyHistogram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/** What became of the commands of all clients, for INFO. Thread-safe. */
public final class CommandStats {

    /** Past it, further names and error codes count under {@link #OTHERS}, because clients can make them up. */
    static final int MAX_NAMES = 256;
    static final String OTHERS = "others";
    private static final long LOG_EVERY_NANOS = 60_000_000_000L;

    private final List<CommandTable> tables = new CopyOnWriteArrayList<>();
    private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();
    /** Guarded by itself. */
    private final Map<String, Missing> missing = new LinkedHashMap<>();
    /** What the numbers of each command were when a client has set them to 0. */
    private volatile Map<String, CommandTotals> before = Map.of();

    /** A command that clients have sent, and that is not there. */
    private static final class Missing {
        final LogThrottle log = new LogThrottle(LOG_EVERY_NANOS);
        long count;
    }

    /** Adds the commands of another event loop. */
    public void add(CommandTable table) {
        tables.add(table);
    }

    /** @param line the answer, which begins with the code */
    void onError(String line) {
        int end = line.indexOf(' ');
        String code = end < 0 ? line : line.substring(0, end);
        errors.computeIfAbsent(errors.size() < MAX_NAMES || errors.containsKey(code) ? code : OTHERS, absent -> new LongAdder()).increment();
    }

    /** Counts a command that is not there. Returns 0, or how often it came since it was last logged if it is time for that again. */
    long onMissing(String name, long nanos) {
        synchronized (missing) {
            Missing of = missing.computeIfAbsent(missing.size() < MAX_NAMES || missing.containsKey(name) ? name : OTHERS, absent -> new Missing());
            of.count++;
            return of.log.count(nanos);
        }
    }

    /** The errors that clients got, by code. */
    public Map<String, Long> errors() {
        Map<String, Long> counts = new TreeMap<>();
        errors.forEach((code, count) -> counts.put(code, count.sum()));
        return counts;
    }

    /** Begins to count anew. */
    public void reset() {
        errors.clear();
        synchronized (missing) {
            missing.values().forEach(one -> one.count = 0);
        }
        before = totals();
    }

    /** The totals since the start, of each command that a client has sent. */
    public Map<String, CommandTotals> totals() {
        Map<String, CommandTotals> sums = new TreeMap<>();
        for (CommandTable table : tables) {
            for (Command command : table.all()) {
                CommandTotals totals = command.counts().totals();
                if (!totals.isEmpty()) {
                    sums.put(command.name(), sums.getOrDefault(command.name(), CommandTotals.NONE).plus(totals));
                }
            }
        }
        return sums;
    }

    /** As {@link #totals}, since the last {@code CONFIG RESETSTAT}. */
    public Map<String, CommandTotals> sinceReset() {
        Map<String, CommandTotals> zero = before;
        Map<String, CommandTotals> sums = totals();
        sums.replaceAll((name, now) -> now.minus(zero.getOrDefault(name, CommandTotals.NONE)));
        sums.values().removeIf(CommandTotals::isEmpty);
        return sums;
    }

    /** A line of {@code INFO commandstats} for each command that a client has sent. */
    public Map<String, String> commands() {
        Map<String, CommandTotals> sums = sinceReset();
        synchronized (missing) {
            missing.forEach((name, of) -> {
                if (of.count > 0) {
                    sums.merge(name, new CommandTotals(0, of.count, 0, new LatencyHistogram()), CommandTotals::plus);
                }
            });
        }
        Map<String, String> lines = new LinkedHashMap<>();
        sums.forEach((name, sum) -> {
            double micros = sum.latency().totalNanos() / 1e3;
            lines.put(name, String.format(Locale.ROOT, "calls=%d,usec=%.0f,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                    sum.calls(), micros, sum.calls() == 0 ? 0 : micros / sum.calls(), sum.rejected(), sum.failed()));
        });
        return lines;
    }

    /** A line of {@code INFO latencystats} for each command that was timed. */
    public Map<String, String> percentiles() {
        Map<String, String> lines = new LinkedHashMap<>();
        sinceReset().forEach((name, sum) -> {
            LatencyHistogram latency = sum.latency();
            if (latency.count() > 0) {
                lines.put(name, String.format(Locale.ROOT, "p50=%.3f,p99=%.3f,p99.9=%.3f",
                        latency.percentileNanos(0.5) / 1e3, latency.percentileNanos(0.99) / 1e3, latency.percentileNanos(0.999) / 1e3));
            }
        });
        return lines;
    }
}
