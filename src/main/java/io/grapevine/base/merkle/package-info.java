/** SHA-256 and the Merkle trees of RFC 9162, with which blobs and the log of writes prove what they contain. */
@NullMarked
package io.grapevine.base.merkle;

import org.jspecify.annotations.NullMarked;
