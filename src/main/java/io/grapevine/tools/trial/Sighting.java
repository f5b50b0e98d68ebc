package io.grapevine.tools.trial;

import java.util.List;
import java.util.Set;

/**
 * What a node has shown of a {@link TrackedValue}, beside what it had to show.
 *
 * @param writers the nodes that have answered the writes to the key, among them the one that was read
 * @param sinceNanos when the first of these writes was sent
 * @param history the writes, for people
 */
record Sighting(String key, List<TestedNode> writers, long sinceNanos, String history, Call call,
        Set<Integer> expected, Set<Integer> found) {

    Sighting {
        writers = List.copyOf(writers);
    }

    boolean lacksElements() {
        return !found.containsAll(expected);
    }

    boolean hasOtherElements() {
        return !expected.containsAll(found);
    }

    /**
     * Runs a judgement later, unless the writers had trouble. Trouble of another node is no excuse: the writers have
     * seen all that happened to the key, and a node that has missed some of it must not change what they show.
     */
    void unlessExcused(Troubles troubles, Runnable judgement) {
        troubles.askLater(writers, sinceNanos, call.endedNanos(), () -> {
            if (!troubles.canLoseIfStrong(key, sinceNanos, call.endedNanos())) {
                judgement.run();
            }
        });
    }

    /**
     * As {@link #unlessExcused}, and also not if a cache was full meanwhile. A full node may evict a value, or drop it
     * before its removal and get it again from a node that has missed the removal.
     */
    void unlessExcusedOrFull(Troubles troubles, Runnable judgement) {
        unlessExcused(troubles, () -> {
            if (!troubles.wasFull(sinceNanos, call.endedNanos())) {
                judgement.run();
            }
        });
    }

    @Override
    public String toString() {
        return key + ": " + call.node() + " answered " + call.command().name() + " with " + call.reply()
                + ", where the elements " + expected + " should be. Before that: " + history;
    }
}
