package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLink;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.wire.Lane;
import io.grapevine.strong.wire.Output;
import io.vertx.core.Context;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections of one {@link Lane} to the other nodes. Each opens with its first envelope. For one event loop, except for {@link #backlogBytes}. */
final class LaneLinks {

    static final byte ENVELOPE = 33;
    /** The first question on a connection, with the origin of its sender. It is never answered, so both ends notice when the connection ends or falls silent. */
    static final byte HELLO = 35;

    /** A connection that is silent for so long is replaced: after a partition, TCP may wait for minutes before it sends again. */
    private static final long SILENCE_MILLIS = 5_000;

    private final NodeDriver driver;
    private final Context context;
    private final Supplier<NodeLinks> nodeLinks;
    private final Map<Origin, PeerLink> open = new ConcurrentHashMap<>();
    private @Nullable PeerLinks links;

    LaneLinks(NodeDriver driver, Context context, Supplier<NodeLinks> nodeLinks) {
        this.driver = driver;
        this.context = context;
        this.nodeLinks = nodeLinks;
    }

    void send(MemberRecord to, List<ByteBuffer> envelope) {
        PeerLink link = open.get(to.origin());
        if (link == null || link.isClosed()) {
            PeerLinks all = links == null ? nodeLinks.get().open(context, SILENCE_MILLIS) : links;
            links = all;
            open.values().removeIf(PeerLink::isClosed);
            link = all.to(to);
            // If the connection is lost, the next envelope opens another one, and the receiver notices the gap.
            link.ask(HELLO, new Output(Origin.BYTES).origin(driver.map().self()).toBuffer(), PeerLink.Receiver.IGNORING);
            open.put(to.origin(), link);
        }
        link.tell(ENVELOPE, envelope);
    }

    long backlogBytes(MemberRecord to) {
        PeerLink link = open.get(to.origin());
        return link == null ? 0 : link.backlogBytes();
    }

    void close() {
        if (links != null) {
            links.close();
        }
    }
}
