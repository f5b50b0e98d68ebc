package io.grapevine.strong;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.wire.Heartbeats;
import io.grapevine.strong.wire.Lane;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends the envelopes of the {@link Lane#CONTROL} lane, and the overdue {@link Heartbeats}, from a thread that never takes the node's lock. Thread-safe. */
final class ControlLane {

    private final EventLoopGroup thread;
    private final ContextInternal context;
    private final LaneLinks links;

    ControlLane(VertxInternal vertx, NodeDriver driver, Supplier<NodeLinks> nodeLinks, Heartbeats heartbeats) {
        this.thread = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("heartbeats-" + driver.name(), true), vertx.transport().ioHandlerFactory());
        this.context = vertx.contextBuilder().withEventLoop(thread.next()).build();
        this.links = new LaneLinks(driver, context, nodeLinks);
        Runnable repeat = () -> heartbeats.pollOverdue().forEach(heartbeat -> links.send(heartbeat.to(), List.of(heartbeat.envelope())));
        thread.scheduleWithFixedDelay(() -> context.dispatch(repeat), Heartbeats.PERIOD_NANOS, Heartbeats.PERIOD_NANOS, TimeUnit.NANOSECONDS);
    }

    void send(MemberRecord to, List<ByteBuffer> envelope) {
        context.runOnContext(now -> links.send(to, envelope));
    }

    /** Ends the thread and its connections. */
    void close() {
        thread.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
    }
}
