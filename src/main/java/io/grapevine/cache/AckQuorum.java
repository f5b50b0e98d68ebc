package io.grapevine.cache;

import io.grapevine.base.Quorum;
import io.grapevine.roster.RosterView;

/** Translates a level of acknowledgements into the members that it needs. */
public final class AckQuorum {

    private AckQuorum() {}

    /** Not for {@link Acks#LIVING}, which does not depend on the roster. */
    public static Quorum of(RosterView roster, Acks acks) {
        if (acks.equals(Acks.MAJORITY)) {
            return roster.majority();
        } else if (acks.equals(Acks.REGION_MAJORITY)) {
            return roster.regionMajority();
        }
        return acks.equals(Acks.ALL) ? roster.all() : Quorum.of(acks.neededOf(0));
    }
}
