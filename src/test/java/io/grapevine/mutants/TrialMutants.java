package io.grapevine.mutants;

import java.util.List;

/** Mutants of the judges of {@code grapevine trial}, one for each: a judge that has become blind finds nothing, and nobody would notice. */
final class TrialMutants {

    private TrialMutants() {}

    private static Mutant of(String name, String test, String judge, String text, String replacement) {
        return Mutant.ofTest("trial: " + name, "tools.trial.JudgesTest", test).edit("tools/trial/" + judge + ".java", text, replacement);
    }

    static List<Mutant> all() {
        return List.of(
                of("any answer belongs to a command", "anAnswerOfAnotherClientIsFound", "OwnAnswers", "command.fits().test(reply)", "!reply.isError()"),
                of("whatever happens is allowed", "aCommandWithoutAnAnswerIsFound", "Troubles", "if (between(one.one, one.other, one.fromNanos, one.toNanos)) {",
                        "if (one.fromNanos != 0) {"),
                of("a node that does not answer is a fault", "aNodeThatDoesNotAnswerIsNoFault", "Troubles",
                        "if (between(one.one, one.other, one.fromNanos, one.toNanos)) {", "if (one.fromNanos == 0) {"),
                of("old values are seen", "anOldValueIsFound", "SeenEverywhere", "if (got.equals(expected) ||", "if (!got.isEmpty() ||"),
                of("old values stay", "aLostWriteIsFound", "NothingUndone", "got.equals(left.expected())", "!got.isEmpty()"),
                of("half a step is whole", "halfAStepIsFound", "WholeSteps", "if (!isWhole) {", "if (saw.isEmpty()) {"),
                of("jobs may go to nobody", "aJobForAWorkerThatIsGoneIsFound", "JobsForTheLiving", "if (!isThere) {", "if (goneNanos == 0) {"),
                of("jobs may be taken twice", "aJobThatIsTakenTwiceOrLostIsFound", "JobsOnce", "if (!isNew && (before == null ||", "if (!isNew && (before == null &&"),
                of("jobs may be lost", "aJobThatIsTakenTwiceOrLostIsFound", "JobsOnce", "missing.size() > jobs.unknown", "missing.size() > 99"),
                of("messages may be lost", "aMessageThatComesTwiceOrIsLostIsFound", "MessagesInOrder", "number > before + 1", "number > before + 9"),
                of("a lock may have two holders", "aSecondHolderIsFound", "OneHolder", "other.surelyUntilNanos - call.endedNanos() > 0", "other.surelyUntilNanos == 0"),
                of("a number may come twice", "aNumberThatComesTwiceIsFound", "SharedNumbers", "result == after", "result <= after"),
                of("a job may be in both lists", "aJobThatIsInBothListsOrInNoneIsFound", "SharedLists", "reply.equals(done.reply)", "reply.kind() == done.reply.kind()"),
                of("copies may be old", "aCopyThatIsTooOldIsFound", "CopiesInTime", "if (got < least) {", "if (got < 0) {"),
                of("functions may be old", "anOldOrLostFunctionIsFound", "LibrariesEverywhere", "version < known.number &&", "version == 0 &&"),
                of("a restore may miss keys", "aKeyThatARestoreHasNotBroughtBackIsFound", "RestoredKeys", "read.command().fits().test(got)", "!got.isError()"),
                of("nodes may differ", "differentNodesAreFound", "EqualNodes", "!difference.isEmpty()", "difference.length() > 99"));
    }
}
