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
 *
 * <h2>What clients are told</h2>
 * <ul>
 * <li>Without the leader of the strong keys in a region, its primary is the node that has been ready longest. Sentinels
 *     list up to eight other sentinels, and as many replicas.
 * <li>A sentinel that has lost the primary or the majority of the voters delays its replies during the election, so
 *     that clients switch only once, and never to a deposed leader. A ready node does not delay those for the name
 *     {@code local}.
 * <li>Each sentinel publishes {@code +sdown}, {@code +switch-master} and {@code +slave}, and repeats a switch for
 *     clients that subscribe soon after it.
 * <li>On SIGTERM, the sentinels switch first. The node keeps serving for another 2 s, and closes its sentinel port
 *     last.
 * <li>A node that is cut off from the leader answers {@code CKQUORUM} with {@code NOQUORUM}, disconnects its Sentinel
 *     clients, and refuses new ones on the role port with {@code MASTERDOWN}. It names a master without a quorum only
 *     if most voters have left with SIGTERM, because a crash looks like a partition. A sentinel that has just started
 *     closes all connections until it knows a primary.
 * <li><b>A sentinel without a master sends clients to the next one</b>, because Lettuce and node-redis move on only
 *     after an error. It replies {@code MASTERDOWN} to {@code SENTINEL REPLICAS}, and to the handshake (a first
 *     {@code HELLO}, {@code AUTH} or {@code PING}) of each host whose client library has asked it for the master. On a
 *     host that also uses the name {@code local}, every second handshake succeeds, so both kinds of clients get through
 *     when they retry.
 * <li>Without a role port, a demoted primary keeps its connections if all keys are strong, unless it is cut off, and
 *     those that get {@code MOVING}.
 * <li>{@code MOVING} goes to clients that have sent {@code CLIENT MAINT_NOTIFICATIONS ON}, and never has an IPv6
 *     address. A client with the endpoint type {@code none} is told to reconnect to its configured address. Lettuce and
 *     redis-py return to that address for new connections after 15 s, and cannot move to a third node before then.
 * </ul>
 */
@NullMarked
package io.grapevine.redis.failover;

import org.jspecify.annotations.NullMarked;
