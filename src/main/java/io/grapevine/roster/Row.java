package io.grapevine.roster;

import java.util.Comparator;

/**
 * What the roster says about one name. Each state is a counter, modulo the number of states. So states only move
 * forwards in their cycles, and merge by the maximum.
 *
 * @param added the {@linkplain Roster#prune generation} in which the row was added
 * @param changed the generation in which it last changed
 */
public record Row(String name, int seatCounter, int runCounter, Status status, int added, int changed) {

    /** Whether a name counts for majorities. */
    public enum Seat {
        OUT,
        JOINING,
        IN,
        LEAVING
    }

    /** Whether a name abstains. Only its own node changes that, so a node that has crashed is still running here. */
    public enum Run {
        RUNNING,
        STOPPED,
        RETURNING
    }

    /** Whether a name may hold data while it is unreachable. */
    public enum Presence {
        PRESENT,
        /** It is dead, or has stopped with a disk. */
        LOST,
        /** It has disconnected on purpose, so only an operator forgets it. */
        DISCONNECTED,
        /** It has stopped without a disk, or longer ago than {@code gossip.forgetAfter}. */
        EMPTY,
        FORGOTTEN
    }

    /**
     * The part of a row that starts afresh each time that its node is back.
     *
     * @param horizon the member has no value that began after this timestamp; 0 while it is present
     * @param goneSeconds for how long a majority has seen it gone and without a vote, in coarse steps
     * @param region empty if it has none
     */
    public record Status(int counter, long horizon, int goneSeconds, String region, boolean hasGeneratedName) {

        private static final Comparator<Status> ORDER = Comparator.comparingInt(Status::counter)
                .thenComparingLong(Status::horizon)
                .thenComparingInt(Status::goneSeconds)
                .thenComparing(Status::region)
                .thenComparing(Status::hasGeneratedName);
    }

    private static final Seat[] SEATS = Seat.values();
    private static final Run[] RUNS = Run.values();
    private static final Presence[] PRESENCES = Presence.values();

    public Seat seat() {
        return SEATS[seatCounter % SEATS.length];
    }

    public Run run() {
        return RUNS[runCounter % RUNS.length];
    }

    public Presence presence() {
        return PRESENCES[status.counter % PRESENCES.length];
    }

    public boolean isSeated() {
        return seat() != Seat.OUT;
    }

    /** Whether the name counts for the side that it is on. */
    public boolean votes() {
        return seat() == Seat.IN && run() == Run.RUNNING;
    }

    /** Whether the name counts against a side that lacks it. */
    public boolean counts() {
        return isSeated() && run() != Run.STOPPED;
    }

    public boolean mayHoldData() {
        return presence() != Presence.EMPTY && !isForgotten();
    }

    public boolean isForgotten() {
        return presence() == Presence.FORGOTTEN;
    }

    boolean isMarked() {
        return seat() == Seat.JOINING || seat() == Seat.LEAVING;
    }

    /** Whether the row only serves to override older versions of itself. */
    boolean isTombstone() {
        return !isSeated() && !mayHoldData();
    }

    Row with(Seat seat) {
        return new Row(name, advance(seatCounter, seat, SEATS.length), runCounter, status, added, changed);
    }

    Row with(Run run) {
        return new Row(name, seatCounter, advance(runCounter, run, RUNS.length), status, added, changed);
    }

    Row with(Presence presence, long horizon, int goneSeconds) {
        int counter = advance(status.counter, presence, PRESENCES.length);
        return withStatus(new Status(counter, horizon, goneSeconds, status.region, status.hasGeneratedName));
    }

    /** The row of a member that is present with these traits. */
    Row present(String region, boolean hasGeneratedName) {
        boolean hasSameTraits = region.equals(status.region) && hasGeneratedName == status.hasGeneratedName;
        int counter = advance(status.counter + (hasSameTraits ? 0 : 1), Presence.PRESENT, PRESENCES.length);
        return withStatus(new Status(counter, 0, 0, region, hasGeneratedName));
    }

    Row changedIn(int generation) {
        return new Row(name, seatCounter, runCounter, status, added, generation);
    }

    Row merge(Row other) {
        return new Row(
                name,
                Math.max(seatCounter, other.seatCounter),
                Math.max(runCounter, other.runCounter),
                Status.ORDER.compare(status, other.status) >= 0 ? status : other.status,
                Math.max(added, other.added),
                Math.max(changed, other.changed));
    }

    private Row withStatus(Status next) {
        return new Row(name, seatCounter, runCounter, next, added, changed);
    }

    /** The lowest counter from this one on that stands for a state. */
    @SuppressWarnings("EnumOrdinal")
    private static int advance(int counter, Enum<?> state, int stateCount) {
        return counter + Math.floorMod(state.ordinal() - counter, stateCount);
    }
}
