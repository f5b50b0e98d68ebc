package io.grapevine.link;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The Redis address of each node. This node tells its own in the greeting of its links, and asks the other members for theirs. Thread-safe. */
public final class ClientAddresses {

    private static final long PAUSE_MILLIS = 1_000;
    /** A member that does not answer for so long is asked again over a new connection. */
    private static final long SILENCE_MILLIS = 2_500;

    private final Vertx vertx;
    private final Context context;
    private final Supplier<List<MemberRecord>> others;
    private final PeerLinks links;
    private final Map<Origin, ClientAddress> known = new ConcurrentHashMap<>();
    private volatile String host = "";
    private volatile int port;
    /** Used only on {@link #context}, like {@link #links}. */
    private long timer = -1;

    /** @param others the living members without this node */
    public ClientAddresses(Vertx vertx, Supplier<List<MemberRecord>> others, NodeLinks nodeLinks) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.others = others;
        this.links = nodeLinks.open(context, SILENCE_MILLIS);
        nodeLinks.greet(this::greeting);
    }

    /**
     * Publishes the address of this node. If it has one, starts to ask the other members for theirs.
     *
     * @param ownHost where clients reach this node; empty for the address that other nodes use
     * @param ownPort negative if only clients on the same machine can reach it, and 0 if no clients are to be sent here
     */
    public void start(String ownHost, int ownPort) {
        host = ownHost;
        port = ownPort;
        if (ownPort != 0) {
            context.runOnContext(now -> ask());
        }
    }

    private ByteBuffer greeting() {
        byte[] text = host.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + text.length).putInt(port).put(text).flip();
    }

    /** Asks the others, again and again, because nodes come and go. */
    private void ask() {
        List<MemberRecord> living = others.get();
        known.keySet().retainAll(living.stream().map(MemberRecord::origin).toList());
        for (MemberRecord member : living) {
            if (!known.containsKey(member.origin())) {
                ask(member);
            }
        }
        timer = vertx.setTimer(PAUSE_MILLIS, id -> ask());
    }

    private void ask(MemberRecord member) {
        links.to(member).ask(Kind.PING, ByteBuffer.allocate(0), new PeerLink.Receiver() {
            @Override
            public void onAnswer(byte kind, ByteBuffer content) {
                int told = content.remaining() < Integer.BYTES ? 0 : content.getInt();
                String text = StandardCharsets.UTF_8.decode(content).toString();
                String reachable = text.isEmpty() ? member.gossip().host() : text;
                if (told > 0 || told < 0 && (reachable.startsWith("127.") || reachable.equals("::1"))) {
                    known.put(member.origin(), new ClientAddress(member.origin(), reachable, Math.abs(told)));
                }
            }

            @Override
            public void onLost(boolean reached) {
                // It is asked again.
            }
        });
    }

    /** The addresses of the other members, as far as they are known. */
    public Collection<ClientAddress> all() {
        return List.copyOf(known.values());
    }

    /** The address of another member; null if it is not known. */
    public @Nullable ClientAddress of(MemberRecord member) {
        return known.get(member.origin());
    }

    public void close() {
        context.runOnContext(now -> vertx.cancelTimer(timer));
    }
}
