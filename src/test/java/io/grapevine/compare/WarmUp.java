package io.grapevine.compare;

import java.io.IOException;
import java.util.List;

/**
 * Puts loads on a product until its JIT compilers have settled. Compilers that are still busy take CPU time from the
 * requests, and show that these still run slow code.
 *
 * @param seconds how long it took
 * @param isSettled false if the time was up before
 */
record WarmUp(double seconds, boolean isSettled) {

    /** Compilers have settled if they add at most this share to the CPU time of a pass through all loads. */
    static final double SETTLED_SHARE = 0.03;

    private static final double LOAD_SECONDS = 1;

    static WarmUp of(HttpCopies side, List<CheckedLoad.Script> loads, double maxSeconds) throws IOException {
        System.err.println("Warming up " + side.name());
        long startNanos = System.nanoTime();
        while (true) {
            long cpuNanos = side.cpuNanos();
            long compilerNanos = side.compilerNanos();
            for (CheckedLoad.Script load : loads) {
                CheckedLoad.closedLoop(side.target(), load, Math.min(LOAD_SECONDS, maxSeconds / loads.size()));
            }
            boolean isSettled = side.compilerNanos() - compilerNanos <= SETTLED_SHARE * (side.cpuNanos() - cpuNanos);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            if (isSettled || seconds >= maxSeconds) {
                return new WarmUp(seconds, isSettled);
            }
        }
    }

    WarmUp plus(WarmUp other) {
        return new WarmUp(seconds + other.seconds, isSettled && other.isSettled);
    }

    @Override
    public String toString() {
        return Math.round(seconds) + " s" + (isSettled ? "" : " (not settled)");
    }
}
