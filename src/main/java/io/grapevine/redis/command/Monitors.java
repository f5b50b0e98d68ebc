package io.grapevine.redis.command;

import io.grapevine.cache.traffic.MonitorBuffer;
import io.grapevine.redis.resp.Request;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The clients that have sent MONITOR. Each gets a line for every command that this node admits. Lines are dropped before they slow the node down or fill its memory, and
 * the client is told how many it has missed. Thread-safe.
 */
public final class Monitors {

    /** The most lines a second, for all monitors together. */
    static final int MAX_LINES = 50_000;
    /** The most bytes that wait for one monitor. */
    private static final int MAX_BACKLOG_BYTES = 1 << 20;
    /** The most bytes of lines a second. */
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_ARGUMENTS = 64;
    private static final int MAX_ARGUMENT_BYTES = 512;

    /** @param dropped lines since the last one that the client got */
    private record Monitor(Client client, AtomicLong dropped) {}

    private final List<Monitor> monitors = new CopyOnWriteArrayList<>();
    private final MonitorBuffer buffer = new MonitorBuffer();
    private final AtomicInteger linesThisSecond = new AtomicInteger();
    private final AtomicInteger bytesThisSecond = new AtomicInteger();
    private final LongAdder droppedCount = new LongAdder();
    private volatile boolean hasMonitors;

    public synchronized void add(Client client) {
        if (!has(client)) {
            monitors.add(new Monitor(client, new AtomicLong()));
            hasMonitors = true;
        }
    }

    public void remove(Client client) {
        if (has(client)) {
            synchronized (this) {
                monitors.removeIf(monitor -> monitor.client() == client);
                hasMonitors = !monitors.isEmpty();
            }
        }
    }

    public boolean has(Client client) {
        return hasMonitors && monitors.stream().anyMatch(monitor -> monitor.client() == client);
    }

    /** For callers that watch over HTTP. */
    public MonitorBuffer buffer() {
        return buffer;
    }

    public int count() {
        return monitors.size();
    }

    /** How many lines monitors have missed since the start. */
    public long droppedCount() {
        return droppedCount.sum();
    }

    boolean isWatched() {
        return hasMonitors || buffer.isRecording();
    }

    /** Tells the monitors of a command. Its line is only made if one of them can take it. */
    void onCommand(Client client, Request request, boolean isInScript) {
        String line = null;
        if (buffer.isRecording() && buffer.reserve()) {
            line = line(client, request, isInScript);
            buffer.add(line);
        }
        for (Monitor monitor : monitors) {
            if (linesThisSecond.get() < MAX_LINES && bytesThisSecond.get() < MAX_BYTES && canTake(monitor)) {
                line = line == null ? line(client, request, isInScript) : line;
                linesThisSecond.incrementAndGet();
                bytesThisSecond.addAndGet(line.length());
                reportDropped(monitor);
                push(monitor, line);
            } else {
                monitor.dropped().incrementAndGet();
                droppedCount.increment();
            }
        }
    }

    /** To be called each second. */
    public void tick(long nanos) {
        linesThisSecond.set(0);
        bytesThisSecond.set(0);
        buffer.tick(nanos);
        monitors.stream().filter(Monitors::canTake).forEach(Monitors::reportDropped);
    }

    private static boolean canTake(Monitor monitor) {
        return monitor.client().pushes().hasLessThan(MAX_BACKLOG_BYTES);
    }

    /** The notice has the form of a command, so that programs that parse the lines can read it. */
    private static void reportDropped(Monitor monitor) {
        long dropped = monitor.dropped().get() == 0 ? 0 : monitor.dropped().getAndSet(0);
        if (dropped > 0) {
            push(monitor, begin(0, "0.0.0.0:0").append(" \"MONITOR\" \"DROPPED\" \"").append(dropped).append('"').toString());
        }
    }

    private static void push(Monitor monitor, String line) {
        monitor.client().pushes().add(Push.status(monitor.client().isResp3(), line));
    }

    // ---- the format of Redis

    private static String line(Client client, Request request, boolean isInScript) {
        StringBuilder line = begin(request.database(), isInScript ? "lua" : client.address());
        for (byte[] argument : ShownArguments.of(request, MAX_ARGUMENTS, MAX_ARGUMENT_BYTES)) {
            quote(argument, line.append(' '));
        }
        return line.toString();
    }

    private static StringBuilder begin(int database, String sender) {
        Instant now = Instant.now();
        String micros = Integer.toString(now.getNano() / 1_000);
        return new StringBuilder(128).append(now.getEpochSecond()).append('.').append("000000", micros.length(), 6).append(micros)
                .append(" [").append(database).append(' ').append(sender).append(']');
    }

    /** Only printable ASCII is left, so that a line is one line, and means nothing to a terminal. */
    private static void quote(byte[] argument, StringBuilder into) {
        into.append('"');
        for (byte each : argument) {
            int escape = "\\\"\n\r\t\u0007\b".indexOf(each);
            if (escape >= 0) {
                into.append('\\').append("\\\"nrtab".charAt(escape));
            } else if (each >= ' ' && each <= '~') {
                into.append((char) each);
            } else {
                into.append("\\x").append(Character.forDigit(each >> 4 & 15, 16)).append(Character.forDigit(each & 15, 16));
            }
        }
        into.append('"');
    }
}
