package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLink;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.StrongTransport;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a {@link StrongService} on one event loop, and carries its messages over the links between nodes. */
public final class StrongLinks implements StrongTransport {

    /** The first question on a connection, with the origin of its sender. It is never answered, so both ends notice when the connection ends or falls silent. */
    private static final byte HELLO = 35;
    private static final byte ENVELOPE = 33;
    private static final byte BUSY = 34;
    /** A connection that is silent for so long is replaced: after a partition, TCP may wait for minutes before it sends again. A long command must not cause that. */
    private static final long SILENCE_MILLIS = 5_000;
    /** A heartbeat behind so many bytes may come too late. */
    private static final long LONG_BACKLOG_BYTES = 2 << 20;

    private record Outgoing(MemberRecord to, ByteBuffer message) {}

    private final StrongService service;
    private final NodeDriver driver;
    private final ContextInternal context;
    private final Supplier<NodeLinks> nodeLinks;
    /** All that follows is used only on the event loop. The service sends only while it runs, or passes on what has arrived there. */
    private final Map<Origin, PeerLink> open = new HashMap<>();
    private final Queue<Outgoing> outgoing = new ConcurrentLinkedQueue<>();
    private @Nullable PeerLinks links;
    /** Null until this node leads other voters. */
    private @Nullable BusySignal busy;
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
    }

    /** Takes the messages that arrive over these links. */
    public void listen(NodeLinks on) {
        on.listen(ENVELOPE, service::onMessage);
        on.listen(BUSY, content -> service.onBusy(new Input(content).origin()));
        on.answer(HELLO, (asked, content) -> {
            Origin peer = new Input(content).origin();
            asked.onCancel(() -> service.onDisconnected(peer));
        });
    }

    @Override
    public void send(MemberRecord to, ByteBuffer message) {
        outgoing.add(new Outgoing(to, message));
    }

    @Override
    public long backlogBytes(MemberRecord to) {
        PeerLink link = context.nettyEventLoop().inEventLoop() ? open.get(to.origin()) : null;
        return link == null ? 0 : link.backlogBytes();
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
                    linkTo(next.to).tell(ENVELOPE, next.message);
                }
                schedule(nextNanos);
                reportTurn(service.ledVoters());
            });
        }
    }

    private void reportTurn(List<MemberRecord> voters) {
        if (busy == null && !voters.isEmpty()) {
            busy = new BusySignal(context.owner(), nodeLinks.get(), driver, BUSY);
            // A program may close its Vert.x instance without stopping the node.
            context.nettyEventLoop().terminationFuture().addListener(ended -> closeBusySignal());
        }
        boolean isAnyReached = voters.isEmpty();
        for (int i = 0; i < voters.size(); i++) {
            isAnyReached |= backlogBytes(voters.get(i)) < LONG_BACKLOG_BYTES;
        }
        if (busy != null) {
            busy.onTurn(voters, isAnyReached);
        }
    }

    private void closeBusySignal() {
        if (busy != null) {
            busy.close();
        }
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

    private PeerLink linkTo(MemberRecord member) {
        PeerLink link = open.get(member.origin());
        if (link == null || link.isClosed()) {
            PeerLinks all = links == null ? nodeLinks.get().open(context, SILENCE_MILLIS) : links;
            links = all;
            open.values().removeIf(PeerLink::isClosed);
            link = all.to(member);
            // If the connection is lost, the next message opens another one, and the receiver notices the gap.
            link.ask(HELLO, new Output(Origin.BYTES).origin(driver.map().self()).toBuffer(), PeerLink.Receiver.IGNORING);
            open.put(member.origin(), link);
        }
        return link;
    }

    /** Gives up the open requests, and ends the connections. */
    public void close() {
        service.close();
        context.nettyEventLoop().execute(() -> {
            isClosed = true;
            closeBusySignal();
            if (links != null) {
                links.close();
            }
        });
    }
}
