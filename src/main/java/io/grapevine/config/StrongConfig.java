package io.grapevine.config;

import org.jspecify.annotations.Nullable;

/**
 * The {@code strong} section of the config: the Raft group behind strong keys, atomic keys and locks.
 *
 * @param initialNodes how many nodes, including this one, must be present to found the first Raft group with disks: 1 to 1,000.
 *     Default null: the named voters, or else the seeds.
 */
public record StrongConfig(@Nullable Integer initialNodes) {

    /** All fields at their defaults. */
    public static final StrongConfig DEFAULT = new StrongConfig(null);

    static final NumberRange INITIAL_NODES = new NumberRange(1, 1_000);

    public StrongConfig {
        if (initialNodes != null) {
            INITIAL_NODES.check("strong.initialNodes", initialNodes);
        }
    }
}
