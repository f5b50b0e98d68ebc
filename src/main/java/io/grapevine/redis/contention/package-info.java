/**
 * Notices when clients use a merged key as if there were one server: when commands that need one order reach the key at two nodes at nearly the same time.
 *
 * <p>Each node takes a sample of the keys of such commands ({@link KeySample}), and sends it to other members once a second. A key that is in the samples of two nodes is
 * contended ({@link ContentionLog}). Other commands and replication do nothing for this, and a node that gets no such command sends nothing.
 */
@NullMarked
package io.grapevine.redis.contention;

import org.jspecify.annotations.NullMarked;
