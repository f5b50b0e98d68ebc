package io.grapevine.mutants;

import java.util.List;
import java.util.Map;

/** Mutants of the map: dots, ranks, clocks, expiry, origins, and digests ("The map" in the package crdt). */
final class MapMutants {

    private static final String EXPIRY = "node.ExpiryScenario";
    private static final String MAP = "crdt/OrMap.java";
    private static final String WRITES = "crdt/OwnWrites.java";
    private static final String MERGE = "crdt/EntryMerge.java";
    private static final String LOG = "crdt/OriginState.java";
    private static final String ENTRIES = "crdt/EntryStore.java";
    private static final String ENTRY = "crdt/Entry.java";
    private static final String SLOTS = "store.EntrySlotsLaws";
    private static final String OBSERVE_ENTRY =
            "        map.hlc().observe(Math.max(version.timestamp(), version.touch()));\n";
    private static final String CLOCK = "crdt/HybridClock.java";

    /** Mutants that three replicas and three writes are enough to catch, with the seed of {@link Nets#SCOPE} that does. */
    static final Map<String, Integer> SEEN_IN_SMALL_SCOPE = Map.of(
            "a dead dot becomes live again when its entry arrives", 1,
            "rank is ignored: the last write to arrive wins", 1,
            "the replaced dot stays live", 1,
            "the digest leaves out the seen dots", 1,
            "seen dots are hashed as they came, not per range", 1,
            "an expired dot is unknown, not dead", 2,
            "a remove ends writes that it has not seen", 3);

