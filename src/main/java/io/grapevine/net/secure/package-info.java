/**
 * Encrypted connections between two nodes, for what is no gossip: columns of blobs, questions, and commands that another node runs.
 *
 * <h2>How a connection begins</h2>
 *
 * <p>A connection on the TCP port that begins with {@code ff ff ff ff} carries no gossip, but requests for columns of blobs
 * ({@code blobs}), or questions for the history of a key (docs/LOG.md) or about what a node holds (docs/HTTP.md).
 *
 * <p>The node that connects sends {@code ff ff ff ff}, then {@code 01} for blobs, {@code 02} for the history, {@code 03} for what the other holds or
 * {@code 04} for {@code net/link/LinkFrame.java}, and 16 random bytes. The other node sends 16 random bytes. After that both send frames: a length (4
 * bytes, big-endian, 17 to 264,208; the first one at most 4,112), then so many encrypted bytes.
 *
 * <p>They are encrypted by AES-128-GCM, with the tag at the end. The nonce is how many frames the sender has sent before on this connection, in 12
 * bytes. The key is the first 16 bytes of HMAC-SHA-256 over the random bytes of the node that connects, those of the other node, and {@code opener}
 * for frames of the node that connects or {@code acceptor} for the others. The key of the HMAC is derived for {@code blobs 1 } and the cluster's
 * name, from the first secret of the node that connects.
 *
 * <p>Questions about what a node holds are in {@code ops/verify/VerifyQuestions.java}, and requests for columns in {@code blobs/ColumnRequest.java},
 * with every byte.
 */
@NullMarked
package io.grapevine.net.secure;

import org.jspecify.annotations.NullMarked;
