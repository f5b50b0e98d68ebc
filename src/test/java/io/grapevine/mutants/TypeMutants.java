package io.grapevine.mutants;

import java.util.List;

/** Mutants of values that merge. */
final class TypeMutants {

    private static final String CELL = "types/Cell.java";
    private static final String FIELD = "types/Field.java";
    private static final String FIELDS = "types/Fields.java";
    private static final String WRITERS = "types/Writers.java";
    private static final String READER = "types/ValueReader.java";

    private TypeMutants() {}

    private static Mutant ofHistory(String name) {
        return Mutant.ofTest("types: " + name, "types.KeyHistoryLaws", "noChangeIsLostOrDoubled");
    }

    private static Mutant ofWeeks(String name) {
        return Mutant.ofTest("types: " + name, "types.KeyHistoryLaws", "noIncrementIsLostOrDoubledInWeeks");
    }

    private static Mutant ofCopies(String name) {
        return Mutant.ofTest("types: " + name, "node.TypedHistoryLaws", "noIncrementIsLostOrDoubled");
    }

    private static Mutant ofMerge(String name) {
        return Mutant.ofTest("types: " + name, "types.TypedValueLaws", "anyOrderOfMergesGivesEqualBytes");
    }

    private static Mutant ofDamage(String name) {
        return Mutant.ofTest("types: " + name, "types.TypedValueLaws", "changedBytesAreRefusedOrEncodeAnotherValue");
    }

    static List<Mutant> all() {
        return List.of(
                ofHistory("a remove ends what it has not seen").edit(FIELD, "return seen.contains(newest) ? null : this;", "return null;"),
                ofHistory("a removed field comes back").edit(FIELD, "return seen.contains(newest) ? null : this;", "return this;"),
                ofHistory("of two increments at the same time, the later counts").edit(CELL, "if (cells.size() == 1) {", "if (!cells.isEmpty()) {"),
                ofHistory("what was added to an older text counts")
                        .edit(CELL, " && slot.since() > setAt", " && slot.since() > 0"),
                Mutant.ofTest("types: what was added after a remove is lost", "types.TypedValueTest", "whatIsAddedAfterARemoveCounts")
                        .edit(CELL, " && slot.since() > setAt", " && slot.since() < 0"),
                Mutant.ofTest("types: what is counted while another node adds up is lost", "types.TypedValueTest", "whatIsCountedWhileAnotherNodeAddsUpStays")
                        .edit(CELL, "isSum || sum.setter() == null", "sum.setter() == null"),
                Mutant.ofTest("types: what some nodes do not have yet is added up", "types.TypedValueTest", "aSlotThatHasJustChangedIsNotAddedUp")
                        .edit("types/EndedRuns.java", "slot.timestamp() > settled", "slot.timestamp() < 0"),
                Mutant.ofTest("types: a counter is compacted during a partition", "cache.OldValuesLaws",
                                "aCounterIsCompactedOnlyAfterALongPartitionHasHealed")
                        .edit("node/CompactionCheck.java", "timestamp - CounterValue.TOLERATED_ABSENCE", "0"),
                ofWeeks("a run goes on with a slot that others add up").edit("types/EndedRuns.java", " < DAY ? write", " > 0 ? write"),
                ofHistory("a writer goes on with a copy that lacks its last writes")
                        .edit(WRITERS, "(write.unbroken() || ids[place].since() == write.timestamp())", "ids[place].since() > 0"),
                ofHistory("a remove makes a broken copy count as unbroken")
                        .edit(FIELDS, "write.unbroken() ? writers : writers.with(write.newWriter(), write.timestamp())", "writers"),
                ofMerge("a merge forgets what the other copy contains")
                        .edit(WRITERS, "order >= 0 ? other.last[theirs] : 0", "order > 0 ? other.last[theirs] : 0"),
                ofMerge("cells stay in the order of their arrival").edit(FIELD, "left.sort(Cell.NEWEST_FIRST);", ""),
                ofDamage("padded numbers are accepted").edit("base/CheckedBytes.java", "next == 0 && shift > 0 || ", ""),
                ofDamage("fields may come in any order")
                        .edit(READER, "before.compareTo(field) >= 0", "before.compareTo(field) == 0"),
                ofDamage("cells may come in any order")
                        .edit(READER, "Cell.NEWEST_FIRST.compare(cell, next) >= 0", "Cell.NEWEST_FIRST.compare(cell, next) == 0"),
                ofDamage("slots may come in any order")
                        .edit(READER, "Slot.BY_ID.compare(slots.get(i - 1), slot) >= 0", "Slot.BY_ID.compare(slots.get(i - 1), slot) == 0"),
                Mutant.ofTest("types: writers may come in any order", "types.TypedValueTest", "refusesEncodedWritersOutOfOrder")
                        .edit(READER, "ids[i - 1].compareTo(ids[i]) >= 0", "ids[i - 1].compareTo(ids[i]) == 0"),
                ofCopies("each copy that arrives counts as complete")
                        .edit("crdt/EntryMerge.java", ": containsOwnWrites(version, rival, others, kills));",
                                ": version.keyLength() > 0);"),
                ofCopies("of two copies the later one stays")
                        .edit("crdt/ValueOrder.java", "return 0;",
                                "return Long.compare(one.timestamp(), other.timestamp());"),
                Mutant.ofTest("types: copies expire one by one", "crdt.SiblingsTest", "copiesExpireTogether")
                        .edit("crdt/Ttl.java", "extensionId(), laterDeadlineNanos);", "extensionId(), deadlineNanos);"),
                Mutant.ofTest("types: a merge looks at parts that both copies share", "types.ValueSizeTest", "changingOneItemOfManyCostsLittle")
                        .edit("types/TreeDifference.java", "if (mine == theirs) {", "if (mine == theirs && mine == null) {")
                        .edit("types/TreeDifference.java", "start = one.sameFirst(other);", "start = 0;")
                        .edit("types/TreeDifference.java", "end = one.sameLast(other, start);", "end = 0;"));
    }
}
