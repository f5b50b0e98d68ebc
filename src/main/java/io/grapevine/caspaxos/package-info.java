/**
 * The engine on which the previous release has kept atomic keys and locks. It is only here for the rolling upgrade from that release. Begin with
 * {@link io.grapevine.caspaxos.CasPaxos}.
 *
 * <h2>What an upgrade needs</h2>
 *
 * <p>The voters of the previous release hold 1,024 <b>registers</b> in memory, and decide on each by CASPaxos
 * (<a href="https://arxiv.org/abs/1802.07000">arXiv 1802.07000</a>). The upgrade restarts all of them.
 *
 * <ol>
 * <li><b>An upgraded voter takes the place of its former run</b> ({@code VoterChanges}), and carries all registers over ({@code CarryOver}). Only then is it
 *     ready, so that the next one may restart.
 * <li><b>Upgraded nodes run their clients' operations on the registers</b> ({@code Calls}, {@code Proposal}). Otherwise a holder could not renew its lock through
 *     them, and would lose it during the upgrade.
 * <li><b>When all nodes are upgraded, the leader of the Raft log seals each register</b> and copies it to the log ({@code Handover}). Sealing is a decision like
 *     any other, so each operation either is in the copy or finds the seal and is refused.
 * <li><b>A node that has applied the copy retires</b>, and drops its registers.
 * </ol>
 *
 * <p>This release never founds a set of voters. In a new cluster the leader finds that nobody has registers, and all nodes retire at once.
 *
 * <h2>To delete it</h2>
 *
 * <p>Remove this package and its tests, {@code protocol.VoterMessage}, {@code app.RegisterKey}'s reading of ttls and hashes, the effect of
 * {@code atomic.previousVoters}, and the uses of {@code CasPaxos} and
 * {@code VoterTag} that the compiler then reports in {@code node} and {@code strong}.
 */
@NullMarked
package io.grapevine.caspaxos;

import org.jspecify.annotations.NullMarked;
