/**
 * Snapshots: writes the map to files in the background, and reads it at the next start ("Snapshots" in
 * docs/PERSISTENCE.md).
 *
 * <h2>Decision 15: a snapshot is merged like any other change</h2>
 * A starting node reads its snapshot through the same merge as a delta or a stream. So no recovery procedure is needed: an old file, or one of
 * another node, does no harm, and a node that was down catches up like one that was cut off. {@code protocol.SnapshotBlock} has the format.
 *
 * <ul>
 * <li><b>A file names dead dots, a stream names seen ones.</b> The reader of a stream takes all entries, so a seen dot without one is dead. The
 *     reader of a file leaves out what has expired or does not fit, and that must not count as dead. This also lets a full node, which drops entries
 *     with every write, finish its file.
 * <li><b>An expired entry still ends the older one that it replaced.</b> A file can hold both, if the key changed while it was written.
 * <li><b>The whole file is checked first.</b> Otherwise a torn file would leave entries without their removals. So it is read twice.
 * <li><b>Checksums, and no authentication.</b> Whoever can write to the directory can replace the program, too. So {@code gossip.secret} may change
 *     between two starts.
 * </ul>
 *
 * <p>Strong keys are not merged. A file has them as they were at one position of their log ({@link io.grapevine.disk.SnapshotSection}). A starting node replaces them by
 * those of the leader, or, if all voters have restarted, by those of the most advanced file.
 *
 * <p><b>Instead of</b> a log of changes. That would lose less when all nodes crash at once, and cost a disk write for each write, compaction, and a
 * second record of what the map holds. A cache whose nodes fail one at a time does not need it.
 *
 * <h2>Files in the directory</h2>
 * <ul>
 * <li>{@code NAME.N.snapshot}: {@code N} counts up. One that could not be read at startup is kept until the node stops.
 *     No snapshot is written while nothing changes.
 * <li>{@code NAME.N.snapshot.foreign}: a snapshot of another cluster or release that was older than the node's own. It
 *     is never deleted.
 * <li>{@code NAME.snapshot.tmp} is being written, and {@code NAME.snapshot.lock} is locked while a node of this name
 *     runs.
 * <li>{@code NAME.snapshot.own} marks the snapshots as the node's own. Without it, one with strong keys is treated as a
 *     backup.
 * <li>{@code NAME.roster} has the roster ({@code RosterFile}). It gets the suffix {@code .tmp} while it is written, and
 *     {@code .damaged} or {@code .outdated} if it cannot be used.
 * <li>{@code NAME.addresses} has the last addresses of the seats ({@code AddressFile}). It is only a hint.
 * <li>{@code NAME.strong} is the directory of the Raft log, and {@code NAME.abandoned.N} has strong keys that were set
 *     aside.
 * </ul>
 *
 * <p>A snapshot completes however fast clients write. It has every key that existed throughout, and grows to at most
 * twice the size of the data. Scripts, functions and strong keys are always loaded, whatever the memory limit.
 *
 * <h2>When something goes wrong</h2>
 * <ul>
 * <li>A failed write raises one alarm, and is retried at every interval. If the final snapshot fails or takes too long,
 *     the node still exits with 0.
 * <li>A node that is stopped while it fetches strong keys keeps its previous snapshot. One that is stopped while it
 *     loads a snapshot writes none, unless clients have already written to it.
 * <li>If the file system cannot sync directories or lock files, the node warns and continues. A power failure could
 *     then lose the newest file, or a second process could use the same files.
 * <li>If the directory is unusable, or another process runs a node of the same name in it, the node exits with 1.
 * <li>When the Raft log needs room, the node removes its older snapshot first, and then leaves the strong keys out of
 *     the newer one.
 * </ul>
 */
@NullMarked
package io.grapevine.disk;

import org.jspecify.annotations.NullMarked;
