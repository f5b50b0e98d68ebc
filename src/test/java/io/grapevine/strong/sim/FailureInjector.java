package io.grapevine.strong.sim;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.WriteObserver;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Makes the engine of one process throw, from the objects that it calls: its transport, its random source, and an observer of the leader's writes. */
final class FailureInjector implements WriteObserver {

    enum Site { TRANSPORT, RANDOM, COMMAND, COMMIT }

    /** The message of each injected exception. */
    static final String MESSAGE = "injected by the simulator";

    private final Simulator simulator;
    private final String process;
    private @Nullable Site armed;
    private int callsLeft;
    private boolean isInEngine;
    private int unreportedCount;

    FailureInjector(Simulator simulator, String process) {
        this.simulator = simulator;
        this.process = process;
    }

    /** Throws once at a site, after some calls have succeeded there. */
    void arm(Site site, int skippedCalls) {
        armed = site;
        callsLeft = skippedCalls;
    }

    void disarm() {
        armed = null;
    }

    /** Whether an injected exception explains a failure that the engine reports. Each one explains only a single failure. */
    boolean pollInjected() {
        boolean isInjected = unreportedCount > 0;
        unreportedCount -= isInjected ? 1 : 0;
        return isInjected;
    }

    /** Runs a turn of the engine, or hands it a message. Other callers, such as those that write merged keys, get no exception. */
    long inEngine(LongSupplier work) {
        isInEngine = true;
        try {
            return work.getAsLong();
        } finally {
            isInEngine = false;
        }
    }

    void onCall(Site site) {
        if (isInEngine && site == armed && callsLeft-- == 0) {
            armed = null;
            unreportedCount++;
            simulator.trace.event("FAULT", () -> process + " throws at " + site);
            // A RuntimeException in a command becomes that command's error reply, and does not reach the engine.
            if (site == Site.COMMAND || simulator.chance(0.5)) {
                throw new OutOfMemoryError(MESSAGE);
            }
            throw new IllegalStateException(MESSAGE);
        }
    }

    RandomGenerator wrap(RandomGenerator random) {
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                onCall(Site.RANDOM);
                return random.nextLong();
            }

            @Override
            public int nextInt() {
                onCall(Site.RANDOM);
                return random.nextInt();
            }
        };
    }

    @Override
    public Runnable prepareWrite(Now now, long clock, Entry entry, boolean isTouch) {
        onCall(Site.COMMAND);
        return () -> onCall(Site.COMMIT);
    }

    @Override
    public void onPut(Now now, long clock, Entry entry) {}

    @Override
    public void onTouch(Now now, long clock, Entry entry) {}

    @Override
    public void onRemove(Now now, long clock, byte[] address, Dot dot, RemovalCause cause) {}

    @Override
    public @Nullable String refusal() {
        return null;
    }
}
