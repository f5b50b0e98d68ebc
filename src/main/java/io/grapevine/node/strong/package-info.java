/**
 * The entries of strong keys on one node. They are the store's second user, beside the OR-Map, which knows them only as its {@link io.grapevine.crdt.StrongDelegate}.
 * Nothing here merges: the Raft log (package {@code strong}) makes every change.
 *
 * <p>Start at {@link io.grapevine.node.strong.StrongEntries}. {@link io.grapevine.node.strong.UncommittedWrites} hides the leader's writes until they are committed, and
 * {@link io.grapevine.node.strong.StrongEviction} chooses what the leader evicts.
 */
@NullMarked
package io.grapevine.node.strong;

import org.jspecify.annotations.NullMarked;
