package io.grapevine.strong.wire;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.node.strong.WriteStaging;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The node on which the engine of strong keys runs: its lock, its clocks, its random source and its event log. */
public record EngineHost(NodeDriver driver, AwakeClock clock, RandomGenerator random, Runnable onReviewRequest) {

    public String name() {
        return driver.name();
    }

    public OrMap map() {
        return driver.map();
    }

    public WriteStaging staging() {
        return driver.call((node, now) -> WriteStaging.of(node));
    }

    /** Runs work under the node's lock, which is reentrant. */
    public <T extends @Nullable Object> T call(Function<Now, T> work) {
        return driver.call((node, now) -> work.apply(now));
    }

    /** As {@link #call}, without a result. */
    public void run(Consumer<Now> work) {
        driver.run((node, now) -> work.accept(now));
    }

    /** The time at which the caller took the node's lock. */
    public Now now() {
        return call(now -> now);
    }

    /** The Unix time of {@link #now}, by the clock on which most members agree. */
    public long unixMillis() {
        return driver.call((node, now) -> node.clock().correct(now).wallMillis());
    }

    /** The monotonic part of {@link #now}. It takes no lock. */
    public long readNanos() {
        return driver.readNanos();
    }

    /** The monotonic clock, which keeps running while the caller holds the lock. */
    public long nanos() {
        return driver.nanos();
    }

    /** Whether the node has stepped back because it is slow, so that it should not lead. */
    public boolean isOnStandby() {
        return driver.call((node, now) -> node.isOnStandby());
    }

    public void report(NodeEvent.Level level, String kind, String text) {
        driver.report(new NodeEvent(level, kind, text));
    }

    /** Asks for another look at the group, because something has changed. */
    public void requestReview() {
        onReviewRequest.run();
    }
}
