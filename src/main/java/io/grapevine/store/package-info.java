/**
 * Holds entries in memory, and finds them by key, by number and by deadline. It knows nothing of merging or of consensus: the OR-Map ({@code crdt}) and the entries
 * of strong keys decide what is stored. One thread at a time may write; other threads may call only what is documented as thread-safe.
 *
 * <p>Start at {@link io.grapevine.store.EntrySlots}, and then read {@link io.grapevine.store.KeyIndex}. Lookups return the user's own subclass of {@link
 * io.grapevine.store.StoredEntry}, which is the type parameter {@code E}. Each package uses only those below it:
 *
 * <pre>
 * store.eviction   how entries are used, and which one to evict
 * store.order      keys in order, and scans
 * store            slots in pages, the key index, digest trees, the expiry wheel and counts
 * store.block      keys, and how key, content type and value are packed
 * </pre>
 *
 * <h2>Decision 2: a compact map and compact member tables</h2>
 * Memory per entry limits a cache, and so does the garbage collector: objects that live as long as entries have to be copied, which took a third to half of the
 * processor time of a cluster, and made its pauses. So an entry is no object. Header, key, content type and value lie in one slot of a page ({@code EntrySlots},
 * {@code Pages}), and key index, digest tree and expiry wheel hold the numbers of slots. An overwrite takes a free slot and frees the old one.
 *
 * <ul>
 * <li><b>A lookup copies the entry</b>, into a {@code StoredEntry} and its block ({@code EntryBlock}). These die young, which costs the collector nothing, and whoever
 *     keeps one can rely on it. Blocks of more than 1,200 bytes and large values stay objects, which the copies share.
 * <li><b>No stored array is longer than 64 KiB.</b> Longer blocks, and longer elements of collections, are {@code ChunkedBytes}, because G1 wastes up to half of
 *     the regions that hold long arrays.
 * <li><b>Pages are on the heap</b>, so {@code -Xmx} limits all that a node holds, also inside another program.
 * <li><b>Hashes of key and content are stored</b>, though they could be computed again. The digest needs the second one when an entry ends, and
 *     computing it for a long value would hold the node's lock.
 * <li><b>The index grows by one bucket at a time</b> ({@code KeyIndex}). A table that doubles at once makes long pauses. A scan's position is a
 *     hash, so it survives any growth, and reads need no lock.
 * <li><b>Every entry counts 120 bytes</b> beside key and value, whatever the JVM, so that {@code cache.maxBytes} means the same on all nodes.
 * </ul>
 *
 * <h3>Where the bytes of an entry are</h3>
 * An entry with a key of 16 bytes and a value of 100 has a slot of 176 bytes, or 192 with a ttl, and takes about twelve more in key index and digest tree. After many
 * removals, up to a quarter of the slots of a size may be free.
 *
 * <p>What the benchmark {@code memory} measures beyond that is the node itself, and free space in heap regions and tables. Ended entries cost nothing
 * each: their numbers are kept as ranges.
 *
 * <p><b>Members</b> take one small row each, because every node knows all others: 25 million rows for 5,000 nodes in a simulator.
 *
 * <h3>Instead of</h3>
 *
 * <ul>
 * <li><i>{@code ConcurrentHashMap}</i>: 56 to 72 bytes more for each entry, a table that never shrinks, and an iterator that cannot go on after a
 *     resize.
 * </ul>
 *
 * <p><b>Cost.</b> The map has one writer at a time. A scan visits keys in the order of their hashes, so sorted pages need another index
 * (store.order.KeyOrder).
 */
@NullMarked
package io.grapevine.store;

import org.jspecify.annotations.NullMarked;
