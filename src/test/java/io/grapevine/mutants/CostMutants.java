package io.grapevine.mutants;

import java.util.List;

/**
 * Mutants that leave the result correct but make it more expensive: digests that are computed anew, and work that is not cut
 * into slices (docs/CONCEPTS.md, "Anti-entropy repair" and "Slices").
 */
final class CostMutants {

    private static final String LOG = "crdt/OriginState.java";
    private static final String EVERYTHING = "crdt/FullStateScan.java";
    private static final String EVICTOR = "replication/eviction/Evictor.java";
    private static final String EXCHANGE = "replication/repair/DigestExchange.java";
    private static final String EXCHANGES = "replication.repair.DigestExchangeTest";
    private static final String LOGS = "crdt.OriginStateTest";
    private static final String READS_NO_OTHER = "aChangeReadsNoOtherEntryOrRange";
    private static final String TURN = "turn";

    private CostMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.ofTest("the digest is computed anew from all live entries", LOGS, READS_NO_OTHER)
                        .edit(LOG, "        return seen.sum() + live().sum();",
                                "        long[] sum = {seen.sum()};\n        live().visit(1, Long.MAX_VALUE, (number, slot) -> {\n"
                                        + "            Entry entry = slots.read(slot);\n"
                                        + "            sum[0] += entry.contentHash() + (entry.touch() == 0 ? 0 : touchHash(entry.contentHash(), entry.touch()));\n"
                                        + "            return true;\n        });\n"
                                        + "        return sum[0];"),
                Mutant.ofTest("the digest is computed anew from all seen ranges", LOGS, READS_NO_OTHER)
                        .edit("crdt/SeenNumbers.java", "        sum += hashes;", "        sum = blocks.stream().mapToLong(each -> sumOf(each.ranges)).sum();"),
                Mutant.ofTest("each gap moves all ranges behind it", "crdt.SeenNumbersTest", "aGapCostsLittleHoweverManyThereAre")
                        .edit("crdt/SeenNumbers.java", "MAX_RANGES = 512", "MAX_RANGES = Integer.MAX_VALUE"),
                Mutant.ofTest("the digest is computed anew from all origins", "crdt.OriginStatesTest", "aChangeReadsNoOtherOrigin")
                        .edit("crdt/OriginStates.java", "originState.markSeen(first, last));\n        digest.add(originState.digest() - before);",
                                "originState.markSeen(first, last));\n        digest.add(originStates.values().stream().mapToLong(OriginState::digest).sum() - digest.get());"),
                Mutant.of("all expired entries are removed in one slice", Nets.SLICED, TURN).from(5)
                        .edit("replication/expiry/ExpiryTurns.java", "advance(now, limit)", "advance(now, 1 << 30)"),
                Mutant.of("a node that is alone sheds all excess in one slice", Nets.SLICED, TURN).from(61)
                        .edit(EVICTOR, "i < VICTIMS_PER_SLICE && chargedBytes()", "i < Integer.MAX_VALUE && chargedBytes()"),
                Mutant.of("an eviction owner evicts its whole share in one slice", Nets.SLICED, TURN).from(7)
                        .edit(EVICTOR, "i < VICTIMS_PER_SLICE && shareLeftBytes", "i < Integer.MAX_VALUE && shareLeftBytes"),
                Mutant.of("a stream's frames are ten times as long", Nets.SLICED, TURN).from(3)
                        .edit("replication/receive/StreamServer.java", "FRAME_BYTES = 64 << 10", "FRAME_BYTES = 640 << 10"),
                Mutant.of("an exchange removes all dead entries in one slice", Nets.SLICED, TURN).from(4)
                        .edit(EXCHANGE, "deaths.next(now, budget.left(now))", "deaths.next(now, Integer.MAX_VALUE)"),
                Mutant.ofTest("a stream's dead entries are removed in one slice", "replication.repair.BootstrapTest",
                                "deathsAreAppliedASliceAtATime")
                        .edit("replication/repair/Bootstrap.java", "deaths.next(now, budget.left(now))", "deaths.next(now, Integer.MAX_VALUE)"),
                Mutant.ofTest("an exchange applies another slice of removals with every input",
                                "replication.repair.AntiEntropyTest", "allThatApplyDeathsDoOneSliceBetweenThemAMillisecond")
                        .edit("replication/common/WorkBudget.java", "nextNanos = now.nanos() + SLICE_NANOS;", "nextNanos = now.nanos();"),
                Mutant.ofTest("an exchange that waits to fetch is not resumed when the other has applied its removals", "replication.repair.AntiEntropyTest",
                                "whoWaitsToFetchBeginsAsSoonAsTheOtherHasAppliedItsDeaths")
                        .edit("replication/repair/AntiEntropy.java", "            exchange.onWakeup(now);\n            DigestExchange.Step step = exchange.step();",
                                "            DigestExchange.Step step = exchange.step();\n            exchange.onWakeup(now);"),
                Mutant.ofTest("asking for a slice delays those who wait for one", "replication.repair.BootstrapTest",
                                "deathsGoOnWhoeverElseAsksForASlice")
                        .edit("replication/common/WorkBudget.java", "            begun = false;\n",
                                "            begun = false;\n            nextNanos = Deadlines.NEVER;\n"),
                Mutant.ofTest("all that the peer lacks is queued in one slice", EXCHANGES,
                                "aWideRangeThatThePeerLacksIsPushedAsFarAsThereIsRoom")
                        .edit("replication/repair/DigestComparison.java", "int slice = budget.left(now) / WorkBudget.PUSH_WORK;", "int slice = Integer.MAX_VALUE / 4;"),
                Mutant.ofTest("even a few removals wait for the next wake-up", EXCHANGES,
                                "aFewDeathsAreAppliedInTheTurnInWhichTheLastEntryCame")
                        .edit(EXCHANGE, "            applyRemovals(now);\n        } else {", "            step = Step.APPLY_REMOVALS;\n        } else {"),
                Mutant.ofTest("all entries are read before the first is returned", "crdt.FullStateScanTest",
                                "returnsTheFirstEntryWithoutReadingAll")
                        .edit(EVERYTHING, "ENTRIES_PER_LOOK = 512", "ENTRIES_PER_LOOK = Integer.MAX_VALUE"),
                Mutant.ofTest("all entries written meanwhile are read in one slice", "crdt.FullStateScanTest",
                                "readsNewEntriesInSlicesToo")
                        .edit(EVERYTHING, "MAX_LAST = 8_192", "MAX_LAST = Integer.MAX_VALUE"),
                Mutant.ofTest("on disk: a file's entries are read under one lock", "disk.SnapshotTest", "entriesAreMergedInSlices")
                        .edit("disk/SnapshotWriter.java", "SLICE_BYTES = 64 << 10", "SLICE_BYTES = 64 << 20"),
                Mutant.ofTest("a client's scan reads everything in one slice", "cache.ScanTest",
                                "givesTheLockBackOnceASliceHasTakenItsTime")
                        .edit("cache/Scan.java", "SLICE_NANOS = 500_000", "SLICE_NANOS = Long.MAX_VALUE"));
    }
}
