package io.grapevine.mutants;

import java.util.List;

/** Mutants of strong keys, which their simulation has to catch. */
final class StrongMutants {

    private static final String JOURNAL = "strong/leader/Journal.java";
    private static final String NOT_LINEARIZABLE = "not linearizable";

    private StrongMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.of("strong: the leader answers before the commit", Nets.STRONG, NOT_LINEARIZABLE)
                        .edit(JOURNAL, "open.answers.add(answer);", "answer.run();"),
                Mutant.of("strong: a voter counts for a quorum before it has caught up", Nets.STRONG, NOT_LINEARIZABLE, "internal failure", "nodes differ")
                        .from(20)
                        .edit("strong/raft/RaftMember.java", "snapshot.getSnapshotIndex() > host.appliedIndex()", "false"),
                scenario("strong: restarted voters outvote the one that has the log", "twoRestartedVotersGetTheKeysOfTheThird")
                        .edit("strong/group/CensusTaker.java", "sorted(Comparator.comparing(Status::position)", "sorted(Comparator.comparing(Status::position).reversed()"),
                Mutant.of("strong: a deposed leader keeps its uncommitted writes", Nets.STRONG, NOT_LINEARIZABLE, "internal failure", "nodes differ")
                        .from(19)
                        .edit("strong/leader/Leader.java", "journal.rollBack(now);", ""),
                scenario("strong: a deposed leader catches up before it undoes its writes", "aDeposedLeaderUndoesItsWritesBeforeItCatchesUp")
                        .edit("strong/Replica.java", "!in.raft().isLeader() && (in.raft().needsFeed()", "(in.raft().needsFeed()"),
                scenario("strong: a learner keeps a leader without a quorum", "aLeaderThatOnlyALearnerAnswersMakesWayForANewGeneration")
                        .edit("strong/raft/RaftMember.java", "if (lacksQuorum()) {", "if (false) {"),
                Mutant.of("strong: replies are not remembered", Nets.STRONG, NOT_LINEARIZABLE)
                        .edit(JOURNAL, "open.rows.forEach(row -> row.write(out.u8(Effects.REPLY)));", ""),
                scenario("strong: the read lease outlasts an election", "aLeaderThatWakesFromAPauseAnswersNoOutdatedRead")
                        .edit(JOURNAL, "record.bornNanos() + RaftMember.LEASE_NANOS", "record.bornNanos() + 10 * RaftMember.LEASE_NANOS"),
                scenario("strong: event loops read after the lease has ended", "aLeaderThatWakesFromAPauseAnswersNoOutdatedRead")
                        .edit("crdt/ReadLease.java", "end != NONE && end - nowNanos > 0", "end != NONE"),
                scenario("strong: event loops read keys with uncommitted writes", "aReadUnderTheLeaseWaitsOnlyForTheWritesAndTheExpiryOfItsOwnKey")
                        .edit("crdt/ReadLease.java", "&& !uncommitted.has(key)", ""),
                powerCut("strong: a follower acknowledges entries before they are synced", "followersWithSlowDisksAcknowledgeNothingThatTheyCouldLose")
                        .edit("strong/raft/RaftSender.java", "isOfLeader ? storage.termMark() : storage.mark()", "storage.termMark()"),
                powerCut("strong: a leader counts its own entries before they are synced", "aLeaderWithASlowDiskDoesNotCountItself")
                        .edit("strong/raft/RaftScheduler.java", "if (!(task instanceof FlushTask)) {", "if (true) {"),
                powerCut("strong: a segment counts before its checkpoint is complete", "restartedVotersAcknowledgeNothingBeforeTheirCheckpoints")
                        .edit("strong/log/SegmentWriter.java", "if (of.hasBase && of.lastSynced != null", "if (of.lastSynced != null"),
                scenario("strong: a leader searches the end of a log one entry at a time", "failoverIsQuickAlthoughTheOtherVoterLagsByManyRecords")
                        .edit("strong/raft/RaftSender.java", "RaftCodec.expecting(failure, commitIndex.getAsLong() + 2)", "failure"),
                scenario("strong: a watched key that came and went counts as unchanged", "aTransactionAbortsIfAMissingKeyWasWrittenAndRemoved")
                        .edit(JOURNAL, "absences.onCreated(after.keyHash());", ""));
    }

    private static Mutant powerCut(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.PowerCutScenario", method);
    }

    private static Mutant scenario(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.StrongScenario", method);
    }
}
