package io.grapevine.mutants;

import java.util.List;

/** Mutants that promise more copies than there are, or show a session what it has seen the end of (docs/CONSISTENCY.md). */
final class ConsistencyMutants {

    private static final String COPIES = "replication.send.CopyQueriesTest";
    private static final String SESSIONS = "node.SessionLaws";
    private static final String ANSWERED = "node.AnsweredWritesLaws";
    private static final String CHECK = "node/SessionCheck.java";

    private static final String FASTEST = "now.wallNanos() + Math.max(aheadNanos, aheadBeforeNanos)";
    private static final String OWN = "now.wallNanos()";

    private ConsistencyMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.ofTest("answers: a write is answered before the others have it", ANSWERED, "whatAClientDoesInTurnAtManyNodesStaysInThisOrder")
                        .edit("replication/send/ReplyWaits.java", "change.holdBack(wait);", "wait.end();"),
                Mutant.ofTest("answers: what comes late survives its removal", ANSWERED, "whatAClientDoesInTurnAtManyNodesStaysInThisOrder")
                        .edit("replication/LateWrites.java", "byName > timestamp ? byName : 0", "0"),
                Mutant.ofTest("answers: what comes late keeps its ttl", ANSWERED, "whatAClientDoesInTurnAtManyNodesStaysInThisOrder")
                        .edit("replication/LateWrites.java",
                                "writes.retouch(now, entry, change.touched, change.deadlineNanos);", ""),
                Mutant.ofTest("answers: no clock follows the fastest", ANSWERED, "whatAClientDoesInTurnAtManyNodesStaysInThisOrder")
                        .edit("crdt/HybridClock.java", FASTEST, OWN),
                Mutant.ofTest("acks: a remove counts where its number was seen", COPIES, "aRemoveIsHeldWhereTheEntryHasEndedNotWhereItsNumberWasSeen")
                        .edit("replication/send/CopyQuery.java", "ended ? state == OrMap.State.DEAD : ", ""),
                Mutant.ofTest("acks: any answer counts", COPIES, "aMemberThatDroppedTheEntryForLackOfMemoryDoesNotCount")
                        .edit("replication/send/CopyQuery.java", "state != OrMap.State.UNKNOWN", "true"),
                Mutant.ofTest("acks: the next run of a node need not have the write", COPIES,
                        "whoWaitsForTheLivingWaitsForThoseThatJoinAndForTheNextRunOfANode")
                        .edit("replication/send/CopyQuery.java", "!answered.contains(run) || ", ""),
                Mutant.ofTest("acks: who waits for the living waits for the dead", COPIES, "whoWaitsForTheLivingDoesNotWaitForAMemberThatDies")
                        .edit("replication/send/CopyQueries.java", "waiting.forEach(CopyQuery::checkLiving);", ""),
                Mutant.ofTest("acks: only the living make a majority", "node.ClusterSizeTest", "countsTheDeadAndNotThoseThatLeft")
                        .edit("node/ClusterSize.java", "!record.hasStopped()", "record.state().isLiving()"),
                Mutant.ofTest("majority: a member that has something newer agrees", "node.MajorityReadScenario", "aReadSeesWhatAMajorityHolds")
                        .edit("replication/MajorityReads.java", "version.leftNanos() > 0", "false"),
                Mutant.ofTest("majority: a member that knows of the end agrees", "node.MajorityReadScenario", "aReadSeesARemovalThatAMajorityHolds")
                        .edit("replication/MajorityReads.java", "new VersionState(dot, isDead,",
                                "new VersionState(dot, false,"),
                Mutant.ofTest("replies: a retry waits for nobody", "strong.sim.FreshnessLaws", "noUnmarkedAnswerIsOld")
                        .edit("replication/OutgoingWrites.java", "unchanged.add(now, key);", ""),
                Mutant.ofTest("session: a removal counts where its number was seen", SESSIONS, "aRemoveIsNotFollowedByAnOlderEntryThatANodeStillShows")
                        .edit(CHECK, ") && hasSurvived(now, shown.dot());", ");"),
                Mutant.ofTest("session: a removed entry may be shown again", SESSIONS, "sessionsThatHopBetweenNodesNeverSeeAnythingOlder")
                        .edit(CHECK, "return !seen.ended() || seen.isBefore(everywhereMillis());", "return true;"),
                Mutant.ofTest("session: an entry that was seen to expire stays refused", SESSIONS,
                                "aSessionThatSawAnEntryExpireIsServedAfterARenewalHasBroughtItBack")
                        .edit(CHECK, " || seen.isBefore(everywhereMillis());", ";"),
                Mutant.ofTest("session: what has not arrived counts as gone", SESSIONS, "sessionsThatHopBetweenNodesNeverSeeAnythingOlder")
                        .edit(CHECK, "return seen.ended() || known || isGoneEverywhere(now, seen.dot());", "return true;"),
                Mutant.ofTest("session: an entry with a lower timestamp never survived", SESSIONS, "aPutThatSurvivesTheRemoveIsShownThoughItsTimestampIsLower")
                        .edit(CHECK, "return doubt.count() == 1 && queries.isAnswered(doubt);", "return false;"),
                Mutant.ofTest("session: what the living hold is forgotten", SESSIONS, "whatAllMembersHoldFallsOutOfTheSession")
                        .edit(CHECK, "millis == 0 || isAnyAbsent() ? 0 : ", ""),
                Mutant.ofTest("session: what all had before a write is what they have now", SESSIONS,
                                "aTokenHasTheTimeOfTheFastestWallClock")
                        .edit("node/MessageRouter.java", "            map.hlc().observeWall(now, wallMillis, envelope.clock());\n", "")
                        .edit("crdt/HybridClock.java", FASTEST, OWN)
                        .edit(CHECK, "session.since(everywhereMillis)", "(everywhereMillis > 0 ? Session.EMPTY : session)"));
    }
}
