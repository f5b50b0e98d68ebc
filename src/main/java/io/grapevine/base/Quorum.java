package io.grapevine.base;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which sets of members are enough to answer a request. This node is always part of the set. */
@FunctionalInterface
public interface Quorum {

    /** At least how many more members are needed besides this node and these peers; 0 if they are enough. */
    int missing(Set<String> peers);

    /** The names of the only members that count; null if all do. */
    default @Nullable Set<String> among() {
        return null;
    }

    /** Any so many members, this node included. */
    static Quorum of(int count) {
        return peers -> Math.max(0, count - 1 - peers.size());
    }

    /** So many members, which are this node and some with these names. */
    static Quorum of(int count, Set<String> among) {
        return new Quorum() {
            @Override
            public int missing(Set<String> peers) {
                return Math.max(
                        0,
                        count - 1 - (int) peers.stream().filter(among::contains).count());
            }

            @Override
            public Set<String> among() {
                return among;
            }
        };
    }
}
