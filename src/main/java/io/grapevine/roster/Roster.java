package io.grapevine.roster;

import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row.Run;
import io.grapevine.roster.Row.Seat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One version of the roster, and the rules that lead to the next. Immutable. A <i>side</i> is a set of names. */
public final class Roster {

    /** Only an operator reduces the seats below this number. */
    public static final int MIN_SEATS = 3;

    static final Roster EMPTY = new Roster(0, new TreeMap<>());

    /** Further members get no seat, and a row only when they are lost. */
    static final int MAX_SEATS = 127;

    /** So many new tombstones begin the next generation. */
    static final int TOMBSTONES_PER_GENERATION = 32;

    private final int generation;
    private final SortedMap<String, Row> rows;
    private final List<Row> seated;
    private final long digest;

    Roster(int generation, SortedMap<String, Row> rows) {
        this.generation = generation;
        this.rows = Collections.unmodifiableSortedMap(rows);
        this.seated = rows.values().stream().filter(Row::isSeated).toList();
        this.digest = RosterCodec.digest(RosterCodec.encode(generation, rows.values()));
    }

    /** @throws IOException if the bytes are not a roster */
    public static Roster decode(byte[] bytes) throws IOException {
        return RosterCodec.decode(bytes);
    }

    public byte[] encode() {
        return RosterCodec.encode(generation, rows.values());
    }

    // ---- majorities

    /** Whether the names that vote on a side outnumber those that count outside it, or it has all seated names. */
    boolean isMajority(Predicate<String> side) {
        return isFounded() && missing(seated, side) == 0;
    }

    /** At least how many more names a side needs for a majority of these seats. */
    static int missing(List<Row> seats, Predicate<String> side) {
        int lead = lead(seats, side);
        return lead > 0 || seats.stream().allMatch(row -> side.test(row.name())) ? 0 : 1 - lead / 2;
    }

    /** The names that vote on a side, minus those that count outside it. */
    static int lead(List<Row> seats, Predicate<String> side) {
        int lead = 0;
        for (Row row : seats) {
            lead += side.test(row.name()) ? (row.votes() ? 1 : 0) : (row.counts() ? -1 : 0);
        }
        return lead;
    }

    /** Whether a returning name may vote again, if the nodes of a side have reported this roster. */
    boolean mayReturn(Row returning, Predicate<String> side) {
        long votes = seated.stream()
                .filter(row -> row.votes() && side.test(row.name()))
                .count();
        return isMajority(side)
                || returning.seat() == Seat.IN && (2 * (votes + 1) > seated.size() || breaksTie(returning, side));
    }

    /** Nodes that stop at the same moment all abstain. The first name then takes the role of the last one that ran. */
    private boolean breaksTie(Row returning, Predicate<String> side) {
        return seated.get(0).equals(returning)
                && seated.stream().allMatch(row -> row.run() == Run.STOPPED || side.test(row.name()));
    }

    // ---- changes

    Roster with(Row row) {
        return with(List.of(row));
    }

    /** Adds or replaces rows. */
    Roster with(Collection<Row> changed) {
        List<Row> news = changed.stream()
                .filter(row -> !row.equals(rows.get(row.name())))
                .toList();
        if (news.isEmpty()) {
            return this;
        }
        SortedMap<String, Row> next = new TreeMap<>(rows);
        news.forEach(row -> next.put(row.name(), row.changedIn(generation)));
        return new Roster(generation, next);
    }

    /**
     * Lets the marks take effect, after a majority has reported this roster. If concurrent marks would leave too few
     * seats, leaving names join again.
     */
    Roster commit() {
        long staying = seated.stream().filter(row -> row.seat() != Seat.LEAVING).count();
        List<Row> changed = new ArrayList<>();
        for (Row row : seated) {
            if (row.seat() == Seat.JOINING) {
                changed.add(row.with(Seat.IN));
            } else if (row.seat() == Seat.LEAVING) {
                changed.add(row.with(!row.isForgotten() && staying++ < MIN_SEATS ? Seat.JOINING : Seat.OUT));
            }
        }
        return with(changed);
    }

    /**
     * Begins the next generation if this one has many tombstones, and drops those of earlier ones. A majority has to
     * have reported this roster. Every later roster then knows all seats that changed in earlier generations, so if it
     * lacks a row of that age, the row was dropped.
     */
    Roster prune() {
        long count = rows().stream()
                .filter(row -> row.isTombstone() && row.changed() == generation)
                .count();
        if (count < TOMBSTONES_PER_GENERATION) {
            return this;
        }
        SortedMap<String, Row> next = new TreeMap<>(rows);
        next.values().removeIf(row -> row.isTombstone() && row.changed() < generation);
        return new Roster(generation + 1, next);
    }

    Roster merge(Roster other) {
        SortedMap<String, Row> next = new TreeMap<>(rows);
        next.values().removeIf(row -> other.generation > generation && other.hasDropped(row));
        for (Row row : other.rows()) {
            if (generation <= other.generation || !hasDropped(row)) {
                next.merge(row.name(), row, Row::merge);
            }
        }
        return new Roster(Math.max(generation, other.generation), next);
    }

    private boolean hasDropped(Row old) {
        Row own = rows.get(old.name());
        return old.changed() < generation - 1 && (own == null || own.added() > old.added());
    }

    // ---- state

    /** All rows, sorted by name. */
    Collection<Row> rows() {
        return rows.values();
    }

    List<Row> seated() {
        return seated;
    }

    @Nullable
    Row row(String name) {
        return rows.get(name);
    }

    /** The row of a name, or a new one without a seat. */
    Row rowOrNew(String name) {
        Row row = rows.get(name);
        return row != null ? row : new Row(name, 0, 0, new Row.Status(0, 0, 0, "", false), generation, generation);
    }

    /** The row of a member as it would be if the member were present. */
    Row presentRow(MemberRecord member) {
        return rowOrNew(member.name())
                .present(Objects.requireNonNullElse(member.region(), ""), member.can(MemberTraits.GENERATED_NAME));
    }

    /** Whether a name has ever had a seat. */
    public boolean isFounded() {
        return !seated.isEmpty() || rows().stream().anyMatch(row -> row.seatCounter() > 0);
    }

    /** Whether any other name has a seat. */
    public boolean hasSeatBeside(String name) {
        return seated.stream().anyMatch(row -> !row.name().equals(name));
    }

    long digest() {
        return digest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof Roster roster
                        && digest == roster.digest
                        && generation == roster.generation
                        && rows.equals(roster.rows);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(digest);
    }

    @Override
    public String toString() {
        return rows().stream()
                .map(row -> row.name() + " " + row.seat() + " " + row.run() + " " + row.presence())
                .toList()
                .toString();
    }
}
