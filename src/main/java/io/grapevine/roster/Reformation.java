package io.grapevine.roster;

import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row.Presence;
import java.util.Collection;
import java.util.List;

/**
 * Decides when a cluster of only generated names forms its roster again without a majority. Such a name never returns
 * after a crash, and such a cluster has mostly no HTTP port for {@code grapevine recover}.
 *
 * <p>This is the one change of seats that needs no majority, so it is unsafe in a partition: each side becomes a
 * majority. The lost names only lose their seats. They stay absent, so their data still merges if they return.
 */
public final class Reformation {

    /** For so long, the same seats have to be missing. */
    public static final long AFTER_NANOS = 30_000_000_000L;

    private final Membership membership;
    private final boolean isAllowed;
    private List<String> lostNames = List.of();
    private long sinceNanos;

    Reformation(Membership membership, boolean isAllowed) {
        this.membership = membership;
        this.isAllowed = isAllowed;
    }

    /** Whether all names are generated, and no member has disconnected on purpose. */
    public static boolean appliesTo(Collection<Row> rows, List<MemberRecord> living) {
        return living.stream().allMatch(member -> member.can(MemberTraits.GENERATED_NAME))
                && rows.stream()
                        .filter(row -> !row.isTombstone())
                        .allMatch(row -> row.status().hasGeneratedName() && row.presence() != Presence.DISCONNECTED);
    }

    /** The names that have to lose their seats now. To be called about once a second. */
    List<String> poll(Now now, Roster roster, boolean hasMajority) {
        // A node that is not ready may lack what the cluster holds.
        boolean isWaiting =
                isAllowed && !hasMajority && membership.self().ready() && appliesTo(roster.rows(), membership.living());
        List<String> lost = !isWaiting
                ? List.of()
                : roster.seated().stream()
                        .map(Row::name)
                        .filter(name -> !membership.isLiving(name))
                        .toList();
        if (!lost.equals(lostNames)) {
            lostNames = lost;
            sinceNanos = now.nanos();
        }
        return now.nanos() - sinceNanos >= AFTER_NANOS ? lost : List.of();
    }

    /** The node does not take part at present, so its wait begins anew. */
    void reset() {
        lostNames = List.of();
    }
}
