package io.grapevine.roster;

import java.util.stream.Stream;

/** Builds rosters for the tests of other packages. */
public final class Rosters {

    private Rosters() {}

    public static Roster ofSeats(String... names) {
        return Roster.EMPTY.with(Stream.of(names)
                .map(name -> Roster.EMPTY.rowOrNew(name).with(Row.Seat.IN))
                .toList());
    }
}
