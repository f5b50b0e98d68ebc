package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Lane;
import io.grapevine.strong.wire.StrongTransport;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a {@link StrongService} on one event loop, and carries its messages over the links between nodes. */
public final class StrongLinks implements StrongTransport {

    private record Outgoing(MemberRecord to, Lane lane, List<ByteBuffer> message) {}

    private final StrongService service;
    private final NodeDriver driver;
    private final ContextInternal context;
    private final Supplier<NodeLinks> nodeLinks;
    /** All that follows is used only on the event loop. The service sends only while it runs, or passes on what has arrived there. */
    private final LaneLinks log;
    private final LaneLinks bulk;
    private final Queue<Outgoing> outgoing = new ConcurrentLinkedQueue<>();
    /** Null until this node sends its first status to another one. */
    private @Nullable ControlLane control;
    private @Nullable ScheduledFuture<?> timer;
    private long timerNanos;
    private boolean isClosed;

    /**
     * @param context whose event loop accepts the connections of other nodes
     * @param nodeLinks asked only when there is something to send
     */
    public StrongLinks(StrongService service, NodeDriver driver, Context context, Supplier<NodeLinks> nodeLinks) {
        this.service = service;
        this.driver = driver;
        this.context = (ContextInternal) context;
        this.nodeLinks = nodeLinks;
        this.log = new LaneLinks(driver, context, nodeLinks);
        this.bulk = new LaneLinks(driver, context, nodeLinks);
    }

    /** Takes the messages that arrive over these links. */
    public void listen(NodeLinks on) {
        on.listen(LaneLinks.ENVELOPE, service::onMessage);
        on.answer(LaneLinks.HELLO, (asked, content) -> {
            Origin peer = new Input(content).origin();
            asked.onCancel(() -> service.onDisconnected(peer));
        });
    }

    @Override
    public void send(MemberRecord to, Lane lane, List<ByteBuffer> message) {
        outgoing.add(new Outgoing(to, lane, message));
    }

    @Override
    public long backlogBytes(MemberRecord to, Lane lane) {
        return switch (lane) {
            case LOG -> log.backlogBytes(to);
            case BULK -> bulk.backlogBytes(to);
            case CONTROL -> 0;
        };
    }

    @Override
    public void wake() {
        try {
            context.nettyEventLoop().execute(this::run);
        } catch (RejectedExecutionException e) {
            // The node is stopping.
        }
    }

    private void run() {
        if (!isClosed) {
            context.dispatch(now -> {
                long nextNanos = service.run();
                // Outside of the node's lock.
                for (Outgoing next = outgoing.poll(); next != null; next = outgoing.poll()) {
                    transmit(next);
                }
                schedule(nextNanos);
            });
        }
    }

    private void transmit(Outgoing next) {
        switch (next.lane) {
            case LOG -> log.send(next.to, next.message);
            case BULK -> bulk.send(next.to, next.message);
            case CONTROL -> control().send(next.to, next.message);
        }
    }

    private ControlLane control() {
        ControlLane lane = control;
        if (lane == null) {
            ControlLane started = new ControlLane(context.owner(), driver, nodeLinks, service.heartbeats());
            // A program may close its Vert.x instance without stopping the node.
            context.nettyEventLoop().terminationFuture().addListener(ended -> started.close());
            lane = started;
            control = started;
        }
        return lane;
    }

    /** Keeps a timer that is due earlier, since most turns would otherwise replace it. */
    private void schedule(long delayNanos) {
        long dueNanos = System.nanoTime() + delayNanos;
        if (delayNanos == Long.MAX_VALUE || timer != null && timerNanos - dueNanos <= 0) {
            return;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timerNanos = dueNanos;
        timer = context.nettyEventLoop().schedule(() -> {
            timer = null;
            run();
        }, delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Gives up the open requests, and ends the connections. */
    public void close() {
        service.close();
        context.nettyEventLoop().execute(() -> {
            isClosed = true;
            log.close();
            bulk.close();
            if (control != null) {
                control.close();
            }
        });
    }
}
