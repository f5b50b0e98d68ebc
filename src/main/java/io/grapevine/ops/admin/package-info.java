/**
 * What an operator does to a running cluster: reload the configs, take and restore a backup, forget a member, recover from a lost majority,
 * and look for problems (docs/RUNBOOK.md, docs/CONFIGURATION.md, docs/BACKUP.md). Begin with {@link io.grapevine.ops.admin.Administration}, or with
 * {@link io.grapevine.ops.admin.redis.BatchRestore} for a restore.
 *
 * <p>The node that the operator calls coordinates: {@code MemberCalls} sends one request to every living member and collects the replies. An operation that
 * changes something has two rounds. The first one only checks, so that an objection of any member leaves all of them unchanged. The rounds are no transaction:
 * a member can fail between them. The result therefore names the members that were not reached, and every operation can be repeated.
 *
 * <h2>Backups</h2>
 * A backup's strong keys include every write that was acknowledged before it began. Without {@code stale}, a node
 * refuses if it is not ready, does not reach more than half of the members, has not received their writes in time, or
 * cannot reach the leader. It sends one backup at a time.
 *
 * <h2>Reload</h2>
 * A reload of all members first has each check its file. An error changes nothing (status 422, exit status 4), while a
 * member that is down is only named (exit status 5). The result has {@code applied}, {@code unreached}, and
 * {@code nodes} with the {@code file}, {@code errors}, {@code changed}, {@code needsRestart} and {@code warnings} of
 * each. A changed field that needs a restart is named until the node restarts. An embedded node, or one that was
 * started from the environment, has no file to reload, and a process under {@code nohup} ignores SIGHUP.
 *
 * <h2>Forgetting a member</h2>
 * The command is refused (409, exit status 4) if any member sees the node alive, if it is a named voter, if strong keys
 * have no leader, because the node may have writes that the others lack, or if more than half of the members are down,
 * because the asked node may be the one that is cut off. {@code force} overrides only the last. The leader gives the
 * vote of a chosen voter to another member, or else two voters remain. A living member that does not answer is named in
 * {@code unreached} (exit status 5), and the operator repeats the command later.
 */
@NullMarked
package io.grapevine.ops.admin;

import org.jspecify.annotations.NullMarked;
