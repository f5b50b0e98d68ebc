package io.grapevine.types;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a sorted set in the order of their scores. Immutable.
 *
 * <p>A write does not need this order, so changes of a large one wait in a list until somebody reads it, or until there are many. Made together, they copy each node of the
 * tree once, and the processor fetches their leaves at the same time.
 */
final class ScoreOrder {

    /** A smaller tree is changed at once: it is in the processor's cache, and the list would add much to its memory. */
    static final int LEAST_MEMBERS = 4_096;
    static final int MAX_WAITING = 128;
    /** Up to so many changes, it is quicker to make them one by one. */
    private static final int FEW = 4;
    /** The change of a longer member does not wait: the list would keep memory that nobody counts. */
    private static final int MAX_MEMBER_BYTES = 256;

    private final @Nullable Tree<ScoredMember> tree;
    /** Null if none waits. */
    private final @Nullable Change latest;

    /** @param count how many wait, with this one */
    private record Change(ScoredMember member, boolean isGone, @Nullable Change earlier, int count) {}

    ScoreOrder(@Nullable Tree<ScoredMember> tree) {
        this(tree, null);
    }

    private ScoreOrder(@Nullable Tree<ScoredMember> tree, @Nullable Change latest) {
        this.tree = tree;
        this.latest = latest;
    }

    ScoreOrder with(ScoredMember member) {
        return changed(member, false);
    }

    ScoreOrder without(ScoredMember member) {
        return changed(member, true);
    }

    private ScoreOrder changed(ScoredMember member, boolean isGone) {
        Change change = new Change(member, isGone, latest, latest == null ? 1 : latest.count + 1);
        ScoreOrder changed = new ScoreOrder(tree, change);
        boolean waits = Tree.size(tree) >= LEAST_MEMBERS && change.count < MAX_WAITING && member.member().length <= MAX_MEMBER_BYTES;
        return waits ? changed : changed.applied();
    }

    /** The same order, in which no change waits. A caller that reads more than once should keep the result. */
    ScoreOrder applied() {
        return latest == null ? this : new ScoreOrder(tree());
    }

    /** The tree with all changes; null if there are no members. */
    @Nullable Tree<ScoredMember> tree() {
        Change last = latest;
        return last == null || last.count <= FEW ? oneByOne(last) : together(last);
    }

    private @Nullable Tree<ScoredMember> oneByOne(@Nullable Change last) {
        if (last == null) {
            return tree;
        }
        Tree<ScoredMember> before = oneByOne(last.earlier);
        return last.isGone ? Tree.remove(before, last.member) : Tree.packIfGrown(before, Tree.put(before, last.member));
    }

    private @Nullable Tree<ScoredMember> together(Change last) {
        List<Change> changes = new ArrayList<>(last.count);
        for (Change change = last; change != null; change = change.earlier) {
            changes.add(change);
        }
        // Of equal members, the latest change stays the first, and counts.
        changes.sort(Comparator.comparing(Change::member));
        TreeEdits<ScoredMember> edits = new TreeEdits<>(tree);
        ScoredMember before = null;
        for (Change change : changes) {
            if (before != null && change.member.compareTo(before) == 0) {
                continue;
            }
            before = change.member;
            if (change.isGone) {
                edits.remove(before);
            } else {
                edits.put(before);
            }
        }
        return edits.apply();
    }
}
