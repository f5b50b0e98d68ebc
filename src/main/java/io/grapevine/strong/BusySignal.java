package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.wire.Output;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tells the voters that their leader is alive while it cannot send heartbeats: a long command holds the node's lock, or a long record fills the link. Without that, they would
 * elect another leader, which would get the same command and be deposed in turn. It has a thread and connections of its own, and never takes the lock.
 */
final class BusySignal {

    private static final long PERIOD_MILLIS = 100;
    private static final long LATE_NANOS = 200_000_000L;
    /** A leader that is busy for longer is taken for stuck. */
    private static final long MAX_BUSY_NANOS = 10_000_000_000L;

    private final EventLoopGroup thread;
    private final PeerLinks links;
    private final NodeDriver driver;
    private final byte kind;
    private volatile List<MemberRecord> voters = List.of();
    private volatile long reachedNanos = System.nanoTime();

    /** @param kind of the message, which has the origin of this node */
    BusySignal(VertxInternal vertx, NodeLinks nodeLinks, NodeDriver driver, byte kind) {
        this.driver = driver;
        this.kind = kind;
        this.thread = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("leader-" + driver.name(), true), vertx.transport().ioHandlerFactory());
        ContextInternal context = vertx.contextBuilder().withEventLoop(thread.next()).build();
        this.links = nodeLinks.open(context, Long.MAX_VALUE);
        thread.scheduleAtFixedRate(() -> context.dispatch(now -> check()), PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Called after each turn of the service.
     *
     * @param followers the other voters; none unless this node leads
     * @param areReached whether heartbeats get through to them without a long wait
     */
    void onTurn(List<MemberRecord> followers, boolean areReached) {
        voters = followers;
        if (areReached) {
            reachedNanos = System.nanoTime();
        }
    }

    private void check() {
        long lateNanos = System.nanoTime() - reachedNanos;
        if (lateNanos > LATE_NANOS && lateNanos < MAX_BUSY_NANOS) {
            voters.forEach(voter -> links.to(voter).tell(kind, new Output(Origin.BYTES).origin(driver.map().self()).toBuffer()));
        }
    }

    /** Ends the thread and its connections. */
    void close() {
        thread.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
    }
}
