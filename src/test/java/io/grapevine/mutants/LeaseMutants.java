package io.grapevine.mutants;

import java.util.List;

/** Each of these leaves out one part of the freshness lease, and gives an old answer without the mark. */
final class LeaseMutants {

    private LeaseMutants() {}

    static List<Mutant> all() {
        return List.of(
                old("staleness is only estimated")
                        .edit("lease/LeaseGroup.java", "return isSupported;", "return false;")
                        .from(2),
                old("a node is fresh before it has caught up")
                        .edit("lease/Grants.java", "grant.isCaughtUp = false;", "grant.isCaughtUp = true;")
                        .from(105),
                old("a permit excludes nobody")
                        .edit("lease/Grantor.java", "if (writer.excludes(now, holder.run))", "if (false)")
                        .from(12),
                old("a replaced version counts as delivered")
                        .edit("replication/send/DeltaItems.java", "add(change.shareReplies(next))", "add(next)")
                        .from(70));
    }

    private static Mutant old(String name) {
        return Mutant.of("lease: " + name, Nets.FRESH, "old unmarked answer");
    }
}
