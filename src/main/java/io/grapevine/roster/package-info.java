/**
 * The roster: the gossiped list of a cluster's names. It says who counts for a majority, and who may still hold data.
 * Membership only says who answers at the moment, as one process has seen it.
 *
 * <p>Read {@link io.grapevine.roster.Row} and {@link io.grapevine.roster.Roster} first: they have all rules on which
 * safety rests. {@link io.grapevine.roster.RosterKeeper} decides when to apply them, and
 * {@link io.grapevine.roster.RosterView} answers the questions of the other packages.
 *
 * <h2>Why two sides are never both a majority</h2>
 *
 * <ol>
 * <li>A seat changes in two steps. A node <i>marks</i> a name as joining or leaving, and <i>commits</i> the marks when
 *     a majority has reported the same roster. A marked name counts against a side and never for it, so that majority
 *     is one of the seats before the change and of those after it, as in Raft's joint consensus.
 * <li>A node that stops in order <i>abstains</i>. The others may then be a majority without it, so they first
 *     confirm that they have its data ({@code Handover}), and its next run does not vote until they know that it is
 *     back.
 * <li>A node reports only what it has saved, and counts a reply only after it has merged its sender's roster.
 * <li>Rosters merge as a whole, so whoever learns of a change also learns of all that its author knew.
 * </ol>
 *
 * <p>Timers only decide when a change is proposed. So does the choice of a coordinator: two of them are safe. The
 * exception is a cluster of only generated names, which has a {@link io.grapevine.roster.Reformation}.
 *
 * <p>There is no Raft log here, because merged keys have to work without a leader and without disks. The price is that
 * a node without a disk forgets what it has reported ("Membership" in docs/CONCEPTS.md).
 */
@NullMarked
package io.grapevine.roster;

import org.jspecify.annotations.NullMarked;
