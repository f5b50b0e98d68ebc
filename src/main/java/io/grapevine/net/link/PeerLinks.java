package io.grapevine.net.link;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The connections of one event loop to other nodes. They open when they are needed. */
public final class PeerLinks {

    private final Function<MemberRecord, PeerLink> opener;
    private final Map<Origin, PeerLink> open = new LinkedHashMap<>();

    PeerLinks(Function<MemberRecord, PeerLink> opener) {
        this.opener = opener;
    }

    public PeerLink to(MemberRecord member) {
        PeerLink link = open.get(member.origin());
        if (link == null || link.isClosed()) {
            open.values().removeIf(PeerLink::isClosed);
            link = opener.apply(member);
            open.put(member.origin(), link);
        }
        return link;
    }

    /** Ends all connections. Who waits for an answer hears that there will be none. */
    public void close() {
        List.copyOf(open.values()).forEach(PeerLink::close);
    }
}
