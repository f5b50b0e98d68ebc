/**
 * Which node Redis clients should use, and which others there are. The sentinel port, cluster mode and {@code MOVING} all ask the {@link RedisDirectory}.
 *
 * <h2>The nodes derive the primary, and do not elect it</h2>
 *
 * <p>Every node takes every command, so nothing is lost when two sentinels name different nodes. They have to agree so that clients do not switch back and forth,
 * and so that those who use merged keys as queues meet on one node. Each node therefore applies the same rule ({@code PrimaryChoice}) to what the nodes say about
 * themselves, and no vote is needed.
 *
 * <p>Each node also says whom it takes for the primary. A demoted node sends its clients away only when nobody names it any more ({@link
 * io.grapevine.redis.failover.Topology#isNamed}). Before that, a sentinel that is late would send them back, and they would stay.
 *
 * <p>Gossip takes more than four seconds to declare a node dead. So each node keeps a question open at the others ({@code PeerWatch}), which they answer when their state
 * changes. The end of that connection shows a crash at once, and its silence a machine that has gone.
 */
@NullMarked
package io.grapevine.redis.failover;

import org.jspecify.annotations.NullMarked;
