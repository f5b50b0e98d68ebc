/**
 * One node: map, membership and replication together, without a socket, a thread or a clock of its own.
 *
 * <p>{@link io.grapevine.node.Node} takes the inputs of the protocol, yields its outputs, and hands out the parts that
 * callers use directly. {@code NodeParts} creates them, and {@code MessageRouter} passes each message to its part.
 *
 * <p>A client's write passes the checks of {@link io.grapevine.node.ClientWrites}, or of
 * {@link io.grapevine.node.TypedWrites} if its value merges. The {@link io.grapevine.node.WriteTarget} then changes the
 * map, and tells replication. {@link io.grapevine.node.Lifecycle} decides whether the node is ready, and
 * {@link io.grapevine.node.ClusterClock} what time it is for clients.
 *
 * <p>This package names no optional part. It has two seams, whose defaults serve merged keys only:
 * {@link io.grapevine.node.StrongHooks} and the {@code WriteTarget}. The subpackage {@code strong} replaces both.
 * The subpackage {@code increments} reads and merges the changes that a node saves between its snapshots.
 *
 * <h2>Readiness</h2>
 * A node is ready when it holds the data that the cluster had when the node joined. The rules are:
 *
 * <ul>
 * <li><b>A starting node compares its data with all ready members that respond.</b> With more than 16 members, it
 *     compares with one of them, and with those that have seen more writes. A node that has no seeds other than itself
 *     is ready at once.
 * <li><b>A starting node that finds no ready member waits for a majority of the seeds</b>, such as two of three.
 *     Otherwise a node that restarts while DNS or the network is down would report ready with no data, and a rolling
 *     restart would continue until all data is lost. A seed on the node's own machine is not waited for if no process
 *     runs there.
 * <li><b>If no member is ready, a starting node compares its data with all of them</b>, once all seeds have responded
 *     or {@code gossip.joinTimeout} has passed. With up to 16 members, it also waits for silent ones, until they are
 *     declared dead.
 * <li><b>A node that others cannot reach at its advertised address is not ready.</b> It asks its peers to probe that
 *     address: at startup if the address differs from that of its socket, and whenever it is suspected.
 * <li><b>A node follows a change of its address if it can.</b> If it listens on all addresses, it announces the
 *     machine's new one within seconds, or resolves the name in {@code gossip.advertise} again. If {@code gossip.host}
 *     is an address that the machine has lost, the node is not ready.
 * <li><b>A ready node that meets members with many entries that it lacks is not ready until it has caught up.</b> At
 *     least half of the members in each region stay ready meanwhile.
 * <li><b>Pauses.</b> A process that was paused for more than a second is not ready until it has compared its data with
 *     the other nodes.
 * <li><b>Seeds with a different {@code gossip.secret} or {@code cluster} can hold back a starting node</b>, so that a
 *     wrong config halts a rolling restart. While no member is ready, the node waits if such a seed has entries that it
 *     may lack, or if there are at least as many such seeds as known members, counting itself. A seed counts for a few
 *     minutes after its last datagram. Clusters with different names can still share a network and seeds, if each has
 *     at least two nodes.
 * </ul>
 *
 * <p>Redis data commands get {@code LOADING} while the node loads data after its start, or if it is rejected before it
 * is ready. That ends early if the node finds no other node, or receives no new entries for a minute.
 */
@NullMarked
package io.grapevine.node;

import org.jspecify.annotations.NullMarked;
