package io.grapevine.ops.metrics;

import io.grapevine.cache.traffic.LatencyHistogram;
import io.grapevine.driver.DriverCounters;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.WritePressure;
import io.grapevine.node.NodeEvent;
import io.grapevine.replication.Replication;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of one node, as Prometheus scrapes them. Each scrape reads the node once, under its lock, for all metrics
 * together. Thread-safe.
 */
public final class NodeMetrics implements AutoCloseable {

    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    private static final long FRESH_NANOS = 1_000_000_000L;

    private final NodeDriver driver;
    private final CoarseClock clock = new CoarseClock();
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    private final SampledMeters sampled = new SampledMeters(registry);
    private final PeerLags lags = new PeerLags(registry);
    private final List<NamedGauges> namedGauges = new CopyOnWriteArrayList<>();
    private final List<MirroredMeters> mirrors = new CopyOnWriteArrayList<>();
    private final AtomicBoolean refreshing = new AtomicBoolean();
    /** Null until the metrics are {@link #complete}. */
    private @Nullable JvmGcMetrics collections;
    private volatile @Nullable CoreMetrics core;
    /** Null from then on. */
    private @Nullable Consumer<NodeMetrics> others;
    private volatile long readNanos;

    /** @param others registers metrics of other parts of the node: see {@link #complete} */
    public NodeMetrics(NodeDriver driver, Consumer<NodeMetrics> others) {
        this.driver = driver;
        this.others = others;
    }

    /**
     * Registers all metrics that are read only when somebody asks for them. There are hundreds, and a node that is starting has other work. The JVM's
     * collections are counted from then on, so a node that has started does this by itself.
     */
    public synchronized void complete() {
        Consumer<NodeMetrics> missing = others;
        if (missing == null) {
            return;
        }
        others = null;
        CoreMetrics bound = driver.call((node, now) -> new CoreMetrics(sampled, node, now));
        bound.bind(driver.counters());
        bound.bindStaleness(() -> driver.staleness().reported(driver.nanos()));
        core = bound;
        bindDriver(driver.counters());
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections = new JvmGcMetrics();
        collections.bindTo(registry);
        missing.accept(this);
        sample();
    }

    /** Where to register a meter that has to be read under the node's lock. */
    public SampledMeters sampled() {
        return sampled;
    }

    /** Creates the counter and timer for one kind of request. Callers keep it. */
    public RequestTimer requests(String api, String route, String method) {
        return new RequestTimer(registry, Tags.of("surface", api, "route", route, "method", method));
    }

    /**
     * Creates the listener that records by how many nanoseconds the event loops of one kind are late. It also ticks the
     * meters' clock.
     */
    public LongConsumer loopLag(String loop) {
        Timer timer = Timer.builder("grapevine.loop.lag")
                .description(
                        "Scheduling delay of an event loop: gossip serves other nodes, and http serves clients."
                        + " Above 50 ms, the machine is overloaded, and requests wait as long.")
                .tags("loop", loop)
                .serviceLevelObjectives(Buckets.LAG)
                .register(registry);
        return nanos -> {
            clock.tick();
            timer.record(nanos, TimeUnit.NANOSECONDS);
        };
    }

    /** Registers the metric with the node's name, cluster and version. Called once. */
    public void info(String name, String cluster, String version) {
        InfoSnapshot snapshot = InfoSnapshot.builder()
                .name("grapevine_node")
                .help("The node's name, cluster and version, for joining other metrics.")
                .dataPoint(InfoDataPointSnapshot.builder()
                        .labels(Labels.of("name", name, "cluster", cluster, "version", version))
                        .build())
                .build();
        registry.getPrometheusRegistry().register(() -> snapshot);
    }

