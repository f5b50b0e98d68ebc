package io.grapevine.tools.trial;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys that all clients change in one part of the cluster's keys. For all threads. */
final class SharedKeys {

    /** What the keys hold, and how clients reach them. */
    enum Kind {
        NUMBERS("shared/", 0L),
        /** Two lists for each. */
        LISTS("lists/", SharedLists.Both.EMPTY),
        /** Texts that HTTP replaces conditionally. */
        VERSIONS("versions/", ""),
        /** Atomic keys that only HTTP has. */
        HTTP_NUMBERS("shared/", 0L);

        private final String folder;
        private final Object initial;

        Kind(String folder, Object initial) {
            this.folder = folder;
            this.initial = initial;
        }
    }

    private final String space;
    private final Kind kind;
    /** Those that were used before, the oldest first. */
    private final Deque<UsedKey> used = new ArrayDeque<>();
    private long made;
    private SharedKey current;

    private record UsedKey(SharedKey key, long untilNanos) {}

    SharedKeys(String space, Kind kind) {
        this.space = space;
        this.kind = kind;
        this.current = key();
    }

    private SharedKey key() {
        return new SharedKey(space + kind.folder + made, kind.initial, !isHttp());
    }

    /** Whether a key is one of {@link Kind#NUMBERS}. */
    static boolean isNumber(String key) {
        return key.contains("/" + Kind.NUMBERS.folder);
    }

    boolean isHttp() {
        return kind == Kind.HTTP_NUMBERS;
    }

    /** What a client does to them. */
    Workload workload(ClientContext client) {
        return switch (kind) {
            case NUMBERS, HTTP_NUMBERS -> new SharedNumbers(client, this);
            case LISTS -> new SharedLists(client, this);
            case VERSIONS -> new SharedVersions(client, this);
        };
    }

    /** Begins an operation, and returns its key. */
    synchronized SharedKey begin() {
        while (!current.begin()) {
            used.addLast(new UsedKey(current, System.nanoTime()));
            made++;
            current = key();
        }
        return current;
    }

    /** Returns a key to remove, on which no command can still be on its way; null if there is none. */
    synchronized @Nullable String takeUsed() {
        UsedKey oldest = used.peekFirst();
        if (oldest == null || !oldest.key.isComplete() || System.nanoTime() - oldest.untilNanos < LostKeys.SURELY_OVER_NANOS) {
            return null;
        }
        used.removeFirst();
        return oldest.key.name();
    }

    /** Judges what clients did to the last key. All have ended. */
    synchronized void judgeRest(OneOrder judge) {
        current.judge(judge);
    }

    /** The keys that may be there. */
    synchronized List<String> names() {
        return Stream.concat(used.stream().map(one -> one.key.name()), Stream.of(current.name())).toList();
    }
}
