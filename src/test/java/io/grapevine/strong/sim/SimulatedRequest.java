package io.grapevine.strong.sim;

import io.grapevine.cache.AckWait;
import io.grapevine.cache.Acks;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.ConsistentRequest;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.eventloop.WriteScheduler;
import io.grapevine.cache.eventloop.WriteScheduler.Kind;
import io.grapevine.cache.threads.RequestWait;
import io.grapevine.driver.NodeDriver;
import io.netty.util.concurrent.Promise;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request on a simulated event loop. As in the HTTP server, its {@link RequestWait} decides about the reply. */
final class SimulatedRequest {

    /** The default of {@code Grapevine-Wait}. */
    private static final long TIMEOUT_NANOS = Simulator.SECOND;

    private final NodeDriver driver;
    private final ByteKeyCache cache;
    private final SimulatedEventLoop loop;
    private final RequestWait wait;

    SimulatedRequest(NodeProcess node, SimulatedEventLoop loop) {
        this.driver = node.driver();
        this.cache = node.cache();
        this.loop = loop;
        this.wait = cache.router().gate().newWait();
    }

    /** Runs the handler when the node has a lease, or expects none. A write may also have to wait for its turn. */
    void begin(boolean isWrite, Runnable handler) {
        admit(isWrite, () -> {
            if (isWrite && !loop.scheduler(cache).isOpen()) {
                takeTurn(Kind.SINGLE, 0, handler);
            } else {
                wait.run(handler);
            }
        });
    }

    /** As {@link #begin}, for a batch of writes. */
    void beginBatch(int bodyBytes, Runnable handler) {
        admit(true, () -> takeTurn(Kind.BULK, bodyBytes, handler));
    }

    private void takeTurn(Kind kind, int bodyBytes, Runnable handler) {
        loop.scheduler(cache).add(loop, new WriteScheduler.Flow(), kind, bodyBytes, () -> wait.run(handler));
    }

    private void admit(boolean isWrite, Runnable step) {
        Runnable admitted = () -> {
            wait.begin(driver.staleness().at(driver.nanos()), isWrite);
            step.run();
        };
        loop.execute(() -> {
            if (driver.staleness().isSettling(driver.nanos())) {
                driver.whenSettled(() -> loop.execute(admitted));
            } else {
                admitted.run();
            }
        });
    }

    /** Runs an operation when the session or the quorum allows it, and then the step that it returns. May time out. */
    void whenConsistent(ConsistentRequest request, Supplier<Runnable> operation) {
        poll(request, operation, driver.nanos() + TIMEOUT_NANOS);
    }

    private void poll(ConsistentRequest request, Supplier<Runnable> operation, long untilNanos) {
        Runnable next = wait.<@Nullable Runnable>call(() -> request.tryRun(operation));
        if (next == null && driver.nanos() - untilNanos < 0) {
            loop.thread().executeAfter(request.pauseNanos(), () -> poll(request, operation, untilNanos));
            return;
        }
        if (next != null) {
            if (cache.consistency().replacesLease(request)) {
                wait.ignoreLease();
            }
            wait.run(next);
        }
        request.end();
    }

    /** As {@code Grapevine-Acks: majority}. The step does not run after a timeout. */
    void whenMajorityHolds(WriteResult written, Runnable step) {
        Promise<Boolean> over = loop.newPromise();
        AckWait acks =
                cache.consistency().awaitAcks(written, Acks.MAJORITY, () -> loop.execute(() -> over.trySuccess(true)));
        loop.thread().executeAfter(TIMEOUT_NANOS, () -> over.trySuccess(false));
        over.addListener(done -> loop.execute(() -> {
            if (acks.end().isReached()) {
                wait.run(step);
            }
        }));
    }

    /** @param client is told whether the reply is marked */
    void reply(Consumer<Boolean> client) {
        RequestWait.Verdict verdict = wait.verdict(false);
        if (verdict == RequestWait.Verdict.WAIT) {
            wait.whenReady(loop, () -> reply(client));
        } else {
            client.accept(verdict == RequestWait.Verdict.SEND_MARKED);
        }
    }
}
