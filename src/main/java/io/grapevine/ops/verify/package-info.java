/**
 * Compares what all members hold in memory with each other, with their digests and with their logs. Start at {@link io.grapevine.ops.verify.Verifier}.
 *
 * <h2>Decision 43: what nodes hold is hashed again when somebody asks</h2>
 * Digests are sums of hashes that were computed when each entry came, so that a write costs a few additions. A bit that flips in memory changes none
 * of them. So {@code POST /v1/verify} (docs/HTTP.md) hashes all entries on all members again.
 *
 * <p><b>Ranges first.</b> The others get the digest of each 1,024 entries, and list their hashes only where theirs is another one. So a million
 * equal entries cost some kilobytes. Clients go on writing: an entry that only one node has is replication at work, and no finding. Only two values
 * under one version are, or a value that is not the one that came.
 *
 * <p><b>Who is right.</b> The log of the writer knows, if there is one. Otherwise a node that received another value than it holds is wrong. If both
 * fail, the majority is only a guess, and is named as such.
 *
 * <p><b>No repair:</b> a machine whose memory changes values should not run.
 */
@NullMarked
package io.grapevine.ops.verify;

import org.jspecify.annotations.NullMarked;
