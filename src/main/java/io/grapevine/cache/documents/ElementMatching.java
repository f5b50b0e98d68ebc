package io.grapevine.cache.documents;

import io.grapevine.types.DocumentNode;
import io.grapevine.types.jsonpath.JsonKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds out what has become of each element of an array that a program has changed. An element that is changed in place also gets what other nodes write to it
 * at the same time, so two elements are matched only if they are clearly the same:
 *
 * <ol>
 * <li>Equal elements.
 * <li>Objects with an identity that no other element has: an id, else a name, else the first string, else the first number. If that is not unique, the next
 *     ones count, too. The identity of an array is its first element, if that is a string.
 * <li>Elements without an identity, such as numbers or the rows of a matrix, that stand at the same place between the same neighbours.
 * </ol>
 */
final class ElementMatching {

    static final int NONE = -1;

    /** An identity has at most so many members. */
    private static final int MAX_IDENTITY_MEMBERS = 4;
    /** Names of members that identify an object, the surest first. */
    private static final List<Pattern> IDENTIFYING = List.of(Pattern.compile("(?i)_?id"), Pattern.compile("(?i:key|sku|uuid)|.*(_id|Id|ID)"),
            Pattern.compile("(?i)name"));

    private final List<DocumentNode> before;
    private final List<DocumentNode> after;
    /** For each new element the index of the old one that it was, or {@link #NONE}. */
    private final int[] sources;
    private final boolean[] isMatched;
    /** For each new element, whether it stays at the place of its old one. The other matched ones have moved. */
    private final boolean[] stays;

    /** @param rank lower for members that are surer to identify their object */
    private record Candidate(int rank, String pathAndValue) {}

    ElementMatching(List<DocumentNode> before, List<DocumentNode> after) {
        this.before = before;
        this.after = after;
        sources = new int[after.size()];
        Arrays.fill(sources, NONE);
        isMatched = new boolean[before.size()];
        matchEqual(before.stream().map(ElementMatching::text).toList(), after.stream().map(ElementMatching::text).toList());
        matchIdentities();
        stays = longestIncreasing(sources);
        matchPlaces();
    }

    /** The index of the old element that a new one was; {@link #NONE} if it was added. */
    int source(int index) {
        return sources[index];
    }

    /** Whether a new element is an old one at its old place. */
    boolean stays(int index) {
        return stays[index];
    }

    private void match(int old, int index) {
        sources[index] = old;
        isMatched[old] = true;
    }

    private static String text(DocumentNode node) {
        return new String(node.json(), StandardCharsets.ISO_8859_1);
    }

    // ---- equal elements

    private void matchEqual(List<String> old, List<String> wanted) {
        int least = Math.min(old.size(), wanted.size());
        int first = 0;
        for (; first < least && old.get(first).equals(wanted.get(first)); first++) {
            match(first, first);
        }
        int last = 0;
        for (; last < least - first && old.get(old.size() - 1 - last).equals(wanted.get(wanted.size() - 1 - last)); last++) {
            match(old.size() - 1 - last, wanted.size() - 1 - last);
        }
        Map<String, Deque<Integer>> places = new HashMap<>();
        for (int i = first; i < old.size() - last; i++) {
            places.computeIfAbsent(old.get(i), any -> new ArrayDeque<>(1)).add(i);
        }
        int[] inTurn = new int[wanted.size() - last - first];
        int unmoved = 0;
        for (int i = 0; i < inTurn.length; i++) {
            Deque<Integer> equal = places.get(wanted.get(first + i));
            inTurn[i] = equal == null || equal.isEmpty() ? NONE : equal.remove();
            unmoved += old.size() == wanted.size() && old.get(first + i).equals(wanted.get(first + i)) ? 1 : 0;
        }
        // In an array with many equal elements, such as counts by the hour, the index tells which is which.
        boolean isByIndex = unmoved > 0 && unmoved >= count(longestIncreasing(inTurn))
                && before.stream().noneMatch(element -> element.kind() == JsonKind.OBJECT);
        for (int i = first; i < first + inTurn.length; i++) {
            int source = !isByIndex ? inTurn[i - first] : old.get(i).equals(wanted.get(i)) ? i : NONE;
            if (source != NONE) {
                match(source, i);
            }
        }
    }

    // ---- identities

    private void matchIdentities() {
        if (count(isMatched) == Math.min(before.size(), after.size())) {
            return;
        }
        List<List<String>> old = before.stream().map(ElementMatching::identity).toList();
        List<List<String>> wanted = after.stream().map(ElementMatching::identity).toList();
        for (int members = 1; members <= MAX_IDENTITY_MEMBERS; members++) {
            Map<List<String>, Integer> oldPlaces = uniquePlaces(old, members);
            uniquePlaces(wanted, members).forEach((identity, index) -> {
                int source = oldPlaces.getOrDefault(identity, NONE);
                if (source != NONE && index != NONE && !isMatched[source] && sources[index] == NONE) {
                    match(source, index);
                }
            });
        }
    }

