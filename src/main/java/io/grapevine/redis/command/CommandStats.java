package io.grapevine.redis.command;

import io.grapevine.base.LogThrottle;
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
    private volatile Map<String, long[]> before = Map.of();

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
        before = sums();
    }

    private Map<String, long[]> sums() {
        Map<String, long[]> sums = new TreeMap<>();
        for (CommandTable table : tables) {
            for (Command command : table.all()) {
                CommandCounts counts = command.counts();
                add(sums, command.name(), counts.calls(), counts.nanos(), counts.rejected(), counts.failed());
            }
        }
        return sums;
    }

    /** A line for each command that a client has sent, in the form of Redis. */
    public Map<String, String> commands() {
        Map<String, long[]> sums = new TreeMap<>();
        Map<String, long[]> zero = before;
        sums().forEach((name, now) -> {
            long[] then = zero.getOrDefault(name, new long[now.length]);
            add(sums, name, now[0] - then[0], now[1] - then[1], now[2] - then[2], now[3] - then[3]);
        });
        synchronized (missing) {
            missing.forEach((name, of) -> add(sums, name, 0, 0, of.count, 0));
        }
        Map<String, String> lines = new LinkedHashMap<>();
        sums.forEach((name, sum) -> {
            double micros = sum[1] / 1e3;
            lines.put(name, String.format(Locale.ROOT, "calls=%d,usec=%.0f,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                    sum[0], micros, sum[0] == 0 ? 0 : micros / sum[0], sum[2], sum[3]));
        });
        return lines;
    }

    private static void add(Map<String, long[]> sums, String name, long... numbers) {
        for (int i = 0; i < numbers.length; i++) {
            if (numbers[i] > 0) {
                sums.computeIfAbsent(name, absent -> new long[numbers.length])[i] += numbers[i];
            }
        }
    }
}
