package io.grapevine.tools.trial;

import io.grapevine.testkit.DistantNodes;

/** What a node loses of its network, while the rest of it works. */
enum PartialCut {
    ONE_LINK,
    SENDING,
    TCP,
    RECEIVING,
    UDP;

    /** @param other the far end of {@link #ONE_LINK} */
    void begin(DistantNodes network, int node, int other) {
        network.cut(
                (from, to) -> switch (this) {
                    case ONE_LINK -> (from == node && to == other) || (from == other && to == node);
                    case SENDING -> from == node;
                    case RECEIVING -> to == node;
                    case UDP -> from == node || to == node;
                    case TCP -> false;
                },
                acceptor -> acceptor == node && (this == TCP || this == RECEIVING));
    }
}
