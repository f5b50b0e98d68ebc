package io.grapevine.access;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.LongAdder;

/** How many requests one client has sent, and how many it sends a second. Interfaces keep it with a connection. Thread-safe. */
public final class ClientCount {

    /** Rates are those between the first and the last of so many ticks. */
    private static final int TICKS = 6;
    /** After so many requests, a client that was forgotten competes for a place again. */
    private static final int RETRY_REQUESTS = 1_024;

    /**
     * Requests per second.
     *
     * @param others Redis commands that neither read nor write a key
     */
    public record Rates(double reads, double writes, double others) {

        public double total() {
            return reads + writes + others;
        }
    }

    private record Reading(long nanos, long reads, long writes, long others) {}

    private final String name;
    private final String clientName;
    private final String address;
    private final String label;
    private final LongAdder reads = new LongAdder();
    private final LongAdder writes = new LongAdder();
    private final LongAdder others = new LongAdder();
    /** The oldest first. Guarded by this object. */
    private final Deque<Reading> readings = new ArrayDeque<>(TICKS + 1);
    private volatile boolean isForgotten;
    /** Threads may lose some of these counts. */
    private int requestsWhileForgotten;

    /** @param nanos when the client's first request came */
    ClientCount(String name, String clientName, String address, long nanos) {
        this.name = name;
        this.clientName = clientName;
        this.address = address;
        String shown = clientName.isEmpty() ? name : clientName;
        this.label = shown.isEmpty() ? address : shown + " (" + address + ")";
        readings.add(new Reading(nanos, 0, 0, 0));
    }

    public void onRead() {
        reads.increment();
    }

    public void onWrite() {
        writes.increment();
    }

    public void onOtherRequest() {
        others.increment();
    }

    /** Whether a connection should ask {@link ClientCounts} for a new count, because nobody would see this one. To be called for each request. */
    public boolean needsRenewal() {
        return isForgotten && ++requestsWhileForgotten >= RETRY_REQUESTS;
    }

    void forget() {
        isForgotten = true;
    }

    synchronized void tick(long nanos) {
        readings.add(new Reading(nanos, reads(), writes(), others.sum()));
        if (readings.size() > TICKS) {
            readings.remove();
        }
    }

    /** The name of its token; empty if it has none. */
    public String name() {
        return name;
    }

    /** The name that a Redis client has given itself; empty if there is none. */
    public String clientName() {
        return clientName;
    }

    /** The address that it calls from. */
    public String address() {
        return address;
    }

    /** Its name and address, for people. */
    public String label() {
        return label;
    }

    public long reads() {
        return reads.sum();
    }

    public long writes() {
        return writes.sum();
    }

    /** The mean of the last seconds. */
    public synchronized Rates rates() {
        Reading first = readings.getFirst();
        Reading last = readings.getLast();
        double seconds = Math.max(1, (last.nanos() - first.nanos()) / 1e9);
        return new Rates((last.reads() - first.reads()) / seconds, (last.writes() - first.writes()) / seconds, (last.others() - first.others()) / seconds);
    }

    /** The requests of the last seconds, up to this moment. */
    synchronized long recentCount() {
        Reading first = readings.getFirst();
        return total() + others.sum() - first.reads() - first.writes() - first.others();
    }

    long total() {
        return reads() + writes();
    }
}
