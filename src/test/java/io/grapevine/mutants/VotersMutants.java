package io.grapevine.mutants;

import java.util.List;

/** Mutants of the rules by which voters are replaced and groups are founded. */
final class VotersMutants {

    private static final String GENERATIONS = "strong/Generations.java";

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
                        .edit("strong/Autopilot.java", "(savesMajority || isScaledDown)", "isScaledDown"));
    }

    private static Mutant scenario(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.VotersScenario", method);
    }
}
