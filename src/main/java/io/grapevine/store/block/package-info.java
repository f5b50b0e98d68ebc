/**
 * Keys, and the block: one byte array with the key, the content type and the value of an entry. Memory, messages and files all hold entries in this form.
 *
 * <p>Start at {@link io.grapevine.store.block.EntryBlock}. {@link io.grapevine.store.block.EntryKind} and {@link io.grapevine.store.block.EscapedKey} say what a
 * stored key can mean beside the bytes that a client wrote.
 */
@NullMarked
package io.grapevine.store.block;

import org.jspecify.annotations.NullMarked;