    /** The index of the element with each identity of so many members; {@link #NONE} if there are several. */
    private static Map<List<String>, Integer> uniquePlaces(List<List<String>> identities, int members) {
        Map<List<String>, Integer> places = new HashMap<>();
        for (int i = 0; i < identities.size(); i++) {
            if (identities.get(i).size() >= members) {
                places.merge(identities.get(i).subList(0, members), i, (one, other) -> NONE);
            }
        }
        return places;
    }

    /** The members that may identify an element, the surest first; empty if there are none. */
    private static List<String> identity(DocumentNode element) {
        DocumentNode first = element.element(0);
        if (first != null && first.kind() == JsonKind.TEXT) {
            return List.of(text(first));
        }
        List<Candidate> candidates = new ArrayList<>();
        addCandidates(element, "", 0, candidates);
        candidates.sort(Comparator.comparingInt(Candidate::rank));
        List<String> sure = candidates.stream().filter(one -> one.rank != Integer.MAX_VALUE).limit(MAX_IDENTITY_MEMBERS).map(Candidate::pathAndValue).toList();
        return sure.isEmpty() && !candidates.isEmpty() ? List.of(candidates.get(0).pathAndValue) : sure;
    }

    /** Members of inner objects, such as the id of an item's seller, rank behind all strings further out. Other numbers than ids come last. */
    private static void addCandidates(DocumentNode object, String path, int depth, List<Candidate> candidates) {
        for (DocumentNode member : object.kind() == JsonKind.OBJECT ? object.children() : List.<DocumentNode>of()) {
            String name = new String(member.memberName(), StandardCharsets.ISO_8859_1);
            if (member.kind() == JsonKind.TEXT || member.kind() == JsonKind.NUMBER) {
                int rank = 0;
                while (rank < IDENTIFYING.size() && !IDENTIFYING.get(rank).matcher(name).matches()) {
                    rank++;
                }
                boolean isAmount = rank == IDENTIFYING.size() && member.kind() == JsonKind.NUMBER;
                candidates.add(new Candidate(isAmount ? Integer.MAX_VALUE : depth * (IDENTIFYING.size() + 1) + rank, path + name + '=' + text(member)));
            } else if (member.kind() == JsonKind.OBJECT) {
                addCandidates(member, path + name + '/', depth + 1, candidates);
            }
        }
    }

    // ---- places

    /** Looks at each stretch between two elements that stay. If it is as long as it was, elements without an identity are changed in place. */
    private void matchPlaces() {
        int from = 0;
        int oldFrom = 0;
        for (int end = 0; end <= after.size(); end++) {
            if (end < after.size() && !stays[end]) {
                continue;
            }
            int oldEnd = end == after.size() ? before.size() : sources[end];
            for (int i = 0; end - from == oldEnd - oldFrom && i < end - from; i++) {
                if (sources[from + i] == NONE && !isMatched[oldFrom + i] && isAnonymous(before.get(oldFrom + i)) && isAnonymous(after.get(from + i))) {
                    match(oldFrom + i, from + i);
                    stays[from + i] = true;
                }
            }
            from = end + 1;
            oldFrom = oldEnd + 1;
        }
    }

    private static boolean isAnonymous(DocumentNode element) {
        return identity(element).isEmpty();
    }

    // ---- order

    /** Chooses as many sources as possible that are in their old order (patience sorting). */
    private static boolean[] longestIncreasing(int[] sources) {
        int[] ends = new int[sources.length];
        int[] endSources = new int[sources.length];
        int[] previous = new int[sources.length];
        int length = 0;
        for (int i = 0; i < sources.length; i++) {
            if (sources[i] != NONE) {
                int pile = ~Arrays.binarySearch(endSources, 0, length, sources[i]);
                previous[i] = pile == 0 ? NONE : ends[pile - 1];
                ends[pile] = i;
                endSources[pile] = sources[i];
                length = Math.max(length, pile + 1);
            }
        }
        boolean[] isChosen = new boolean[sources.length];
        for (int i = length == 0 ? NONE : ends[length - 1]; i != NONE; i = previous[i]) {
            isChosen[i] = true;
        }
        return isChosen;
    }

    private static int count(boolean[] flags) {
        int count = 0;
        for (boolean flag : flags) {
            count += flag ? 1 : 0;
        }
        return count;
    }
}
