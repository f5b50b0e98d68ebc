package io.grapevine.mutants;

import java.util.List;

/** Mutants of atomic keys: the rules that make them linearizable although voters restart without a disk. */
final class AtomicMutants {

    private static final String ACCEPTOR = "caspaxos/Acceptor.java";
    private static final String PROPOSAL = "caspaxos/Proposal.java";
    private static final String QUESTION = "caspaxos/Question.java";
    private static final String CHANGES = "caspaxos/VoterChanges.java";
    private static final String[] WRONG = {"not linearizable", "broken"};

    private AtomicMutants() {}

    private static Mutant of(String name) {
        return Mutant.of("atomic: " + name, Nets.ATOMIC, WRONG);
    }

    static List<Mutant> all() {
        return List.of(
                of("a restarted voter votes for its former run").from(386)
                        .edit(ACCEPTOR, "!set.has(self)", "!set.hasName(self.name())")
                        .edit(QUESTION, "!asked.contains(from)", "asked.stream().noneMatch(voter -> voter.name().equals(from.name()))"),
                of("a set of voters goes on after the next one was decided").from(192)
                        .edit(ACCEPTOR, "if (!known.isNewest(set)) {", "if (!known.isNewest(set) && known.isComplete()) {"),
                of("a register that was not carried over is empty")
                        .edit(PROPOSAL, "&& voters.number() > 0) {", "&& voters.number() < 0) {"),
                of("voters take their registers along without a vote").from(22)
                        .edit(ACCEPTOR, "computeIfAbsent(request.register(), any -> new Slot());", "computeIfAbsent(request.register(), any -> {\n"
                                + "            Slot copy = new Slot();\n            VoterSet old = votes.lowerKey(set);\n"
                                + "            Slot before = old == null || any == AtomicMessage.NEXT_SET ? null : votes.get(old).get(any);\n"
                                + "            if (before != null) {\n                copy.accepted = before.accepted;\n"
                                + "                copy.decision = before.decision;\n            }\n            return copy;\n        });"),
                of("a voter breaks its promise").from(14)
                        .edit(ACCEPTOR, "if (ballot.compareTo(promised) < 0) {", "if (ballot.compareTo(accepted) < 0) {"),
                of("an operation is done again without looking for the first attempt").from(3)
                        .edit(PROPOSAL, "Lineage lineage = attempt.lineage(voters, base);", "Lineage lineage = Lineage.NOT_INCLUDED;"),
                of("an operation that may still be done is refused").from(416)
                        .edit(PROPOSAL, "attempts.isEmpty() ? Outcome.UNAVAILABLE : Outcome.UNKNOWN", "Outcome.UNAVAILABLE"),
                of("a read believes one voter").from(2)
                        .edit(PROPOSAL, "if (agreed && !step.changed()) {", "if (!step.changed()) {"),
                // This engine no longer founds new voters, so registers that a majority has lost stay unavailable instead of coming back empty.
                Mutant.of("atomic: the next voter restarts before the registers were carried over", Nets.ATOMIC, "unavailable").from(7)
                        .edit(CHANGES, "set.has(context.self) && context.known.isComplete()", "!set.voters().isEmpty()"),
                of("the voters change again before the registers were carried over").from(38)
                        .edit(CHANGES, "if (!context.known.isComplete()) {", "if (!context.known.isComplete() && set.has(context.self)) {")
                        .edit(PROPOSAL, "boolean outdated = register == AtomicMessage.NEXT_SET && ", "boolean outdated = register < 0 && "),
                of("a sealed register is still used").edit("caspaxos/Register.java", "if (isSealed()) {", "if (changes < 0) {"),
                Mutant.of("atomic: a lock is taken over before its ttl has passed", Nets.ATOMIC, "held twice")
                        .edit("caspaxos/LockWatch.java", "Deadlines.isDue(now.nanos(), lock.expiryNanos)", "now.nanos() != lock.expiryNanos"));
    }
}
