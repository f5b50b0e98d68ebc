package io.grapevine.mutants;

import java.util.List;

/** Simpler rules for the roster, each of which allows two majorities. */
final class RosterMutants {

    private static final String ROSTER = "roster/Roster.java";

    private RosterMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.of("roster: half is a majority", Nets.MEMBERS, "two majorities")
                        .edit(ROSTER, "return lead > 0 ||", "return lead >= 0 ||")
                        .from(25),
                law("a marked name votes")
                        .edit("roster/Row.java", "return seat() == Seat.IN &&", "return isSeated() &&"),
                law("a name returns without its peers").edit(ROSTER, "2 * (votes + 1) > seated.size()", "true"),
                law("any name breaks the tie").edit(ROSTER, "seated.get(0).equals(returning)", "true"));
    }

    private static Mutant law(String name) {
        return Mutant.ofTest("roster: " + name, "roster.RosterLaws", "twoSidesAreNeverBothAMajority");
    }
}
