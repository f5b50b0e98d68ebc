/**
 * Finds the entries that are least worth keeping. {@link io.grapevine.store.eviction.EntryUses} counts reads and writes, and learns from them what an entry is worth.
 * {@link io.grapevine.store.eviction.VictimSampler} compares a random sample by that.
 *
 * <p>This package only chooses. {@code replication/eviction/Evictor} decides when merged keys are evicted, and the leader does so for strong keys.
 */
@NullMarked
package io.grapevine.store.eviction;

import org.jspecify.annotations.NullMarked;
