package io.grapevine.ops.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a node as they stand in the registry of the program that it runs in. Each has the node's name as a tag, because a program may run several
 * nodes. Thread-safe.
 */
final class MirroredMeters {

    /** All others are of the JVM, and programs have their own. */
    private static final String OURS = "grapevine.";

    private final MeterRegistry target;
    private final String nodeName;
    private final Runnable refresh;
    private final Map<Meter.Id, Meter> shown = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** @param refresh reads the node again if its values are old */
    MirroredMeters(MeterRegistry source, MeterRegistry target, String nodeName, Runnable refresh) {
        this.target = target;
        this.nodeName = nodeName;
        this.refresh = refresh;
        source.config().onMeterAdded(this::add).onMeterRemoved(this::remove);
        source.forEachMeter(this::add);
    }

    boolean isIn(MeterRegistry registry) {
        return target.equals(registry);
    }

    private void add(Meter meter) {
        if (!closed && meter.getId().getName().startsWith(OURS)) {
            Meter mirrored = mirror(meter);
            if (mirrored != null) {
                shown.put(meter.getId(), mirrored);
                if (closed) {
                    // The node has stopped meanwhile.
                    remove(meter);
                }
            }
        }
    }

    private void remove(Meter meter) {
        Meter mirrored = shown.remove(meter.getId());
        if (mirrored != null) {
            target.remove(mirrored);
        }
    }

    void close() {
        closed = true;
        shown.values().forEach(target::remove);
        shown.clear();
    }

    /** Null for a kind that nodes do not have. */
    private @Nullable Meter mirror(Meter meter) {
        return switch (meter) {
            case Gauge gauge ->
                Gauge.builder(meter.getId().getName(), gauge, fresh(Gauge::value))
                        .description(meter.getId().getDescription()).tags(tags(meter)).register(target);
            case FunctionCounter counter -> counter(counter, fresh(FunctionCounter::count));
            case Counter counter -> counter(counter, Counter::count);
            case Timer timer ->
                FunctionTimer.builder(meter.getId().getName(), timer, Timer::count,
                                t -> t.totalTime(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS)
                        .description(meter.getId().getDescription()).tags(tags(meter)).register(target);
            default -> null;
        };
    }

    private <M extends Meter> Meter counter(M meter, ToDoubleFunction<M> value) {
        return FunctionCounter.builder(meter.getId().getName(), meter, value)
                .description(meter.getId().getDescription()).tags(tags(meter)).register(target);
    }

    private <M> ToDoubleFunction<M> fresh(ToDoubleFunction<M> value) {
        return meter -> {
            refresh.run();
            return value.applyAsDouble(meter);
        };
    }

    private Tags tags(Meter meter) {
        return Tags.of(meter.getId().getTags()).and("node", nodeName);
    }
}