    /** Counts an event by its kind; for {@link NodeDriver#addEventListener}. */
    public void onEvent(NodeEvent event) {
        Counter.builder("grapevine.events")
                .description("Log lines about the cluster, by event and level.")
                .tags("kind", event.kind(), "level", event.level().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .increment();
    }

    /**
     * Adds a number that only grows. It is read at each scrape, for instance from a socket, which this package does not
     * know.
     *
     * @param tags names of labels, each followed by its value
     */
    public <T> void counter(String name, String help, T source, ToDoubleFunction<T> value, String... tags) {
        FunctionCounter.builder(name, source, value).description(help).tags(tags).register(registry);
    }

    /** Adds a number that goes up and down. It is read at each scrape. */
    public <T> void gauge(String name, String help, T source, ToDoubleFunction<T> value, String... tags) {
        Gauge.builder(name, source, value).description(help).tags(tags).register(registry);
    }

    /** Adds a gauge with a label whose values come and go. The map is read at each scrape. */
    public void gauges(String name, String help, String label, Supplier<Map<String, Double>> values) {
        namedGauges.add(new NamedGauges(MultiGauge.builder(name).description(help).register(registry), label, values));
    }

    /**
     * Adds histograms of durations that differ in a label. The map is read at each scrape.
     *
     * @param name as Prometheus shows it
     */
    public void histograms(String name, String help, String label, Supplier<Map<String, LatencyHistogram>> values) {
        registry.getPrometheusRegistry().register(new LabeledHistograms(name, help, label, values));
    }

    /** What the node has done for clients so far, and what it holds. */
    public LoadReading load() {
        return LoadReading.of(registry, driver);
    }

    // ---- scraping

    /** The content type of the answer: OpenMetrics if the client accepts it, else the Prometheus text format. */
    public String contentType(@Nullable String accept) {
        return accept != null && accept.contains("application/openmetrics-text") ? OPEN_METRICS : TEXT;
    }

    /** All metrics in one of the formats of {@link #contentType}. Takes milliseconds. */
    public synchronized byte[] scrape(String contentType) {
        complete();
        refreshLabeled();
        return registry.scrape(contentType).getBytes(StandardCharsets.UTF_8);
    }

    /** Shows the metrics of the node in the registry of a program, too, until the node stops. */
    public synchronized void bindTo(MeterRegistry other) {
        complete();
        if (mirrors.stream().noneMatch(mirror -> mirror.isIn(other))) {
            mirrors.add(new MirroredMeters(registry, other, driver.name(), this::refresh));
        }
    }

    /** Other registries ask for each value by itself. So the node is read once a second for all of them. */
    private void refresh() {
        if (System.nanoTime() - readNanos > FRESH_NANOS && refreshing.compareAndSet(false, true)) {
            try {
                refreshLabeled();
            } finally {
                refreshing.set(false);
            }
        }
    }

    private void refreshLabeled() {
        lags.show(sample());
        namedGauges.forEach(NamedGauges::refresh);
    }

    private List<Replication.Queue> sample() {
        CoreMetrics bound = core;
        readNanos = System.nanoTime();
        return bound == null ? List.of() : driver.call((node, now) -> bound.sample(now));
    }

    @Override
    public synchronized void close() {
        mirrors.forEach(MirroredMeters::close);
        others = null;
        if (collections != null) {
            collections.close();
        }
        registry.close();
    }

    // ---- meters

    private void bindDriver(DriverCounters counters) {
        counter("grapevine.pauses", "How often this process did not run for over a second: it lacks CPU or memory.", counters, DriverCounters::pauses);
        counter("grapevine.paused.seconds", "Total length of this process's pauses.", counters,
                c -> c.pausedNanos() / 1e9);
        counter("grapevine.frames.discarded", "Frames that arrived during a pause and were discarded.", counters,
                DriverCounters::framesDiscarded);
        counter("grapevine.core.failures", "Exceptions in the core. Each is a bug; the log has the details.", counters,
                DriverCounters::coreFailures);
        counter("grapevine.datagrams.discarded", "Datagrams that arrived during a pause and were discarded.", counters,
                DriverCounters::datagramsDiscarded);
        counter("grapevine.datagrams.unsent",
                "Datagrams dropped because they could not be sent for a second: no route, or a firewall. The log names the error.", counters,
                DriverCounters::datagramsUnsent);
        Gauge.builder("grapevine.write.delay.seconds", driver, d -> WritePressure.of(d).delayNanos() / 1e9)
                .description(
                        "How long backpressure holds writes back before it lets some pass, up to 2 s."
                        + " If this lasts for minutes, clients write faster than the other nodes can follow.")
                .register(registry);
    }
}
