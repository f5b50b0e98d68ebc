package io.grapevine.roster;

import java.util.List;
import java.util.function.Predicate;

/** The seats of a cluster or of a region at one moment. Immutable. A side does not include this node implicitly. */
public final class Seats {

    public static final Seats NONE = new Seats(List.of());

    private final List<Row> rows;

    Seats(List<Row> rows) {
        this.rows = rows;
    }

    public List<String> names() {
        return rows.stream().map(Row::name).toList();
    }

    public boolean isMajority(Predicate<String> side) {
        return !rows.isEmpty() && Roster.missing(rows, side) == 0;
    }

    /** Whether a side has each name that counts. */
    public boolean isComplete(Predicate<String> side) {
        return rows.stream().allMatch(row -> !row.counts() || side.test(row.name()));
    }

    /** Whether the same names vote, and the same ones count. */
    public boolean hasVotesOf(Seats other) {
        return votes().equals(other.votes());
    }

    private List<String> votes() {
        return rows.stream()
                .filter(Row::counts)
                .map(row -> row.name() + " " + row.votes())
                .toList();
    }
}
