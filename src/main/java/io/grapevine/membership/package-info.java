/**
 * Finds the other nodes and notices when they fail: SWIM (Das, Gupta, Motivala, 2002) with the Lifeguard extensions
 * (Dadgar, Phillips, Currey, 2018). See "Membership" in docs/CONCEPTS.md.
 *
 * <p>Everything here is a state machine without a clock, socket, thread or random source of its own. Membership decides
 * whom a node sends to; it never decides what the map holds.
 *
 * <p>Start reading at {@link io.grapevine.membership.Membership}. Each rule of the protocol has a class: {@code
 * Precedence}, {@code Suspicion}, {@code LocalHealth} and {@code BroadcastQueue}.
 *
 * <p>How is a member declared dead? A probe fails: {@code FailureDetector}, then {@code RecordMerger.onProbeFailed} marks the member suspect, and
 * {@code Suspicions} begins its timeout. If the member does not refute in this time, {@code RecordMerger.markDead} declares it dead and tells the
 * others. {@code DeadMembers} only pings and forgets those that are dead already.
 *
 * <p>How does a dead member come back? {@code DeadMembers} pings it now and then. A node that hears from a member which it holds for dead sends it that record
 * ({@code MessageHandler.respond}). The member refutes it with a higher incarnation ({@code RecordMerger.onSelf}), and is alive again.
 *
 * <h2>Decision 7: SWIM with Lifeguard, and some additions</h2>
 * Membership follows SWIM (Das, Gupta, Motivala, 2002) and Lifeguard (Dadgar, Phillips, Currey, 2018). From HashiCorp's memberlist come the state
 * {@code left}, full member lists over TCP, treating a dead record in such a list as a suspicion, and gossip between probes. What we added has its
 * numbers in constants ({@code FailureDetector}, {@code Suspicion}, {@code RecordMerger}):
 *
 * <ul>
 * <li><b>Death is not final.</b> A process that was stopped and goes on refutes it, and is a member again within a second.
 * <li><b>A suspect is pinged several times</b> before it is marked dead, and told of the suspicion in the same datagram. Gossip misses some
 *     receivers, most of all in small clusters and with loss.
 * <li><b>Some members that hear of a suspicion probe the suspect at once.</b> So a real crash is confirmed within two seconds at any size, and gets
 *     the shortest time-out. At most half of the members that could confirm have to: otherwise two of three that crash together would not be
 *     detected.
 * <li><b>The member that was silent longest is probed first</b>, and so is the next one in the ring of origins. So a crash is suspected within two
 *     probe intervals at any size.
 * <li><b>The hash of the member list covers live members only</b>, and a node does not take over the death of a member that it never knew. Dead
 *     members are forgotten at different times; otherwise nobody would ever be.
 * <li><b>A probe is for a member, not for an address.</b> Nodes meet only through seeds, other members and
 *     {@code RememberedSeats}, so a stranger that has taken over an address joins nothing ({@code Introductions}).
 * <li><b>Names.</b> A lost ping must not cost a live member its name, so its holder is asked several times. At the same address, the later start has
 *     the name, or the node that speaks from there, because clocks can be set back.
 * </ul>
 *
 * <p><b>Cost.</b> Other implementations of SWIM cannot join.
 *
 * <h2>Joining and leaving</h2>
 * These rules decide who becomes a member, and how it leaves:
 *
 * <ul>
 * <li><b>Seeds by name.</b> A name counts as the nodes behind it: an IPv4 and an IPv6 address are one node, and the
 *     machine's own name may resolve to loopback. DNS can lag, so a node with several seed addresses contacts that of a
 *     dead member again only when a lookup confirms it a minute later.
 * <li><b>Rejected joins.</b> The cluster rejects a node if a live member at another address has the same name, or if
 *     its wall clock differs from that of most members by more than {@code gossip.maxClockDrift}. The node then exits.
 *     If a node's name was given to a replacement while it was paused or partitioned, the replacement keeps the name as
 *     long as it stays in contact with the other members. The rejected node first hands over its writes under the name
 *     {@code NAME-replaced-…}.
 * <li><b>Clocks.</b> If two nodes start together and their clocks disagree, the one with the greater origin is
 *     rejected.
 * <li><b>Graceful shutdown.</b> On SIGTERM, a node finishes the requests in flight. It then waits a limited time for
 *     other nodes to receive the writes that only it has. It waits even if all others seem dead, because it may be the
 *     one that is partitioned. The others then mark it as {@code left} at once.
 * </ul>
 */
@NullMarked
package io.grapevine.membership;

import org.jspecify.annotations.NullMarked;
