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
        parts.events.add(
                new NodeEvent(NodeEvent.Level.INFO, "roster-changed", "members with a seat: " + listed(names)));
    }

    @Override
    public void onReformed(List<String> lost) {
        parts.events.add(new NodeEvent(
                NodeEvent.Level.WARN,
                "majority-reformed",
                "the living members form the majority now, without " + listed(lost)
                        + ". A generated name never returns after a crash. If those nodes still run behind a"
                        + " partition, both sides count as fresh until it ends"));
    }

    private static String listed(List<String> names) {
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
        return String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size()))) + more;
    }

    @Override
    public void onForgotten(String name) {
        parts.events.add(new NodeEvent(
                NodeEvent.Level.WARN,
                "absence-ended",
                "the cluster has forgotten " + name + "; entries that have expired since it was lost stay expired"));
    }
}
