package io.grapevine.roster;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the roster needs from the rest of its node. */
public interface RosterHost {

    /**
     * Whether this node has compared its entries with enough peers since a time.
     *
     * @param isEnough judges the names of those peers
     */
    boolean hasComparedSince(long nanos, Predicate<Set<String>> isEnough);

    /** Whether this node has all that a peer had at a time. If not, it begins to fetch that. */
    boolean tryCatchUp(Now now, Origin peer, long nanos);

    /** The answers of the {@link RosterView} may have changed. */
    void onChange();

    /** These names have the seats now. */
    void onSeats(List<String> names);

    /** These generated names have lost their seats without a majority: {@link Reformation}. */
    void onReformed(List<String> lost);

    /** The cluster has forgotten a member that may hold data. */
    void onForgotten(String name);
}
