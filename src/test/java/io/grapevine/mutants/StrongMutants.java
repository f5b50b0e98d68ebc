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
                        .from(133)
                        .edit("strong/raft/RaftMember.java", "snapshot.getSnapshotIndex() > host.appliedIndex()", "false"),
                scenario("strong: restarted voters outvote the one that has the log", "twoRestartedVotersGetTheKeysOfTheThird")
                        .edit("strong/group/CensusTaker.java", "sorted(Comparator.comparing(Status::position)", "sorted(Comparator.comparing(Status::position).reversed()"),
                Mutant.of("strong: a deposed leader keeps its uncommitted writes", Nets.STRONG, NOT_LINEARIZABLE, "internal failure", "nodes differ")
                        .from(94)
                        .edit("strong/leader/Leader.java", "journal.rollBack(now);", ""),
                Mutant.ofTest("strong: a replay ends keys that are merged again", "redis.DroppedPrefixTest", "keysThatAreMergedAgainOutliveRestarts")
                        .edit("node/strong/StrongEntries.java", "store.markUnknown(merged.dot());", ""),
                Mutant.ofTest("strong: a barrier ends entries that were withheld after it",
                                "node.strong.LateStrongRecordsTest",
                                "endTheMergedEntriesThatWereWithheldBeforeTheNodeCaughtUp")
                        .edit("node/strong/WithheldEntries.java", "next.serial <= serial", "true"),
                Mutant.ofTest("strong: a lease ends withheld entries", "strong.sim.PrefixChangeLaws",
                                "aNodeEndsAWithheldEntryOnlyAfterANewCommit")
                        .edit("strong/PrefixTransition.java", "Kind.QUORUM_BARRIER", "Kind.REPEATABLE"),
                Mutant.of("strong: a follower reads without a read index", Nets.STRONG, NOT_LINEARIZABLE)
                        .from(2)
                        .edit("strong/FollowerReads.java", "waiting.add(read);", "read.onIndex(true);"),
                Mutant.ofTest("strong: a follower expires hash fields by its own clock", "strong.sim.LoadScenario", "aFollowerLeavesExpiryToTheLeader")
                        .edit("cache/strong/StrongKeys.java", "return !needsLeader;", "return true;"),
                Mutant.ofTest("strong: a long command silences a node", "strong.sim.LoadScenario", "aLongCommandOnAnyNodeCausesNoElection")
                        .edit("strong/wire/Heartbeats.java", "unchangedPeriods >= LATE_PERIODS &&", "false &&"),
                Mutant.ofTest("strong: a long answer of the feed is repeated in transit", "strong.sim.LoadScenario", "aLargeRecordReachesANodeWithoutAVoteOnce")
                        .edit("strong/group/FeedServer.java", "&& mailbox.isLongInTransit(from)", "&& false"),
                scenario("strong: a deposed leader catches up before it undoes its writes", "aDeposedLeaderUndoesItsWritesBeforeItCatchesUp")
                        .edit("strong/Replica.java", "!in.raft().isLeader() && (in.raft().needsFeed()", "(in.raft().needsFeed()"),
                scenario("strong: a learner keeps a leader without a quorum", "aLeaderThatOnlyALearnerAnswersMakesWayForANewGeneration")
                        .edit("strong/raft/RaftMember.java", "if (lacksQuorum()) {", "if (false) {"),
                Mutant.of("strong: replies are not remembered", Nets.STRONG, NOT_LINEARIZABLE)
                        .from(8)
                        .edit(JOURNAL, "open.rows.forEach(row -> row.write(out.u8(Effects.REPLY)));", ""),
                scenario("strong: the read lease outlasts an election", "aLeaderThatWakesFromAPauseAnswersNoOutdatedRead")
                        .edit(JOURNAL, "record.bornNanos() + RaftMember.LEASE_NANOS", "record.bornNanos() + 10 * RaftMember.LEASE_NANOS"),
                scenario("strong: event loops read after the lease has ended", "aLeaderThatWakesFromAPauseAnswersNoOutdatedRead")
                        .edit("node/strong/ReadLease.java", "end != NONE && end - nowNanos > 0", "end != NONE"),
                scenario("strong: event loops read keys with uncommitted writes", "aReadUnderTheLeaseWaitsOnlyForTheWritesAndTheExpiryOfItsOwnKey")
                        .edit("node/strong/ReadLease.java", "&& !uncommitted.has(key)", ""),
                powerCut("strong: a follower acknowledges entries before they are synced", "followersWithSlowDisksAcknowledgeNothingThatTheyCouldLose")
                        .edit("strong/raft/RaftSender.java", "isOfLeader ? storage.termMark() : storage.mark()", "storage.termMark()"),
                powerCut("strong: a leader counts its own entries before they are synced", "aLeaderWithASlowDiskDoesNotCountItself")
                        .edit("strong/raft/RaftScheduler.java", "if (!(task instanceof FlushTask)) {", "if (true) {"),
                powerCut("strong: a segment counts before its checkpoint is complete", "votersWhoseLogsHaveFailedAcknowledgeNothingBeforeTheirCheckpoints")
                        .edit("strong/log/SegmentWriter.java", "if (of.hasBase && of.lastSynced != null", "if (of.lastSynced != null"),
                powerCut("strong: a restart continues a log whose sync has failed", "aRestartedVoterDoesNotTrustABatchWhoseSyncHasFailed")
                        .edit("strong/log/LogRecovery.java", "last.lastOffset(), last.endOffset()", "last.endOffset(), last.endOffset()"),
                powerCut("strong: no checkpoint makes an orderly stop obsolete", "anOrderlyStopDoesNotVouchForTheNextRunOfARelaxedVoter")
                        .edit("strong/log/DurableLog.java", " || settings.isRelaxed() && followsOrderlyStop", ""),
                powerCut("strong: a log is relaxed right after an orderly stop", "relaxedVotersLoseNothingWhileTheirFilesStillShowAnOrderlyStop")
                        .edit("strong/log/DurableLog.java", " && !followsOrderlyStop", ""),
                violating("strong: heartbeats queue behind large replies", "LoadScenario", "largeRepliesThroughFollowersCauseNoElection", "needless election")
                        .edit("strong/wire/Mailbox.java", "return begin(peer(to), kind, kind.lane());",
                                "return begin(peer(to), kind, Lane.LOG);")
                        .edit("strong/wire/Mailbox.java", "> LONG_BYTES ? Lane.BULK : Lane.LOG", "> LONG_BYTES ? Lane.LOG : Lane.LOG"),
                violating("strong: a restarted voter needs a checkpoint, and catches up only from memory", "CatchUpScenario",
                        "aRestartedVoterWithASlowDiskFetchesOnlyWhatItHasMissed", "repeated state transfer")
                        .edit("strong/log/LogRecovery.java", "damage == null ? prepareContinuation(check) : null", "null")
                        .edit("strong/log/DurableLog.java", "segment() != null && history.read(afterIndex, onRead)", "false")
                        .edit("strong/group/FeedServer.java", "follower.backlog = new TransferBacklog(state.index(), now.nanos());", "")
                        .edit("strong/Replica.java", " || follower.isBehind() || !log.isInUse()", ""),
                Mutant.ofTest("strong: writers outrun a state transfer", "strong.sim.CatchUpScenario", "aTransferEndsAlthoughClientsWriteFaster")
                        .edit("strong/group/TransferBacklog.java", "creditBytes < 0 &&", "false &&"),
                Mutant.ofTest("strong: the log outgrows a checkpoint on a full disk", "strong.sim.SmallDiskScenario", "checkpointsKeepUpWithWritersOnFullDisks")
                        .edit("strong/log/DurableLog.java", "&& segment.addedBytes() > unthrottledBytes", "&& false && segment.addedBytes() > unthrottledBytes"),
                scenario("strong: a leader searches the end of a log one entry at a time", "failoverIsQuickAlthoughTheOtherVoterLagsByManyRecords")
                        .edit("strong/raft/RaftSender.java", "RaftCodec.expecting(failure, commitIndex.getAsLong() + 2)", "failure"),
                scenario("strong: a watched key that came and went counts as unchanged", "aTransactionAbortsIfAMissingKeyWasWrittenAndRemoved")
                        .edit(JOURNAL, "absences.onCreated(after.keyHash());", ""));
    }

    /** A mutant that counts as caught only if the scenario reports a violation of this rule. */
    private static Mutant violating(String name, String scenario, String method, String rule) {
        return Mutant.of(name, Nets.test("strong.sim." + scenario, method), Nets.TOLD_BY_TEST + ": java.lang.AssertionError: seed 1: " + rule);
    }

    private static Mutant powerCut(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.PowerCutScenario", method);
    }

    private static Mutant scenario(String name, String method) {
        return Mutant.ofTest(name, "strong.sim.StrongScenario", method);
    }
}
