package io.grapevine.driver;

/**
 * Keeps the sleeps of the gossip loop short while client threads send datagrams frequently.
 *
 * <p>Each such datagram sets a retransmission timeout. If the loop sleeps past that timeout, the client thread has to wake it, only for it to go back to sleep.
 * A loop that sleeps no longer than the shortest timeout needs no such wake-up. Under a steady load, that saves about one wake-up for every two writes.
 */
final class SleepLimit {

    /** The shortest retransmission timeout. */
    static final long NANOS = 10_000_000L;

    private long lastSendNanos;
    private boolean isFrequent;

    SleepLimit(long nowNanos) {
        lastSendNanos = nowNanos - NANOS;
    }

    /** A thread other than the loop is about to send datagrams. */
    void onSend(long nowNanos) {
        isFrequent = nowNanos - lastSendNanos < NANOS;
        lastSendNanos = nowNanos;
    }

    /** Returns when the loop should wake up, which is at {@code dueNanos} at the latest. */
    long wakeupNanos(long nowNanos, long dueNanos) {
        boolean expectsSend = isFrequent && nowNanos - lastSendNanos < NANOS;
        return expectsSend && dueNanos - nowNanos > NANOS ? nowNanos + NANOS : dueNanos;
    }
}
