package io.grapevine.mutants;

import java.util.List;

/**
 * Mutants that no {@link Stories story} catches, each with the reason. They are listed so that nobody believes they are
 * covered.
 */
final class EquivalentMutants {

    /** @param reason why the mutant has no visible effect, or which other test covers it */
    record Reasoned(Mutant mutant, String reason) {}

    private EquivalentMutants() {}

    static List<Reasoned> all() {
        return List.of(
                new Reasoned(Mutant.of("a put does not rank itself above the write that it replaces", "")
                        .edit("crdt/OwnWrites.java", "            clock.observe(old.timestamp());\n", ""),
                        "no effect in a cluster: the replaced write is the node's own, or came in a message whose clock is not behind the"
                                + " entry's; it only matters when entries are loaded from elsewhere"),
                new Reasoned(Mutant.of("an entry is removed before the one that replaces it is added", "")
                        .edit("crdt/EntryStore.java", "        Entry old = keys.put(slots.add(entry), expected);\n",
                                "        Entry gone = keys.find(entry.keyHash(), entry);\n"
                                        + "        if (gone != null) {\n            keys.remove(gone);\n        }\n"
                                        + "        Entry old = keys.put(slots.add(entry), expected);\n        old = gone;\n"),
                        "the simulator has one thread, which reads between steps; KeyIndexTest reads while another thread writes"),
                new Reasoned(Mutant.of("an exchange takes an entry that the peer does not know any more for dead", "")
                        .edit("replication/repair/DigestExchange.java", "        wanted.removeAll(answer.unknown());\n",
                                "        wanted.removeAll(answer.unknown());\n        answer.unknown()"
                                        + ".forEach(dots -> deadThere.addAll(dots.origin(), dots.numbers()));\n"),
                        "no effect: a node loses an entry that it has listed only by shedding, and after shedding it completes no"
                                + " exchange (\"recent dots from before an entry was shed count as complete\")"),
                new Reasoned(Mutant.of("an aborted exchange starts again at once, not in the next interval", "")
                        .edit("replication/repair/AntiEntropy.java",
                                "                || peerState.comparisons.hasBegunWithin(now, settings.intervalNanos())) {",
                                "                || peerState.gone) {"),
                        "exchanges are started by a timer or a gossip message, one or two per interval: as many as before were"
                                + " counted when all deltas were lost"),
                new Reasoned(Mutant.of("a full node is a source node", "")
                        .edit("replication/repair/Readiness.java", "        if (evictor.isFull()) {\n            return \"full\";\n        }\n", ""),
                        "nodes bootstrap from ready members only, and a full node is not ready (\"a full node is ready\")"),
                new Reasoned(Mutant.of("nodes bootstrap from members that are not ready", "")
                        .edit("replication/repair/Readiness.java", "        return needsExchange() ? \"not ready\" : null;", "        return null;")
                        .edit("replication/repair/RepairTrigger.java", "if (requiredExchanges.isNeeded() && peerState.isReady() && bootstrapTries",
                                "if (requiredExchanges.isNeeded() && bootstrapTries"),
                        "costs a stream that may bring little: any part may be merged, and an exchange with a ready member is needed all the"
                                + " same (\"an exchange with a member that is not ready makes a node ready\")"),
                new Reasoned(Mutant.of("a suspect gets no last probes before it is marked dead", "")
                        .edit("membership/Membership.java", "                outbox.ping(suspect, outbox.nextSequence());\n"
                                        + "            }\n            called",
                                "                suspect.origin();\n            }\n            called"),
                        "one of several ways to receive a refutation; with five members and 30 % loss the others were enough"),
                new Reasoned(Mutant.of("session: a node behind the client sets its clock back", "")
                        .edit("node/SessionCheck.java", "Math.max(map.hlc().at(now), before == null ? 0 : before.clock())",
                                "map.hlc().last()"),
                        "all nodes follow the fastest clock, so none is behind for longer than a message takes"),
                new Reasoned(Mutant.of("on disk: a block of a file is loaded in one slice", "")
                        .edit("node/increments/SnapshotReplay.java", "ENTRIES_PER_SLICE = 256",
                                "ENTRIES_PER_SLICE = Integer.MAX_VALUE"),
                        "a block has what its writer read in one slice, 64 KiB, so some thousand entries at most (\"on disk: a file's"
                                + " entries are read under one lock\")"));
    }
}
