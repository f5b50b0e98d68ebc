package io.grapevine.caspaxos;

import io.grapevine.base.Check;
import java.util.List;

/**
 * The settings of atomic keys. They have to be the same on all nodes.
 *
 * @param voters the names of the nodes that vote, sorted
 * @param registers how many registers there are: {@link Register#COUNT}, or fewer in a simulation
 * @param resendNanos after how long a request without an answer is sent again to a voter that is near. Also the longest pause after a conflict. Both
 *     are longer if voters are far away.
 * @param checkNanos how often a node checks whether the set of voters has to change, if the voters are near
 */
record AtomicSettings(List<String> voters, int registers, long resendNanos, long checkNanos) {

    public AtomicSettings {
        Check.that(voters.size() % 2 == 1 && voters.size() <= VoterSet.MAX_VOTERS && voters.stream().distinct().sorted().toList().equals(voters), "voters", voters,
                "an odd number of different names, at most " + VoterSet.MAX_VOTERS + ", sorted");
        Check.between("registers", registers, 1, Register.COUNT);
        Check.that(resendNanos > 0, "resendNanos", resendNanos, "more than 0");
        Check.that(checkNanos > 0, "checkNanos", checkNanos, "more than 0");
    }
}
