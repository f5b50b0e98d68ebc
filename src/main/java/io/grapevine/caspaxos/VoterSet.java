package io.grapevine.caspaxos;

import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voters that decide together, at a time. Each set decides on the next one, in which one voter is replaced.
 *
 * @param era when the first set was founded, by the cluster's clock. A later era begins only after all voters were lost.
 * @param number 0 for the first set of an era
 * @param voters sorted by name
 * @param replaced the voter of the previous set whose place the same node took after its restart; null in the first set
 */
record VoterSet(long era, long number, List<Voter> voters, @Nullable Voter replaced) implements Decision, Comparable<VoterSet> {

    /** The first set needs all of them, and each message about a register names them. */
    public static final int MAX_VOTERS = 7;

    public VoterSet {
        if (number < 0 || number == 0 != (replaced == null) || voters.isEmpty()) {
            throw new IllegalArgumentException("no set of voters: " + number + " " + voters + " " + replaced);
        }
    }

    /** The next set, in which this run takes the place of the one with its name. */
    VoterSet with(Voter newcomer) {
        List<Voter> next = new ArrayList<>();
        Voter gone = null;
        for (Voter voter : voters) {
            boolean same = voter.name().equals(newcomer.name());
            gone = same ? voter : gone;
            next.add(same ? newcomer : voter);
        }
        return new VoterSet(era, number + 1, Collections.unmodifiableList(next), gone);
    }

    /** The voters of the set before this one. */
    List<Voter> previousVoters() {
        return replaced == null ? List.of() : with(replaced).voters;
    }

    /** How many of them have to agree. */
    public int majority() {
        return voters.size() / 2 + 1;
    }

    boolean has(Voter voter) {
        return voters.contains(voter);
    }

    boolean hasName(String name) {
        return voters.stream().anyMatch(voter -> voter.name().equals(name));
    }

    /** Whether this is the set before {@code other}, or an older one. */
    boolean isBefore(VoterSet other) {
        return compareTo(other) < 0;
    }

    /** Orders sets by time. Two different sets of one cluster never have the same place. */
    @Override
    public int compareTo(VoterSet other) {
        return era != other.era ? Long.compare(era, other.era) : Long.compare(number, other.number);
    }

    /** For logs, like {@code 3: grapevine-0@4f.., ...}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(number).append(':');
        for (Voter voter : voters) {
            text.append(' ').append(voter.name()).append('@').append(text(voter.origin()));
        }
        return text.toString();
    }

    private static String text(Origin origin) {
        return origin.toString().substring(0, 8);
    }
}
