package io.grapevine.redis.command;

import io.grapevine.cache.traffic.SlowCommand;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest commands that took longer than {@code slowlog-log-slower-than}. Thread-safe. */
public final class SlowLog {

    /** The defaults of Redis. */
    private static final long USUAL_THRESHOLD_MICROS = 10_000;
    private static final int USUAL_LENGTH = 128;
    /** No more entries are kept, whatever {@code slowlog-max-len} says. */
    private static final int MAX_LENGTH = 4_096;
    private static final long OFF = -1;
    /** Commands that take constant time stay below this, unless the whole process pauses. */
    private static final long QUICK_MICROS = 1_000;
    /** Of one entry, as in Redis. */
    private static final int MAX_ARGUMENTS = 32;
    private static final int MAX_BYTES = 128;

    private volatile long thresholdMicros = USUAL_THRESHOLD_MICROS;
    /** These are guarded by this object. */
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long addedCount;
    private long length = USUAL_LENGTH;

    /**
     * One command.
     *
     * @param client its address and port
     * @param clientName the name that it gave itself
     */
    public record Entry(long id, long unixMillis, long micros, List<ByteName> arguments, String client, String clientName) {}

    /** Whether the threshold is so low that every command has to be timed. */
    boolean wantsQuickCommands() {
        long threshold = thresholdMicros;
        return threshold >= 0 && threshold < QUICK_MICROS;
    }

    public long thresholdMicros() {
        return thresholdMicros;
    }

    /** @param micros from which duration on a command is kept; negative to switch the log off */
    public void setThresholdMicros(long micros) {
        thresholdMicros = Math.max(OFF, micros);
    }

    public synchronized long maxLength() {
        return length;
    }

    public synchronized void setMaxLength(long most) {
        length = most;
        shorten();
    }

    /** A command has run. */
    public void onCommand(Client client, Request request, long nanos) {
        long threshold = thresholdMicros;
        long micros = nanos / 1_000;
        if (threshold < 0 || micros < threshold || request.count() == 0 || request.is(0, "auth") || request.is(0, "hello")) {
            return;
        }
        List<ByteName> arguments = ShownArguments.of(request, MAX_ARGUMENTS, MAX_BYTES).stream().map(ByteName::new).toList();
        long millis = System.currentTimeMillis();
        synchronized (this) {
            entries.addFirst(new Entry(addedCount++, millis, micros, arguments, client.address(), client.name()));
            shorten();
        }
    }

    private void shorten() {
        while (entries.size() > Math.min(length, MAX_LENGTH)) {
            entries.removeLast();
        }
    }

    /** The latest entries, the last one first. */
    public synchronized List<Entry> latest(long count) {
        return entries.stream().limit(count).toList();
    }

    /** As {@link #latest}, for people. Bytes that are not UTF-8 become replacement characters. */
    public List<SlowCommand> latestAsText(String node, int count) {
        return latest(count).stream().map(entry -> new SlowCommand(node, entry.id(), entry.unixMillis(), entry.micros(),
                entry.arguments().stream().map(argument -> new String(argument.bytes(), StandardCharsets.UTF_8)).toList(), entry.client(), entry.clientName())).toList();
    }

    public synchronized int size() {
        return entries.size();
    }

    /** How many commands were slow since the start. */
    public synchronized long addedCount() {
        return addedCount;
    }

    public synchronized void clear() {
        entries.clear();
    }
}
