package io.grapevine.tools.bench;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Runs a benchmark: connects to the nodes, writes all keys if the plan says so, warms up, and measures. */
public final class Bench {

    private static final long MOMENT_NANOS = 200_000_000L;
    /** Gives every event loop time to learn the schedule before the first request is due. */
    private static final long LEAD_NANOS = 20_000_000L;

    private final Plan plan;
    private final long graceNanos;
    private final Consumer<Progress> listener;
    private final SplittableRandom random;
    private boolean ended;
    private @Nullable MeasuringWindow window;

    /** @param listener receives the progress several times per second, on the thread that calls {@link #run} */
    public Bench(Plan plan, Consumer<Progress> listener) {
        this(plan, listener, MeasuringWindow.GRACE_NANOS);
    }

    /** @param graceNanos replaces {@link MeasuringWindow#GRACE_NANOS} */
    Bench(Plan plan, Consumer<Progress> listener, long graceNanos) {
        this.graceNanos = graceNanos;
        this.plan = plan;
        this.listener = listener;
        this.random = new SplittableRandom(plan.seed());
    }

    /** Ends the benchmark early, from any thread. The result then covers what was measured so far. */
    public synchronized void end() {
        ended = true;
        if (window != null) {
            window.endEarly(System.nanoTime());
        }
    }

    private synchronized boolean isEnded() {
        return ended;
    }

    private synchronized MeasuringWindow open(long startNanos) {
        MeasuringWindow opened = new MeasuringWindow(startNanos + plan.times().warmUpNanos(), plan.times().durationNanos(), graceNanos);
        window = opened;
        if (ended) {
            opened.endEarly(startNanos);
        }
        return opened;
    }

    /** Runs the benchmark. May be called once. */
    public BenchResult run() throws UnreachableException, InterruptedException {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(plan.pressure().threads())
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        try {
            List<LoadConnections> loops = connect(vertx);
            List<LoadConnection> callers = new ArrayList<>();
            for (int number = 0; number < plan.pressure().connections(); number++) {
                callers.add(loops.get(number % loops.size()).connection(number));
            }
            List<LoadConnection> connected = callers.stream().filter(caller -> caller.connectError().isEmpty()).toList();
            if (connected.isEmpty()) {
                throw new UnreachableException(callers.stream().map(LoadConnection::connectError).distinct().toList());
            }
            long filled = plan.mix().fill() ? fill(connected) : 0;
            return ask(loops, callers, filled);
        } finally {
            get(vertx.close());
        }
    }

    private List<LoadConnections> connect(Vertx vertx) throws InterruptedException {
        byte[] noise = RequestText.noise(plan);
        List<LoadConnections> loops = new ArrayList<>();
        List<Future<String>> deployed = new ArrayList<>();
        for (int i = 0; i < plan.pressure().threads(); i++) {
            LoadConnections callers = new LoadConnections(plan, noise, i);
            loops.add(callers);
            deployed.add(vertx.deployVerticle(callers));
        }
        get(Future.all(deployed));
        return loops;
    }

    /** Puts each key once. Returns how many puts succeeded. */
    private long fill(List<LoadConnection> connected) throws InterruptedException {
        ResultCollector tally = new ResultCollector();
        List<Future<Void>> filling = new ArrayList<>();
        for (int i = 0; i < connected.size(); i++) {
            Preload share = new Preload(plan.mix(), random.split(), i, connected.size(), this::isEnded);
            filling.add(connected.get(i).sendAll(share, tally));
        }
        long start = System.nanoTime();
        await(Future.all(filling), tally, now -> Progress.Doing.FILLING, start);
        OperationResult puts = tally.outcome(plan, 0, 0).kind(RequestKind.PUT);
        return puts.count(201) + puts.count(204);
    }

    private BenchResult ask(List<LoadConnections> loops, List<LoadConnection> callers, long filled) throws InterruptedException {
        LoadLevel pressure = plan.pressure();
        long start = System.nanoTime() + (pressure.isFlatOut() ? 0 : LEAD_NANOS);
        MeasuringWindow open = open(start);
        ResultCollector tally = new ResultCollector();
        List<Future<Void>> asking = new ArrayList<>();
        for (int i = 0; i < callers.size(); i++) {
            RequestSchedule own = pressure.isFlatOut()
                    ? new RequestSchedule.FlatOut()
                    : RequestSchedule.AtRate.ofConnection(i, pressure, start);
            asking.add(callers.get(i).sendAll(new TimedLoad(plan.mix(), random.split(), own, open), tally));
        }
        SendTimer timer = pressure.isFlatOut()
                ? null
                : SendTimer.start(RequestSchedule.AtRate.ofAll(pressure, start), () -> loops.forEach(LoadConnections::tick));
        try {
            await(Future.all(asking), tally,
                    now -> now - open.fromNanos() < 0 ? Progress.Doing.WARMING_UP : Progress.Doing.MEASURING, start);
        } finally {
            if (timer != null) {
                timer.close();
            }
        }
        return tally.outcome(plan, filled, open.lengthNanos());
    }

    /** Names the phase of the benchmark at a moment. */
    private interface Phases {
        Progress.Doing at(long nowNanos);
    }

    private void await(Future<?> end, ResultCollector tally, Phases phases, long startNanos) throws InterruptedException {
        CompletableFuture<?> waited = end.toCompletionStage().toCompletableFuture();
        long before = startNanos;
        while (true) {
            try {
                waited.get(MOMENT_NANOS, TimeUnit.NANOSECONDS);
                return;
            } catch (TimeoutException e) {
                long now = System.nanoTime();
                Histogram latest = tally.latest();
                boolean any = latest.getTotalCount() > 0;
                listener.accept(new Progress(phases.at(now), now - startNanos, latest.getTotalCount() * 1e9 / (now - before),
                        any ? latest.getValueAtPercentile(50) : 0, any ? latest.getValueAtPercentile(99) : 0,
                        tally.errorCount()));
                before = now;
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
    }

    private static void get(Future<?> future) throws InterruptedException {
        try {
            future.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
