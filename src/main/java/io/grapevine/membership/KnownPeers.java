package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.LruMap;
import io.grapevine.base.Origin;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The addresses of members that can decrypt what this node sends. All other addresses get their first messages in plain text. */
final class KnownPeers {

    /** The most addresses that are remembered besides those in the members' records. */
    static final int MAX_ELSEWHERE = 1_024;

    private final MemberTable table;
    /** The member heard last from an address that is not its own, such as that of an address translation. */
    private final Map<Address, Origin> elsewhere = new LruMap<>(MAX_ELSEWHERE);

    KnownPeers(MemberTable table) {
        this.table = table;
    }

    /** Notes from where a member was heard. */
    void onHeard(long nowNanos, @Nullable Address from, Origin origin) {
        MemberRow member = table.get(origin);
        if (member != null) {
            member.onHeard(nowNanos);
            member.setKnown();
            if (from != null && !from.equals(member.address())) {
                elsewhere.put(from, origin);
            }
        }
    }

    boolean isAt(Address address) {
        MemberRow member = table.liveByAddress(address);
        if (member == null) {
            Origin heard = elsewhere.get(address);
            member = heard == null ? null : table.get(heard);
        }
        return member != null && member.isLive() && member.isKnown();
    }
}
