package io.grapevine.roster;

/** Rosters for the tests of other packages. */
public final class Rosters {

    private Rosters() {}

    /** A roster with one absent member, which has no seat. */
    public static Roster withAbsentMember() {
        return Roster.EMPTY.with(Roster.EMPTY.rowOrNew("away").with(Row.Presence.LOST, 1, 0));
    }
}
