package io.grapevine.roster;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row.Run;
import io.grapevine.roster.Row.Seat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Chooses the names that should get or lose a seat. No choice is unsafe; a bad one costs availability. */
final class SeatPlanner {

    static final long JOIN_AFTER_NANOS = 3_000_000_000L;
    static final long LEAVE_AFTER_NANOS = 30_000_000_000L;

    /** A name that got its seat up to so long before another was declared dead is taken for its replacement. */
    private static final long DETECTION_NANOS = 10_000_000_000L;

    private final Membership membership;
    private Map<String, Long> goneSinceNanos = new TreeMap<>();
    private Map<String, Long> readySinceNanos = new TreeMap<>();
    private List<String> seatHolders = List.of();
    /** When a name last got a seat. */
    private long seatedNanos = Deadlines.NEVER;

    SeatPlanner(Membership membership) {
        this.membership = membership;
    }

    /** Seats the members that have found each other in a new cluster. */
    Roster found(Roster roster) {
        List<MemberRecord> living = membership.living();
        boolean seatsAll =
                living.stream().filter(member -> !isGenerated(member)).count() < Roster.MIN_SEATS;
        return roster.with(living.stream()
                .filter(member -> seatsAll || !isGenerated(member))
                .limit(Roster.MAX_SEATS)
                .map(member -> roster.presentRow(member).with(Seat.IN))
                .toList());
    }

    /** Notes since when seated names have been gone. Time in a minority does not count. */
    void observe(Now now, Roster roster) {
        Map<String, Long> gone = new TreeMap<>();
        if (roster.isMajority(membership::isLiving)) {
            for (Row row : roster.seated()) {
                if (!membership.isLiving(row.name())) {
                    gone.put(row.name(), goneSinceNanos.getOrDefault(row.name(), now.nanos()));
                }
            }
        }
        goneSinceNanos = gone;
        List<String> holders = roster.seated().stream()
                .filter(row -> row.seat() == Seat.IN)
                .map(Row::name)
                .toList();
        if (!seatHolders.isEmpty() && !seatHolders.containsAll(holders)) {
            seatedNanos = now.nanos();
        }
        seatHolders = holders;
    }

    /**
     * Marks the names that are due, in a roster without marks.
     *
     * @param isUrgent whether ready members should join without delay
     */
    Roster mark(Now now, Roster roster, boolean isUrgent) {
        List<Row> surplus = surplus(roster);
        List<Row> joining = joining(now, roster, isUrgent);
        // A living name that leaves takes a vote from this side, and one that joins may turn against it.
        int spareVotes = Roster.lead(roster.seated(), membership::isLiving) - 1;
        List<Row> leaving = new ArrayList<>();
        for (Row row : surplus) {
            long sinceNanos = goneSinceNanos.getOrDefault(row.name(), now.nanos());
            boolean isReplaced =
                    !joining.isEmpty() || seatedNanos != Deadlines.NEVER && sinceNanos - seatedNanos < DETECTION_NANOS;
            if (membership.isLiving(row.name())
                    ? leaving.size() < spareVotes / 2
                    : row.isForgotten() || isDead(row) && isReplaced || now.nanos() - sinceNanos >= LEAVE_AFTER_NANOS) {
                leaving.add(row.with(Seat.LEAVING));
            }
        }
        // A dead name leaves before another one joins, so that a crash loop cannot collect seats.
        if (!leaving.isEmpty() || surplus.stream().anyMatch(this::isDead)) {
            return roster.with(leaving);
        }
        return roster.with(joining.stream().limit(Math.max(1, spareVotes)).toList());
    }

    /** Whether a member should vote, and does not yet. */
    boolean awaitsVote(Roster roster, MemberRecord member) {
        Row row = roster.rowOrNew(member.name());
        return row.isSeated() ? row.counts() && !row.votes() : row.run() != Run.STOPPED && isEligible(roster, member);
    }

    /** The names that can lose their seats without leaving too few. */
    private List<Row> surplus(Roster roster) {
        List<Row> surplus = new ArrayList<>(
                roster.seated().stream().filter(Row::isForgotten).toList());
        boolean seatsGenerated = seatsGeneratedNames(roster);
        surplus.addAll(roster.seated().stream()
                .filter(row -> !row.isForgotten())
                .filter(row -> !membership.isLiving(row.name()) || row.status().hasGeneratedName() && !seatsGenerated)
                .sorted(Comparator.comparing(this::isDead)
                        .thenComparing(row -> !membership.isLiving(row.name()))
                        .thenComparing(Row::name)
                        .reversed())
                .limit(Math.max(0, roster.seated().size() - surplus.size() - Roster.MIN_SEATS))
                .toList());
        return surplus;
    }

    private List<Row> joining(Now now, Roster roster, boolean isUrgent) {
        boolean hasFewVotes = roster.seated().stream().filter(Row::counts).count() < Roster.MIN_SEATS;
        Map<String, Long> ready = new TreeMap<>();
        List<Row> joining = new ArrayList<>();
        for (MemberRecord member : membership.living()) {
            Row row = roster.row(member.name());
            boolean isHealthy = member.ready() && member.state() == MemberState.ALIVE && member.traits() != null;
            if (isHealthy && (row == null || !row.isSeated()) && isEligible(roster, member)) {
                long sinceNanos = readySinceNanos.getOrDefault(member.name(), now.nanos());
                ready.put(member.name(), sinceNanos);
                if (isUrgent || hasFewVotes || now.nanos() - sinceNanos >= JOIN_AFTER_NANOS) {
                    joining.add(roster.presentRow(member).with(Seat.JOINING));
                }
            }
        }
        readySinceNanos = ready;
        return joining.stream()
                .limit(Math.max(0, Roster.MAX_SEATS - roster.seated().size()))
                .toList();
    }

    private boolean isDead(Row row) {
        return row.counts() && !membership.isLiving(row.name());
    }

    private static boolean isEligible(Roster roster, MemberRecord member) {
        return roster.seated().size() < Roster.MAX_SEATS && (!isGenerated(member) || seatsGeneratedNames(roster));
    }

    /** A generated name never returns after a crash, so it votes only in a cluster with too few other nodes. */
    private static boolean seatsGeneratedNames(Roster roster) {
        return roster.seated().stream()
                        .filter(row -> !row.status().hasGeneratedName())
                        .count()
                < Roster.MIN_SEATS;
    }

    private static boolean isGenerated(MemberRecord member) {
        return member.can(MemberTraits.GENERATED_NAME);
    }
}
