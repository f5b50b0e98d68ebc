package io.grapevine.mutants;

import java.util.List;

/** Mutants of the rules by which voters are replaced and groups are founded. */
final class VotersMutants {

    private static final String GENERATIONS = "strong/Generations.java";
    private static final String CHOICE = "strong/GroupChoice.java";
    private static final String RETURN = "votersThatReturnFromTheirDisksAfterARecoveryNeverAnswerAndKeepTheirTail";

    private VotersMutants() {}

    static List<Mutant> all() {
        return List.of(
                scenario("voters: a group is founded although a seed is missing", "seedsThatRestartBehindAPartitionFoundNoGroup")
                        .edit(GENERATIONS, "missing.addAll(peers.unknownSeeds(now));", ""),
                scenario("voters: the members of a cluster tell whether it is a pair", "threeNodesDoNotBecomeAPairWhileOneRestarts")
                        .edit(GENERATIONS, "Math.max(peers.clusterSize(), Math.max(view.voters().size(), view.members().size()))", "peers.clusterSize()"),
                scenario("voters: the old majority displaces a forced generation", "theOldMajorityJoinsAForcedGeneration")
                        .edit("strong/Group.java", "lineage == other.lineage && recoveredGeneration > other.recoveredGeneration", "false"),
                scenario("voters: stopping voters take the majority with them", "aNodeGoesOnWhenTheTwoOthersAreStopped")
                        .edit("strong/Autopilot.java", "(savesMajority || isScaledDown)", "isScaledDown"),
                rivals("voters: an empty group displaces one with writes", "aLoneVoterWithKeysOutlastsThreeVotersWithout")
                        .edit(CHOICE, "one.lineage() != other.lineage() && !other.isForced()", "false && !other.isForced()"),
                rivals("voters: a forgotten disk displaces a running group", "aForgottenDiskDoesNotDisplaceAGroupThatHasWrites")
                        .edit(CHOICE, "hasWitness(one)", "true"),
                rivals("voters: restarted voters answer without looking for the others", RETURN)
                        .edit(CHOICE, "return hasMetVoters && ", "return "),
                rivals("voters: the tail of an abandoned generation is dropped", RETURN)
                        .edit("strong/Fork.java", " && end.compareTo(position) <= 0", ""));
    }

    private static Mutant rivals(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.RivalGroupsScenario", method);
    }

    private static Mutant scenario(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.VotersScenario", method);
    }
}
