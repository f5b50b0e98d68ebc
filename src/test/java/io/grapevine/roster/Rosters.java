package io.grapevine.roster;

import java.util.stream.Stream;

/** Rosters for the tests of other packages. */
public final class Rosters {

    private Rosters() {}

    /** A roster with one absent member, which has no seat. */
    public static Roster withAbsentMember() {
        return Roster.EMPTY.with(Roster.EMPTY.rowOrNew("away").with(Row.Presence.LOST, 1, 0));
    }

    public static Roster ofSeats(String... names) {
        return Roster.EMPTY.with(Stream.of(names)
                .map(name -> Roster.EMPTY.rowOrNew(name).with(Row.Seat.IN))
                .toList());
    }
}
