/**
 * Decides which node is the primary of a prefix ({@code redis.oneWriter}), where all commands on its keys run, and carries commands there.
 *
 * <h2>Decision 55: keys that need one server have one writer</h2>
 *
 * <h3>Decision</h3>
 * All commands on keys with a prefix from {@code redis.oneWriter} run on one node, the prefix's primary. Other nodes pass them on ({@code
 * primary/CommandForwarder}). Each member gets what a command has done as a whole ({@code replication/BatchQueue}), so any node can take over.
 *
 * <ul>
 * <li><b>With voters</b>, the primary holds a lock of {@code /v1/locks}. It stops when four fifths of the ttl have passed without a renewal, and
 *     answers nothing that it has done later. It answers once a majority of the members has the write ({@code replication/HeldWrites}), and ends what a
 *     former primary writes late ({@code primary/Fence}).
 * <li><b>Repairs spread no partial command</b>: exchanges and fetches wait until a majority has all of it ({@code replication/HeldAnswers}).
 * <li><b>A new primary compares itself</b> with all members that answer, whatever their digests say, before its first command.
 * <li><b>Commands whose answer was lost</b> run once: the next primary knows their replies, or that they have not run ({@code primary/ReplyCache}).
 * <li><b>A node that stops</b> ends the commands that wait, gives the lock back and goes on as a client of the next primary.
 * <li><b>Without voters</b>, the first of the ready members by rendezvous hash is the primary, and tells the others to stop before it begins.
 * </ul>
 *
 * <h3>Reason</h3>
 * A job that is taken once, a number that is never returned twice, or a script over several keys needs one order, and libraries expect a Redis that
 * has it.
 *
 * <h3>Alternatives</h3>
 *
 * <ul>
 * <li><i>Each command through the voters</i>, as for atomic keys (package atomic): two round trips each, and scripts over many keys would need a
 *     log.
 * <li><i>Clients that find the primary themselves</i>: only those of clusters and Sentinel can, and a load balancer cannot.
 * <li><i>One primary for all prefixes</i>: then two prefixes could meet in a script, and one node would do all the work.
 * </ul>
 *
 * <h3>Cost</h3>
 *
 * <ul>
 * <li>A command takes a round trip more on all nodes but one.
 * <li>A forwarded write also stores its reply, which stays in memory and in snapshots for up to an hour.
 * <li>A script that a paused primary has run after its lease runs again at the next one. Only keys with the prefix are fenced, so it changes other keys
 *     twice if KEYS does not name them.
 * <li>Only the node with the lease fences. If a former primary comes back while its successor is being replaced, too, its unanswered commands are merged.
 *     To prevent that, all members would have to refuse removals by lease, and a removal does not say who has made it.
 * <li>After a crash, a prefix has no primary for some three to five seconds.
 * </ul>
 */
@NullMarked
package io.grapevine.primary;

import org.jspecify.annotations.NullMarked;
