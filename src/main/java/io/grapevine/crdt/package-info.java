/**
 * The replicated map, an observed-remove map (OR-Map). Each write has a dot, which is unknown, live or dead; replicas merge dot by dot and keep the
 * later state (docs/CONCEPTS.md, "The map"). One thread at a time may write; other threads may call only what is documented as thread-safe.
 *
 * <p>A dot that was seen and is not live is dead. So whoever sends or stores the seen dots notes them before the first entry, and whoever gets them uses them only once all
 * entries have arrived.
 *
 * <h2>Reading order</h2>
 * The class comment of {@link io.grapevine.crdt.OrMap} says how this map differs from those of the papers. Its methods mostly delegate, so read these next:
 *
 * <ol>
 * <li><b>Dots and rank.</b> {@code Dot} names a write, and {@code HybridClock} gives it a timestamp. {@code Entry} is a write on this replica, and {@code
 *     VersionedEntry} is the same write in a message.
 * <li><b>The causal context.</b> {@code OriginState} has the numbers that were seen of one origin, and which of them are live. {@code OriginStates} has all origins, and
 *     the digest.
 * <li><b>The dot store.</b> {@code EntryStore} changes the state of a dot: read {@code install}, {@code markDead} and {@code markUnknown}.
 * <li><b>Local writes.</b> {@code OwnOrigin} issues dots. {@code OwnWrites} puts and removes, and returns the delta, a {@code MapChange}.
 * <li><b>The merge.</b> {@code EntryMerge} takes in deltas and dead dots. {@code Siblings} says which entries of a key stand beside each other, and which replace each other.
 *     {@code TtlMerge} says which of them share a TTL.
 * <li><b>Expiry of dots.</b> An expired entry passes from {@code ExpiredEntries} to {@code LapsedDots}, perhaps by way of {@code RetainedVersions}, because another replica
 *     may have renewed it.
 * </ol>
 *
 * <p>The rest can wait:
 *
 * <ul>
 * <li>Anti-entropy and snapshots read the state through {@code DotView} and {@code FullStateScan}, and merge it with {@code DeadDotMerge} and {@code SnapshotMerge}.
 * <li>{@code LocalOverlay} and {@code StagedEntries} have entries without a dot. {@code RemovalLog} and the observers report what has changed.
 * <li>Pages, indexes, key orders and eviction are in the package {@code store}, below this one.
 * <li>Strong keys are no part of the CRDT, and only share its store. The map passes them to a {@code StrongDelegate}, which the package {@code node.strong} implements.
 * </ul>
 */
@NullMarked
package io.grapevine.crdt;

import org.jspecify.annotations.NullMarked;
