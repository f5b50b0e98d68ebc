/** Anti-entropy: finds and repairs differences from peers, and tells when a node has caught up. */
@NullMarked
package io.grapevine.replication.repair;

import org.jspecify.annotations.NullMarked;
