package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

/** The outgoing link of a machine, which all its TCP connections share. */
final class Uplink {

    private final Simulator simulator;
    /** 0 for no limit. */
    private long bytesPerSecond;
    private long freeNanos;

    Uplink(Simulator simulator) {
        this.simulator = simulator;
    }

    void limit(long limitBytesPerSecond) {
        bytesPerSecond = limitBytesPerSecond;
    }

    boolean isLimited() {
        return bytesPerSecond > 0;
    }

    /** Queues bytes behind those of the other connections. Returns the time at which they have left. */
    long occupy(int bytes) {
        freeNanos = Math.max(freeNanos, simulator.nanos()) + bytes * SECOND / bytesPerSecond;
        return freeNanos;
    }
}
