package io.grapevine.node.atomic;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What has to hold for an operation to change a key.
 *
 * @param version the version that the key must have; used by {@link Kind#VERSION} only, else 0
 * @param test used by {@link Kind#TEST} only; null otherwise
 */
public record Condition(Kind kind, long version, @Nullable Predicate<@Nullable AtomicEntry> test) {

    /** The kinds of conditions. */
    public enum Kind {
        ANY,
        ABSENT,
        PRESENT,
        VERSION,
        TEST
    }

    public static final Condition ANY = new Condition(Kind.ANY, 0, null);
    /** The key does not exist: create-if-absent. */
    public static final Condition ABSENT = new Condition(Kind.ABSENT, 0, null);
    public static final Condition PRESENT = new Condition(Kind.PRESENT, 0, null);

    /** The key has exactly this version: compare-and-set. */
    public static Condition version(long version) {
        return new Condition(Kind.VERSION, version, null);
    }

    /** Any other condition. It gets null for a key that does not exist, runs under the node's lock, may run several times, and must not throw. */
    public static Condition test(Predicate<@Nullable AtomicEntry> test) {
        return new Condition(Kind.TEST, 0, test);
    }

    /** @param entry null if the key does not exist */
    public boolean holds(@Nullable AtomicEntry entry) {
        return switch (kind) {
            case ANY -> true;
            case ABSENT -> entry == null;
            case PRESENT -> entry != null;
            case VERSION -> entry != null && entry.version() == version;
            case TEST -> test != null && test.test(entry);
        };
    }
}
