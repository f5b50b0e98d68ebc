/**
 * Lists entries, slice by slice, while they change. A {@link io.grapevine.store.order.KeyScan} goes by the hashes of keys, as the key index does. An {@link
 * io.grapevine.store.order.OrderedScan} goes by their bytes, and needs a {@code KeyOrder}, which exists only while somebody reads it. So does the
 * {@link io.grapevine.store.order.HashSlotIndex}, with which a scan finds the keys of one hash slot of Redis Cluster.
 */
@NullMarked
package io.grapevine.store.order;

import org.jspecify.annotations.NullMarked;
