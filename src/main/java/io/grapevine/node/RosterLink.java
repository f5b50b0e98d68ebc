package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.roster.RosterHost;
import io.grapevine.roster.RosterView;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Connects the roster to replication and to the log. */
final class RosterLink implements RosterHost {

    /** The most names in one event. */
    private static final int MAX_NAMES = 16;

    private final NodeParts parts;

    RosterLink(NodeParts parts) {
        this.parts = parts;
    }

    @Override
    public boolean hasComparedSince(long nanos, Predicate<Set<String>> isEnough) {
        return parts.replication.contact().hasComparedSince(nanos, isEnough);
    }

    @Override
    public boolean tryCatchUp(Now now, Origin peer, long nanos) {
        return parts.replication.tryCatchUp(now, peer, nanos)
                && parts.replication.readiness().isLoaded();
    }

    @Override
    public void onChange() {
        RosterView roster = parts.roster.view();
        parts.replication.expiry().setAbsent(roster.absentNames(), roster.horizon());
        parts.replication.setInMinority(!roster.reachesMajority());
    }

    @Override
    public void onSeats(List<String> names) {
        String listed = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())));
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        parts.events.add(
                new NodeEvent(NodeEvent.Level.INFO, "roster-changed", "members with a seat: " + listed + more));
    }

    @Override
    public void onForgotten(String name) {
        parts.events.add(new NodeEvent(
                NodeEvent.Level.WARN,
                "absence-ended",
                "the cluster has forgotten " + name + "; entries that have expired since it was lost stay expired"));
    }
}
