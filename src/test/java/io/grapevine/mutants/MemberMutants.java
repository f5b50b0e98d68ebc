package io.grapevine.mutants;

import java.util.List;

/** Mutants of the membership protocol, as far as replication depends on it (docs/CONCEPTS.md, "Membership"). */
final class MemberMutants {

    private static final String SEEDS = "membership/Seeds.java";
    private static final String SUSPICION = "membership/Suspicion.java";
    private static final String NEWS = "membership/RecordMerger.java";
    private static final String MEMBERSHIP = "membership/Membership.java";

    private MemberMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.of("neither dead members nor silent seeds are contacted again", Nets.HEALED, "not found again")
                        .edit("membership/RestartWatch.java", "outbox.ping(member, outbox.nextSequence());", "")
                        .edit("membership/DeadMembers.java", "                outbox.ping(member, outbox.nextSequence());\n", "")
                        .edit(SEEDS, "        outbox.sendRecordAndPing(address, self.record(), sequence);",
                                "        if (!Deadlines.isDue(nowNanos, seed.slowNanos)) {\n"
                                        + "            outbox.sendRecordAndPing(address, self.record(), sequence);\n        }"),
                Mutant.of("dead members are not contacted if the other side has no seed", Nets.HEALED, "not found again").from(2)
                        .edit("membership/RestartWatch.java", "outbox.ping(member, outbox.nextSequence());", "")
                        .edit("membership/DeadMembers.java", "                outbox.ping(member, outbox.nextSequence());\n", ""),
                Mutant.of("members do not refute suspicions", Nets.FLAKY, "held dead", "false death", "suspect for long")
                        .edit("membership/LocalMember.java", "        if (!Precedence.overrides(record, heard)\n",
                                "        if (heard.incarnation() > 0\n                || !Precedence.overrides(record, heard)\n"),
                Mutant.of("a suspect is marked dead at once", Nets.FLAKY, "false death")
                        .edit(SUSPICION, "        return calls >= CALLS && Deadlines.isDue(nowNanos, nextNanos());",
                                "        return Deadlines.isDue(nowNanos, nextNanos());")
                        .edit(SUSPICION, "        if (calls < CALLS) {\n            return Deadlines",
                                "        if (calls < 0) {\n            return Deadlines")
                        .edit(SUSPICION, "        return Deadlines.later(Deadlines.after(startNanos, timeoutNanos),"
                                        + " Deadlines.after(lastCallNanos, graceNanos));",
                                "        return startNanos;"),
                Mutant.of("no indirect probes are sent", Nets.DEAF, "suspected")
                        .edit("membership/FailureDetector.java", "            outbox.send(helper.address(), new PingReq("
                                        + "probe.sequence, target.origin(), target.address()));\n", ""),
                Mutant.of("a node suspects others after its own pause", Nets.PAUSED, "false death", "suspected")
                        .edit(MEMBERSHIP, "        parts.suspicions.restart(nowNanos);\n        parts.detector.restart(nowNanos);\n", "")
                        .edit(MEMBERSHIP, "        if (next != Deadlines.NEVER && now.nanos() - next > settings.probeIntervalNanos()) {",
                                "        if (next == Deadlines.NEVER) {"),
                Mutant.of("failed probes are ignored", Nets.CRASHED, "not detected")
                        .edit("membership/FailureDetector.java", "                failed.add(probe.target);\n", ""),
                Mutant.ofTest("members of other regions have to answer as soon as near ones", "node.RegionsScenario", "nobodyIsSuspectedOverTheLongestLinks")
                        .edit("membership/FailureDetector.java", "        if (!isUntold && !member.record().isFarFrom(self.record())) {", "        if (self != null) {"),
                Mutant.of("a node leaves without notice", Nets.CRASHED, "leaving not noticed")
                        .edit(MEMBERSHIP, "        mode = Mode.LEAVING;\n        self.announce(MemberState.LEFT);\n"
                                        + "        parts.broadcasts.add(self.record());\n",
                                "        mode = Mode.SILENT;\n        if (mode == Mode.SILENT) {\n            return;\n        }\n"
                                        + "        parts.broadcasts.add(self.record());\n"),
                Mutant.of("a new node takes the name of a live member", Nets.NAMES, "name taken").from(25)
                        .edit(NEWS, "            boolean enters = switch (outcome) {\n                case REPLACE -> true;\n"
                                        + "                case IGNORE -> false;",
                                "            boolean enters = switch (outcome) {\n                case REPLACE -> true;\n"
                                        + "                case IGNORE -> true;")
                        .edit(NEWS, "                    yield false;", "                    yield true;"),
                Mutant.ofTest("suspicion does not shrink with confirmations", "membership.DetectionScenario",
                                "aCrashedMemberOfSixteenIsDeadWithinTenSeconds")
                        .edit(SUSPICION, "        timeoutNanos = timeoutNanos(confirmers.size(), needed, minNanos);\n        return true;",
                                "        return true;"),
                Mutant.ofTest("suspicion does not grow with the cluster", "membership.SuspicionTest",
                                "shortestTimeoutGrowsWithTheLogarithmOfTheMembers")
                        .edit(SUSPICION, "Math.max(LEAST_INTERVALS, MULTIPLIER * StrictMath.log10(members))", "LEAST_INTERVALS"),
                Mutant.ofTest("datagrams that waited during a pause are processed", "driver.NodeDriverTest",
                                "pauseIsHandledBeforeAnyOtherInput")
                        .edit("driver/NodeDriver.java", "counters.datagramsDiscarded.add(datagrams.discardWaiting());",
                                "counters.datagramsDiscarded.add(0);"),
                Mutant.ofTest("input read before a pause is processed after it", "driver.NodeDriverTest",
                                "inputFromBeforeAPauseIsDiscarded")
                        .edit("driver/NodeDriver.java", "            epoch++;\n", ""),
                Mutant.ofTest("time in which the machine was suspended does not count", "driver.NodeClockTest",
                                "suspensionsCountAtOnce")
                        .edit("driver/NodeClock.java", "            suspendedNanos += suspended;\n", ""),
                Mutant.ofTest("a replacement obeys the node that it has replaced", "membership.NameConflictScenario",
                                "aNodeThatWasCutOffDoesNotPushOutItsReplacement")
                        .edit("membership/MessageHandler.java", "? table.live().isEmpty()", "? true"),
                Mutant.ofTest("a replaced node without writes leaves at once", "node.HandOverScenario",
                                "aReplacedNodeHandsOverWhatIsWrittenAfterItsRefusal")
                        .edit("node/Node.java", "lifecycle.wasReady() || ", ""),
                Mutant.ofTest("a node with a wrong clock is admitted", "membership.ReturnScenario",
                                "newcomerWithAWrongClockIsRefused")
                        .edit("membership/MessageHandler.java", "RecordSource.clock(driftMillis, settings.maxClockDriftMillis());",
                                "RecordSource.clock(0, settings.maxClockDriftMillis());"),
                Mutant.ofTest("a node that does not send its clock is admitted", "node.WrongClockScenario", "unknownNodeWithoutAClockIsNotAdmitted")
                        .edit("membership/MessageHandler.java", "senderWallMillis <= 0 ? RecordSource.Clock.NOT_SHOWN : RecordSource.clock(", "RecordSource.clock("),
                Mutant.ofTest("whoever answers a probe is admitted", "node.ReusedAddressScenario",
                                "aNodeOfAnotherClusterJoinsNothing")
                        .edit("membership/Introductions.java", "remembered.wasSelf(ping.target());", "true;"),
                Mutant.ofTest("dead members are not forgotten after a day", "membership.ReturnScenario",
                                "goneMembersAreForgottenAfterADay")
                        .edit("membership/DeadMembers.java", "FORGET_NANOS = 24L *", "FORGET_NANOS = 2_400L *"),
                Mutant.ofTest("probe timeouts do not depend on the node's own health", "membership.LocalHealthTest",
                                "answersLowerTheScoreAndItIsBounded")
                        .edit("membership/LocalHealth.java", "return score + 1;", "return 1;"),
                Mutant.ofTest("of two records of an origin, the lower incarnation wins", "membership.PrecedenceTest",
                                "deathIsRefutedByAHigherIncarnation")
                        .edit("membership/Precedence.java", "return other.incarnation() > held.incarnation();",
                                "return other.incarnation() < held.incarnation();"));
    }
}
