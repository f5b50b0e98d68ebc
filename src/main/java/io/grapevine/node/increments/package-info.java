/**
 * Increments: the changes of the map since its snapshot, as small snapshots. This package makes and merges their
 * blocks, and {@code disk} keeps them in files.
 *
 * <h2>Why a snapshot and its increments restore the map</h2>
 *
 * An increment does not list operations. It states the present state of each dot that has changed: its entry and TTL,
 * dead, or unknown. <b>The last statement about a dot holds.</b> {@link IncrementWriter} reads the last changes of an
 * increment in the same step in which it takes them from the {@code ChangeTracker}. So the snapshot and any number of
 * whole increments describe the map exactly as it was at one moment: no dot is dead without its successor, and no
 * entry lacks the removals before it.
 *
 * <p>{@link SnapshotReplay} first surveys the increments for the last state of each dot. It then passes only the
 * entries that were there at that moment to the {@code SnapshotMerge}, each with its last TTL, as one snapshot of that
 * moment would. So a replaced entry takes no room, and an entry that was renewed is not taken for expired.
 *
 * <p>TTLs count by the writer's monotonic clock up to the last increment. Only the time since then is measured by the
 * wall clock, which may have been set while the node ran.
 */
@NullMarked
package io.grapevine.node.increments;

import org.jspecify.annotations.NullMarked;
