package io.grapevine.node;

import io.grapevine.protocol.MemberRecord;
import io.grapevine.roster.Reformation;
import io.grapevine.roster.Roster;
import io.grapevine.roster.RosterSettings;
import io.grapevine.roster.Row;
import io.grapevine.roster.Row.Presence;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One node's roster at one moment, as operators see it: who counts, who is absent, and what to do.
 *
 * @param rows the names that have a seat or may hold data, sorted
 * @param reformsByItself whether a lost majority returns by a {@link Reformation}
 * @param isLost whether the node had a roster file that it cannot use, and has met no peer since
 * @param retainedBytes the expired values that this node keeps because another one may have renewed them
 */
public record RosterReport(
        List<Row> rows,
        Set<String> living,
        boolean isConnected,
        boolean hasMajority,
        boolean forgetsByItself,
        boolean reformsByItself,
        boolean isLost,
        long retainedBytes) {

    /** The most names that a sentence lists. */
    private static final int MAX_NAMED = 8;

    private static final String ADVICE = ". Ask them first, with 'grapevine cluster' on each: if they still serve,"
            + " repair the network, and do not recover. Start what is down. Only if the majority is lost for good, keep"
            + " this node running and run 'grapevine recover' on it (in a pod, with kubectl exec).";

    /** The caller holds the node's lock. */
    public static RosterReport of(Node node) {
        return new RosterReport(
                node.roster().rows().stream()
                        .filter(row -> row.isSeated() || row.mayHoldData())
                        // A majority takes the seat of a forgotten name within moments.
                        .filter(row -> !row.isForgotten() || !node.roster().reachesMajority())
                        .toList(),
                node.members().living().stream().map(MemberRecord::name).collect(Collectors.toCollection(TreeSet::new)),
                node.connected(),
                node.roster().reachesMajority(),
                node.settings().roster().forgetAfterNanos() != RosterSettings.NEVER,
                node.settings().roster().reformsGeneratedNames()
                        && Reformation.appliesTo(
                                node.roster().rows(), node.members().living()),
                node.roster().isLost(),
                node.map().expiry().retained().bytes());
    }

    public @Nullable Row row(String name) {
        return rows.stream().filter(row -> row.name().equals(name)).findFirst().orElse(null);
    }

    /** How many living names vote for this node's side. */
    public long voteCount() {
        return count(row -> row.votes() && isLiving(row));
    }

    /** How many names count against this node's side. */
    public long missingCount() {
        return count(row -> row.counts() && !isLiving(row));
    }

    /**
     * Whether the unreachable members may be a majority, or may become one without force. Of two equal halves, only the
     * one with the first name can.
     */
    public boolean needsForce() {
        boolean hasFirstName = rows.stream().filter(Row::counts).limit(1).anyMatch(this::isLiving);
        return !hasMajority && (voteCount() == 0 || voteCount() + (hasFirstName ? 1 : 0) <= missingCount());
    }

    public boolean isLiving(Row row) {
        return living.contains(row.name());
    }

    /** Whether a member is unreachable although majorities need it, and nobody has disconnected it on purpose. */
    public boolean isDown(Row row) {
        boolean isNeeded = hasMajority ? row.counts() && !row.isForgotten() : needsOperator(row);
        return isConnected && isNeeded && !isLiving(row) && row.presence() != Presence.DISCONNECTED;
    }

    public boolean isAbsent(Row row) {
        return row.mayHoldData() && !isLiving(row);
    }

    /** What an operator has to run if a member is gone for good. Null if the cluster needs no help with it. */
    public @Nullable String command(Row row) {
        if (!isConnected || isLiving(row) || !needsOperator(row)) {
            return null;
        }
        return hasMajority ? "grapevine forget " + row.name() : "grapevine recover";
    }

    /** Whom a node without a majority waits for, and what to do, in sentences. Null if it waits for nobody. */
    public @Nullable String outage() {
        if (isLost) {
            return "This node has lost its roster file, and waits for the other nodes of its cluster" + ADVICE;
        }
        List<String> names = rows.stream()
                .filter(row -> !hasMajority && command(row) != null)
                .map(Row::name)
                .toList();
        if (names.isEmpty()) {
            return null;
        }
        int more = names.size() - MAX_NAMED;
        String waiting = "This node waits for " + String.join(", ", more > 0 ? names.subList(0, MAX_NAMED) : names)
                + (more > 0 ? " and " + more + " more" : "");
        if (reformsByItself) {
            return waiting + ". All names are generated, so the living members form the majority after "
                    + Reformation.AFTER_NANOS / 1_000_000_000 + " s. No command is needed.";
        }
        return waiting + ADVICE;
    }

    /** The seats that {@code grapevine recover} gives up: none with a majority, and otherwise all unreachable ones. */
    public List<String> lostSeats() {
        return rows.stream()
                .filter(row -> isConnected && !hasMajority && row.isSeated() && !isLiving(row))
                .map(Row::name)
                .toList();
    }

    /** Whether all absences end without an operator. */
    public boolean healsByItself() {
        return hasMajority && rows.stream().allMatch(row -> command(row) == null);
    }

    private boolean needsOperator(Row row) {
        if (!hasMajority) {
            return row.counts() || row.isSeated() && missingCount() == 0;
        }
        boolean keepsItsVote =
                row.counts() && count(other -> other.isSeated() && !other.isForgotten()) <= Roster.MIN_SEATS;
        boolean staysAbsent = row.presence() == Presence.DISCONNECTED || row.mayHoldData() && !forgetsByItself;
        return !row.isForgotten() && (keepsItsVote || staysAbsent);
    }

    private long count(Predicate<Row> condition) {
        return rows.stream().filter(condition).count();
    }
}
