package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** At most a third of a region is on standby, so a slow node returns when another one fails. */
final class FewOnStandby extends Judge {

    /** A node that returns may need 30 s to catch up, and counts as on standby meanwhile. */
    private static final long RETURN_NANOS = 45_000_000_000L;
    /** A node that gave no view for this long may have been paused, and could not return. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private static final int MEMBERS_PER_STANDBY = 3;

    /** The first and the last of the consecutive views in which a node was on standby although it was needed. */
    private record Excess(long sinceNanos, long lastNanos) {}

    private final Map<TestedNode, Excess> excesses = new HashMap<>();

    FewOnStandby() {
        super("at most a third of the nodes are on standby");
    }

    synchronized void onView(TestedNode node, @Nullable Object view, long nowNanos) {
        checked();
        Excess excess = excesses.remove(node);
        String region = Json.text(Json.field(view, "self"), "region");
        List<?> living = Json.items(view, "members").stream()
                .filter(member -> Json.text(member, "region").equals(region))
                .filter(member -> List.of("alive", "suspect").contains(Json.text(member, "state")))
                .toList();
        List<String> onStandby = living.stream()
                .filter(member -> Json.text(member, "standby").equals("true"))
                .map(member -> Json.text(member, "name"))
                .toList();
        if (!onStandby.contains(node.name()) || onStandby.size() <= living.size() / MEMBERS_PER_STANDBY) {
            return;
        }
        long sinceNanos = excess == null || nowNanos - excess.lastNanos > SILENCE_NANOS ? nowNanos : excess.sinceNanos;
        if (nowNanos - sinceNanos > RETURN_NANOS) {
            fault(node + " stayed on standby, although it saw only " + living.size() + " running nodes, with "
                    + onStandby + " on standby");
        } else {
            excesses.put(node, new Excess(sinceNanos, nowNanos));
        }
    }
}
