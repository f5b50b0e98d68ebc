package io.grapevine.source;

import io.grapevine.base.Origin;
import io.grapevine.net.link.PeerLink;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The other nodes that have the same source. For one thread. */
interface Peers {

    /** The node that reads a key for all; null if this node has to do it. */
    @Nullable Origin loader(SourceKey key);

    /** All nodes that read keys for others, without this one. */
    List<Origin> loaders();

    /** Asks a node. The answer comes on the same thread. Questions to one node, and its answers, arrive in their order. */
    void ask(Origin node, byte kind, ByteBuffer content, PeerLink.Receiver receiver);

    /** Passes a node over for a while, because it does not answer, or has another source. */
    void avoid(Origin node);
}
