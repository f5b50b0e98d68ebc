package io.grapevine.ops.verify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An entry that something has changed behind Grapevine's back.
 *
 * @param key its text, from a node that is not among the {@code wrong} ones if there is any
 * @param version the write, which has never had but one value
 * @param copies what each member holds under this version
 * @param logged the SHA-256 of the value in the log of its writer; null if no log has it
 * @param wrong the members whose copy is not what was written, as far as anybody can tell
 * @param evidence what tells which copies are wrong
 */
public record Finding(String key, String version, List<Copy> copies, @Nullable String logged, List<String> wrong, Evidence evidence) {

    /**
     * An entry in the memory of a member.
     *
     * @param sha256 of the value, as it is now
     * @param changed whether key, type or value are not what the member has written or received
     */
    public record Copy(String node, String key, String sha256, boolean changed) {}

    /** What tells which copies are wrong, the strongest first. */
    public enum Evidence {
        /** The log of the node that has written the value. */
        LOG,
        /** The member's own digest, which was computed when the entry came. */
        DIGEST,
        /** Most members hold another value. */
        MAJORITY,
        /** The copies differ, and nothing tells which one is right. */
        NONE
    }

    /** Returns null if all copies are the same, and nothing says that they are wrong. */
    static @Nullable Finding of(String version, List<Copy> copies, @Nullable String logged) {
        if (copies.isEmpty()) {
            return null;
        }
        Map<String, Integer> counts = new HashMap<>();
        copies.forEach(copy -> counts.merge(copy.sha256, 1, Integer::sum));
        if (logged != null && (counts.size() > 1 || !counts.containsKey(logged))) {
            return of(version, copies, logged, copy -> copy.changed || !copy.sha256.equals(logged), Evidence.LOG);
        } else if (copies.stream().anyMatch(Copy::changed)) {
            return of(version, copies, logged, Copy::changed, Evidence.DIGEST);
        } else if (counts.size() == 1) {
            return null;
        }
        for (Map.Entry<String, Integer> each : counts.entrySet()) {
            if (2 * each.getValue() > copies.size()) {
                return of(version, copies, null, copy -> !copy.sha256.equals(each.getKey()), Evidence.MAJORITY);
            }
        }
        return of(version, copies, null, copy -> false, Evidence.NONE);
    }

    private static Finding of(String version, List<Copy> copies, @Nullable String logged, Predicate<Copy> isWrong, Evidence evidence) {
        Copy sound = copies.stream().filter(isWrong.negate()).findFirst().orElse(copies.get(0));
        return new Finding(sound.key, version, List.copyOf(copies), logged, copies.stream().filter(isWrong).map(Copy::node).toList(), evidence);
    }
}