    private MapMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.of("a dead dot becomes live again when its entry arrives", Nets.ROUGH, "dot states only move forward",
                                "nothing that ended", "nothing is given up", "diverged").from(2)
                        .edit(MERGE, "if (known == null && origins.state(dot) == State.DEAD) {",
                                "if (known == null && dot.number() < 0) {"),
                Mutant.of("rank is ignored: the last write to arrive wins", Nets.ROUGH, "nothing is given up", "a key that nobody removed",
                                "diverged", "lost")
                        .edit(MERGE, "!replacesRival && rival.outranks(version)) {",
                                "!replacesRival && rival.outranks(version) && version.timestamp() < 0) {"),
                Mutant.of("of two live dots, the lower becomes unknown, not dead", Nets.CALM, "stale", "repaired")
                        .edit(MERGE, "        OriginState originState = origins.markSeen(dot);\n\n",
                                "        Entry above = keys.find(keyHash, version);\n"
                                        + "        if (above != null && above != known && kills.stream().noneMatch(above::has)"
                                        + " && above.outranks(version)) {\n            return OrMap.Merge.DEAD;\n        }\n"
                                        + "        OriginState originState = origins.markSeen(dot);\n"),
                Mutant.of("the clock does not follow the senders' clocks", Nets.SKEWED, "lost", "nothing is given up",
                                "an acknowledged write")
                        .edit("node/MessageRouter.java", "            map.hlc().observeWall(now, wallMillis, envelope.clock());\n", "")
                        .edit("node/MessageRouter.java", "        map.hlc().observe(envelope.clock());\n", "")
                        .edit("replication/receive/DeltaReceiver.java", OBSERVE_ENTRY, ""),
                Mutant.of("the replaced dot stays live", Nets.ROUGH, "a key shows one entry", "diverged", "nothing that ended",
                                "failed", "nothing is shown", "nothing is gone before its ttl")
                        .edit(ENTRIES, "                origins.markDead(old);\n            }\n            onRemoved(old);\n            slots.free(old);",
                                "            }\n            onRemoved(old);"),
                Mutant.of("a remove takes no dot of its own", Nets.ROUGH, "nothing is given up")
                        .edit(WRITES, "        own.issueNumber();\n        Dot remove = own.latest();\n        entries.markDead(now, entry, cause, remove);\n"
                                        + "        onRemove(now, entry.kind(), entry::address, cause);\n"
                                        + "        return new MapChange(key, null, "
                                        + "entries.endExpired(now, key, List.of(dot, remove)), cause, null);",
                                "        entries.markDead(now, entry, cause, null);\n"
                                        + "        return new MapChange(key, null, List.of(dot), cause, null);"),
                Mutant.of("a remove ends writes that it has not seen", Nets.ROUGH, "nothing is given up", "a key that nobody removed",
                                "lost")
                        .edit(MERGE, "            died += mergeDeadDot(now, dot, cause, by) ? 1 : 0;",
                                "            for (long number = 1; number <= dot.number(); number++) {\n"
                                        + "                died += mergeDeadDot(now, new Dot(dot.origin(), number), cause, by) ? 1 : 0;\n            }"),
                Mutant.of("the deadline is sent instead of the time left", Nets.TTL, "nothing is shown after its ttl",
                                "nothing is gone before its ttl", "nothing is given up")
                        .edit(ENTRY, "return version(touch(), leftNanos(now.nanos()));",
                                "return VersionedEntry.of(dot(), timestamp(), touch(), expires() ? Math.max(0, deadlineNanos()) : VersionedEntry.FOREVER, content());"),
                Mutant.of("the time left is computed once, not for each message", Nets.TTL,
                                "nothing is shown after its ttl")
                        .edit(ENTRY, "return version(touch(), leftNanos(now.nanos()));",
                                "return VersionedEntry.of(dot(), timestamp(), touch(), originState().firstLeft.computeIfAbsent(this, any -> leftNanos(now.nanos())), content());")
                        .edit(LOG, "    private final long originHash;\n",
                                "    private final long originHash;\n    final java.util.Map<Entry, Long> firstLeft = new java.util.LinkedHashMap<>();\n"),
                Mutant.of("an expired entry is shown until the timer wheel removes it", Nets.TTL, "nothing is shown after its ttl",
                                "shown past its deadline")
                        .edit(MAP, "entry == null || entry.isHidden() || entry.isExpired(nowNanos)", "entry == null || entry.isHidden()"),
                Mutant.of("an expired dot is unknown, not dead", Nets.TTL, "dot states only move forward")
                        .edit(ENTRIES, "        } else {\n            expire(now, entry);",
                                "        } else {\n            markUnknown(entry);"),
                Mutant.of("a shed entry counts as dead", Nets.SMALL, "nothing is given up", "lost", "diverged").from(2)
                        .edit(ENTRIES, "        takeOut(entry);\n        origins.markUnknown(entry);",
                                "        takeOut(entry);\n        origins.markDead(entry);"),
                Mutant.of("the origin is derived from the name", Nets.RESTARTS, "no dot is issued twice", "failed")
                        .edit("node/NodeParts.java", "map = new OrMap(Origin.random(random),",
                                "map = new OrMap(new Origin(settings.name().hashCode() | 1L, 1),"),
                Mutant.of("no fencing after an unknown number of its own origin", Nets.FORGED, "not fenced").from(4)
                        .edit("crdt/OwnOrigin.java", "        if (number > issued && of.equals(origin)) {\n            fenced = true;\n        }",
                                ""),
                Mutant.of("no fencing after its own dot with other content", Nets.FORGED, "not fenced")
                        .edit(MERGE, "            own.onConflict(dot.origin());\n", ""),
                Mutant.of("of two entries with one dot, the first to arrive stays", Nets.FORGED, "not equal", "diverged").from(2)
                        .edit(MERGE, "return winsConflict(version, known) ? insert(now, version, kills, known) : Merge.KNOWN;", "return OrMap.Merge.KNOWN;"),
                Mutant.of("the digest leaves out key, content type and value", Nets.FORGED, "digests tell otherwise", "diverged").from(2)
                        .edit(LOG, "hash.hashStored(content.storedBlock()), largeHash", "0, largeHash"),
                Mutant.of("the digest leaves out the timestamp", Nets.FORGED, "digests tell otherwise", "diverged").from(3)
                        .edit(LOG, "hash.hash(originHash, number, timestamp)", "hash.hash(originHash, number, 0)"),
                Mutant.of("the digest leaves out the seen dots", Nets.ROUGH, "digests tell otherwise", "not equal", "diverged",
                                "replicas", "no write")
                        .edit(LOG, "        return seen.sum() + live().sum();", "        return live().sum();")
                        .edit(LOG, "        return seen.sum(first, last) + live().sum(first, last);", "        return live().sum(first, last);"),
                Mutant.of("seen dots are hashed as they came, not per range", Nets.ROUGH, "not equal", "diverged", "replicas")
                        .edit("crdt/SeenNumbers.java", "        count(blocks.get(at), hash.of(newFirst, newLast));", "        count(blocks.get(at), hash.of(first, last));"),
                Mutant.ofTest("the clock follows received entries, not the senders' clocks", "node.NodeTest",
                                "followsTheClocksOfMembersInEveryEnvelopeAndFrame")
                        .edit("node/MessageRouter.java", "        map.hlc().observe(envelope.clock());\n", "")
                        .edit(MAP, "        return merging.merge(now, version, kills);", "        clock.observe(version.timestamp());\n        return merging.merge(now, version, kills);"),
                Mutant.of("an expired entry keeps its memory until its key is written", Nets.EXPIRED, "memory")
                        .edit("node/Node.java", "        replication.expireDue(now);\n", "")
                        .edit("replication/Replication.java", "expiryTurns.nextWakeupNanos()", "Deadlines.NEVER"),
                Mutant.of("self-fencing is not reported", Nets.FORGED, "not fenced").from(4)
                        .edit("node/Node.java", "        events.add(new NodeEvent(NodeEvent.Level.ALARM, \"self-fenced\",",
                                "        new NodeEvent(NodeEvent.Level.ALARM, \"self-fenced\",")
                        .edit("node/Node.java", "continues under the new origin \" + fresh));", "continues under the new origin \" + fresh);"),
                Mutant.ofTest("no fencing after an unknown removed dot of its own origin", "node.NodeTest",
                                "unknownRemovedDotOfItsOwnOriginFencesTheNode")
                        .edit(MERGE, "        own.onArrival(dot.origin(), dot.number());\n        Entry entry = origins.entry(dot);\n",
                                "        Entry entry = origins.entry(dot);\n"),
                Mutant.of("all lower numbers count as seen", Nets.ROUGH, "nothing is given up", "lost")
                        .edit("crdt/OriginStates.java", "seenCount.add(originState.markSeen(first, last));",
                                "seenCount.add(originState.markSeen(1, last));"),
                Mutant.ofTest("of two writes with one timestamp, the last to arrive wins", "crdt.OrMapTest",
                                "ofTwoWritesWithOneTimestampTheHigherDotWins")
                        .edit(ENTRY, ": dot().compareTo(other.dot()) > 0;", ": false;"),
                Mutant.ofTest("writes at one instant have equal timestamps", "crdt.HybridClockTest", "alwaysIncreases")
                        .edit(CLOCK, "last = Math.max(last + 1, at(now));", "last = Math.max(last, at(now));"),
                Mutant.of("messages do not carry their sender's clock", Nets.SKEWED, "lost", "nothing is given up")
                        .edit("replication/receive/DeltaReceiver.java", OBSERVE_ENTRY, "")
                        .edit("node/MessageRouter.java", "            map.hlc().observeWall(now, wallMillis, envelope.clock());\n", "")
                        .edit("node/DatagramPacker.java",
                                "codec.datagram(version, map.self(), map.hlc().at(now), maxDatagramBytes)",
                                "codec.datagram(version, map.self(), 0, maxDatagramBytes)"),
                Mutant.of("the clock goes back if the wall clock is behind", Nets.ROUGH, "a put ranks above").from(21)
                        .edit(CLOCK, "last = Math.max(last + 1, at(now));", "last = wall(now, 0);"),
                Mutant.ofTest("an amended entry ranks like a put", "node.AmendmentsTest", "anOlderPutWinsAgainstAnotherTtl")
                        .edit(WRITES, "clock.amend(old.timestamp(), now.wallMillis())", "clock.tick(now)"),
                Mutant.ofTest("of two amended entries, the earlier wins", "node.AmendmentsTest", "theLaterTtlWins")
                        .edit(CLOCK, "timestamp + 1 + Math.max(0, wallMillis - (timestamp >>> FRACTION_BITS))", "timestamp + 1 + Math.max(0, (timestamp >>> FRACTION_BITS) + 10_000 - wallMillis)"),
                Mutant.ofTest("an amended entry brings back what was removed", "node.AmendmentsTest", "anotherTtlDoesNotBringBackWhatWasRemoved")
                        .edit("blobs/Amendments.java", "            entries.put(old.dot(), entry.dot());\n", ""),
                Mutant.ofTest("of two touches, the earlier stays", "crdt.TouchLaws", "theOrderOfTouchesMakesNoDifference")
                        .edit(MERGE, "return version.touch() > known.touch() ?", "return version.touch() != known.touch() ?"),
                Mutant.ofTest("touches of nodes that have just heard of each other have the same timestamp", "crdt.TouchLaws", "nodesAgreeOnTouchesInOneMillisecond")
                        .edit(CLOCK, "int step = random.nextInt(MAX_STEP);", "int step = 0;"),
                Mutant.ofTest("a touch of one copy is not meant for the others", "crdt.TouchLaws", "aTouchIsMeantForAllCopies")
                        .edit("crdt/Ttl.java", "touch > other.setAt(otherValue);", "touch < 0;"),
                Mutant.ofTest("an expired entry comes back without a later touch", "crdt.OrMapTest", "anExpiredEntryReturnsOnlyByALaterTouch")
                        .edit(MERGE, "return version.touch() > known.touch() ?", "return version.touch() >= known.touch() ?"),
                Mutant.ofTest("a remove leaves what has expired here", "crdt.TouchLaws", "aRemoveEndsWhatHasExpiredHere")
                        .edit(WRITES, "return removeExpired(now, key);", "return null;"),
                Mutant.ofTest("an expired dot is dead at once", "node.TouchScenario", "aTouchedEntryOutlivesACutThatIsLongerThanItsTtl")
                        .edit("crdt/ExpiredEntries.java", "return !entry.isLocal() &&", "return entry.isLocal() &&"),
                Mutant.ofTest("lapsed dots die while a member is cut off", "node.TouchScenario",
                                "aTouchedEntryOutlivesACutThatIsLongerThanItsTtl")
                        .edit("replication/expiry/ExpiryHorizon.java", "return isAnyAbsent() && ", "return false && "),
                Mutant.ofTest("lapsed dots die before the exchanges of their round", "node.RenewalLaws", "aSilentMemberDelaysTheEndOfExpiredEntries")
                        .edit("replication/expiry/ExpiryRounds.java", "step != Step.IDLE && pending.isEmpty()", "step != Step.IDLE"),
                Mutant.ofTest("members draw their touches from the same timestamps", "node.TouchScenario",
                                "allNodesAgreeWhichOfSimultaneousTouchesWins")
                        .edit(CLOCK, "int stride = own.memberCount() | 1;", "int stride = 1;"),
                Mutant.ofTest("an absent member holds all later writes", "node.RenewalLaws", "aMemberThatNeverReturnsHoldsNoLaterWrites")
                        .edit("replication/expiry/ExpiryHorizon.java", "numbers.getOrDefault(dot.origin(), Long.MAX_VALUE)",
                                "Long.MAX_VALUE"),
                Mutant.ofTest("a new node ends lapsed dots from before its start", "node.RenewalLaws", "aNewNodeLeavesOldEntriesToTheMembersThatKnowWhoIsAbsent")
                        .edit("roster/RosterView.java", "if (isAbsent(row)) {",
                                "if (isAbsent(row) && membership.recordCount() > membership.peerCount()) {"),
                Mutant.ofTest("a lapsed entry returns without a later touch", "node.RenewalLaws", "anEntryWhoseTtlWasShortenedDoesNotReturn")
                        .edit(MERGE, "if (version.touch() > lastTouch", "if (version.touch() != lastTouch"),
                Mutant.ofTest("a write leaves the lapsed dots of its key", "node.RenewalLaws", "aRemovalAfterTheLocalExpiryWinsAgainstRenewals")
                        .edit(ENTRIES, " || origins.lapsed().records().has(keyHash)", ""),
                Mutant.ofTest("a new value gives its TTL to the expired one of the same run", "cache.RenewedAndWrittenLaws", "aRateLimitBeginsEachWindowAtZero")
                        .edit("base/ValueId.java", " && !Collections.disjoint(beginnings, other.beginnings)", ""),
                Mutant.ofTest("a value that began after the expiry renews the old one", "cache.SuccessiveValuesScenario",
                                "anAdditionToARemovedValueAndTheNextValueKeepTheirOwnTtls")
                        .edit("base/ValueId.java", " && !Collections.disjoint(beginnings, other.beginnings)", ""),
                Mutant.ofTest("the value after a removal continues the removed one", "cache.SuccessiveValuesScenario",
                                "anAdditionToARemovedValueAndTheNextValueKeepTheirOwnTtls")
                        .edit("cache/TypedValues.java", "isNew ? List.of() : found,", "found,"),
                Mutant.ofTest("expired entries are kept for ever", "crdt.OrMapTest",
                                "anExpiredEntryLapsesAfterAWhileAndDiesAfterARound")
                        .edit("crdt/ExpiredEntries.java", " || Deadlines.isDue(now.nanos(), nextNanos())", ""),
                Mutant.ofTest("an expiry is confirmed while a peer still shows the entry", EXPIRY,
                                "anEntryThatOnePeerStillShowsCanBeRenewedThere")
                        .edit(LOG, "isExpired ? 1 : 0", "isExpired ? 1 : 1")
                        .edit("crdt/MapExpiry.java", "Entry entry = expiredEntry(now, dot);\n        if (entry != null) {",
                                "Entry entry = origins.entry(dot);\n        if (entry != null) {"),
                Mutant.ofTest("an expiry is confirmed for an absent member", EXPIRY, "noTimeoutConfirmsAnExpiry")
                        .edit("crdt/MapExpiry.java", "if (absent.mayHave(dot)) {", "if (dot.number() < 0) {"),
                Mutant.ofTest("equal tags prove equal touches", EXPIRY, "aNodeHasEachMissedRenewalWhenItIsReady")
                        .edit("replication/common/TouchRequest.java", "sum[0] == answer.sum()", "sum.length == 1"),
                Mutant.ofTest("live entries are evicted for expired ones", EXPIRY, "expiredEntriesMakeRoomFirst")
                        .edit("crdt/MapExpiry.java", "weightBytes() > maxBytes &&", "weightBytes() < 0 &&"),
                Mutant.ofTest("each node frees expired entries by itself", EXPIRY,
                                "allNodesFreeExpiredEntriesTogetherWithinSeconds")
                        .edit("replication/expiry/ExpiryPeers.java", "peers.size() > 0 &&", "peers.size() < 0 &&"),
                Mutant.ofTest("the digest leaves out touches", "node.TouchScenario", "aRepairBringsAMissedTouch")
                        .edit(LOG, "return hash.hash(contentHash, touch, LIVE);", "return touch - touch;"),
                Mutant.ofTest("a touch sends the value", "node.TouchScenario", "aTouchSendsNoValue")
                        .edit("replication/send/DeltaItems.java", "if (change.isTouch && change.kills.isEmpty()", "if (change.tries < 0 && change.kills.isEmpty()"),
                Mutant.ofTest("dead dots keep nodes of the digest tree", "crdt.OriginStateTest",
                                "deadDotsTakeNoMemoryButARange")
                        .edit("store/DigestTree.java", "return inner.childCount == 0 ? null : node;", "return inner.childCount < 0 ? null : node;"),
                Mutant.ofTest("a returning entry is added to the digest tree twice", "crdt.OriginStateTest",
                                "digestsAreRightAfterDotsDieAndReturn")
                        .edit("store/DigestTree.java", "if (!isAt(place, number)) {", "if (!isAt(place, number) || entries[place] == NONE) {"),
                Mutant.ofTest("a slot is reused without a new version", SLOTS, "aReaderNeverSeesHalfAnEntryAndNeverMissesOne")
                        .edit("store/EntrySlots.java", "versions[index] + 1", "versions[index]"),
                Mutant.ofTest("the expiry wheel does not follow an entry that moves", SLOTS, "entriesThatMoveStayInAllIndexes")
                        .edit(ENTRIES, "        wheel.onMoved(to);\n", ""),
                Mutant.ofTest("sparse pages are kept", SLOTS, "memoryPassesFromOneSizeToAnother")
                        .edit("store/EntrySlots.java", "MOVES_PER_FREE = 3", "MOVES_PER_FREE = 0"));
    }
}
